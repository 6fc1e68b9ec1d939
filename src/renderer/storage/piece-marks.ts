import { easeQuadIn } from 'd3'

import { MIN_OPACITY, progressIn, type Interval } from '../graphics/animation.ts'
import { boxAround, boxPath, clamp, ORIGIN, type Box, type Point } from '../graphics/geometry.ts'
import {
  shapeMark,
  textBox,
  textMark,
  transformMarks,
  type Mark,
  type MarkItem,
  type TextMark,
  type ColorToken,
} from '../graphics/mark.ts'
import { estimateTextWidth, truncateText } from '../graphics/text-width.ts'
import { labelObjectKey } from '../../model/stored-objects.ts'
import { DASH, FONT_SIZE, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'
import type { Passage } from './choreography.ts'

const FALL_FADE_OUT: Interval = { from: 0.375, to: 1 }
const FALL_PX = 90

/** Draws a label from `x`, in the first of `texts` that fits `room` pixels. Draws nothing if none does. */
export function fittingLabel(
  id: string,
  texts: readonly string[],
  room: number,
  style: Partial<Omit<TextMark, 'kind' | 'id' | 'text'>>,
): readonly Mark[] {
  const { size = FONT_SIZE.note, weight = WEIGHT.regular, opacity = 1, mono = false } = style
  const text = texts.find((one) => estimateTextWidth(one, size, weight, mono) <= room)
  return text === undefined || opacity <= 0
    ? []
    : [textMark(id, text, { anchor: 'start', fill: 'i3', ...style, size, weight })]
}

/** Like `fittingLabel`, for a label that states a fact and so is listed among the drawn items. */
export function factLabel(...args: Parameters<typeof fittingLabel>): readonly Mark[] {
  return fittingLabel(...args).map((mark) =>
    mark.kind === 'text'
      ? { ...mark, item: { kind: 'label', text: mark.text, box: textBox({ ...mark, ...ORIGIN }) } }
      : mark,
  )
}

/** Draws the dashed outline of a place that a piece is about to take, or has just left. */
export function slotMarks(
  id: string,
  box: Box,
  opacity: number,
  item?: Omit<MarkItem, 'box'>,
  radius = 4,
): readonly Mark[] {
  const paint = {
    stroke: 'l3',
    dash: DASH.short,
    opacity: Math.max(opacity, MIN_OPACITY),
    item: item && { ...item, box },
  } as const
  return opacity <= 0 && item === undefined ? [] : [shapeMark(id, boxPath(box, radius), paint)]
}

/** Moves marks that are drawn around the origin to `at`, and lets them tumble down as `progress` runs from 0 to 1. */
export function fallMarks(
  marks: readonly Mark[],
  at: Point,
  progress: number,
  opacity: number,
  tilt = 24,
): readonly Mark[] {
  const fallen = easeQuadIn(clamp(progress))
  return transformMarks(marks, {
    x: at.x,
    y: at.y + FALL_PX * fallen,
    rotate: (Math.round(at.x / 40) % 2 === 0 ? tilt : -tilt) * fallen,
    opacity: opacity * (1 - progressIn(FALL_FADE_OUT, fallen)),
  })
}

/** Returns the opacity of the outline that a fallen piece leaves behind until its neighbors close up. */
export function outlineOpacity({ transition }: Passage<string>): number {
  return transition.isFrozen ? 1 : 1 - (transition.phases.get('settle') ?? 1)
}

/** Draws a token around the origin. A write has the `color` of what it becomes, and any other token is outlined. */
export function tokenMarks(id: string, label: string, color?: ColorToken): readonly Mark[] {
  const text = truncateText(label, 150, FONT_SIZE.note, true)
  const box = boxAround(ORIGIN, estimateTextWidth(text, FONT_SIZE.note, WEIGHT.bold, true) + 14, 24)
  return [
    shapeMark(id, boxPath(box, RADIUS.medium), {
      fill: color ?? 'bg2',
      stroke: color ?? 'i1',
      width: STROKE.regular,
      item: { kind: 'token', text: label, box },
    }),
    textMark(`${id}:text`, text, {
      y: 4.5,
      size: FONT_SIZE.note,
      weight: WEIGHT.bold,
      mono: true,
      fill: color === undefined ? 'i1' : 'on-term',
    }),
  ]
}

/** Returns an opacity that rises at the start of `progress` and falls at its end, each within `1 / steepness`. */
export function fadeInOut(progress: number, steepness = 7): number {
  return clamp(Math.min(progress, 1 - progress) * steepness)
}

/** Formats a size as etcdctl does, in powers of 1,000. */
export function formatSize(bytes: number): string {
  const power = clamp(Math.floor(Math.log10(Math.max(1, bytes)) / 3), 0, 3)
  const value = bytes / 1000 ** power
  return `${Number(value.toFixed(value < 10 ? 1 : 0))} ${['B', 'kB', 'MB', 'GB'][power]}`
}

/** Shortens a key from the left, because long keys tend to share a prefix. A stored object keeps its kind. */
export function elide(key: string, width: number, size: number = FONT_SIZE.note): string {
  const label = labelObjectKey(key)
  if (label !== key) return truncateText(label, width, size, true)
  const reverse = (text: string): string => Array.from(text).reverse().join('')
  return reverse(truncateText(reverse(key), width, size, true))
}
