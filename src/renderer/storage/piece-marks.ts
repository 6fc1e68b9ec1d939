import { easeCubicInOut, easeQuadIn } from 'd3'

import { asOverlay } from './overlay.ts'
import { MIN_OPACITY, progressIn, type Interval } from '../graphics/animation.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import {
  boxAround,
  boxCenter,
  boxPath,
  clamp,
  curvePath,
  lerp,
  ORIGIN,
  pointOnCurve,
  type Box,
  type Point,
} from '../graphics/geometry.ts'
import {
  shapeMark,
  textBox,
  textMark,
  transformMarks,
  type Mark,
  type MarkItem,
  type TextMark,
} from '../graphics/mark.ts'
import { estimateTextWidth, MONO_CHAR_EMS, truncateText } from '../graphics/text-width.ts'
import type { Passage as AnyPassage } from './choreography.ts'
import type { OverviewPose } from '../inside/pieces.ts'
import type { Quadrants } from '../inside/quadrants.ts'
import type { LivePiece, OverviewState, Passage } from '../inside/transitions.ts'
import { labelObjectKey } from '../../model/stored-objects.ts'
import { logCellMarks } from '../shared/log-cell.ts'
import { DASH, FONT_SIZE, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'

const FALL_FADE_OUT: Interval = { from: 0.375, to: 1 }
const TOKEN_TRAVEL: Interval = { from: 0, to: 0.9 }
const RECEIVER_FADE_IN: Interval = { from: 0.8, to: 1 }

const FALL_PX = 90
const ARROW_OPACITY = 0.6
const TOKEN_START_SCALE = 0.7

/** Everything that a quadrant is drawn from. */
export interface Interior {
  readonly context: DrawContext
  readonly quadrants: Quadrants
  readonly machine: OverviewState
  /** The index of the selected entry, or null. */
  readonly selected: number | null
}

/** The font size of a file name. Its characters are a whole number of pixels wide, so hinting cannot shift its parts. */
export const SHORT_NAME_FONT = 8 / MONO_CHAR_EMS

/** Draws a label from `x`, in the first of `texts` that fits `room` pixels. Draws nothing if none does. */
export function fittingLabel(
  id: string,
  texts: readonly string[],
  room: number,
  style: Partial<Omit<TextMark, 'kind' | 'id' | 'text'>>,
): readonly Mark[] {
  const { size = FONT_SIZE.note, weight = WEIGHT.regular, opacity = 1 } = style
  const text = texts.find((one) => estimateTextWidth(one, size, weight) <= room)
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

/** Draws an entry, a record or a row as a log cell around the origin. */
export function pieceCellMarks(
  id: string,
  { width, height, hatch, fill }: OverviewPose,
  term: number,
  lines: readonly string[],
  item: Omit<MarkItem, 'box'> | null,
  isSelected = false,
): readonly Mark[] {
  return logCellMarks(
    id,
    { width: Math.round(width), height: Math.round(height) },
    {
      color: term,
      hatch,
      filled: clamp(fill) * (1 - clamp(hatch)),
      text: { layout: 'stack', lines, fontSize: width >= 56 ? FONT_SIZE.note : FONT_SIZE.tiny },
      isSelected,
      item: item ?? undefined,
    },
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
export function outlineOpacity({ transition }: AnyPassage<string>): number {
  return transition.isStill ? 1 : 1 - (transition.phases.get('settle') ?? 1)
}

/** Draws a write's token around the origin, as it looks between members. */
export function tokenMarks(id: string, label: string): readonly Mark[] {
  const text = truncateText(label, 150, FONT_SIZE.note, true)
  const box = boxAround(ORIGIN, estimateTextWidth(text, FONT_SIZE.note, WEIGHT.bold, true) + 14, 24)
  return [
    shapeMark(id, boxPath(box, RADIUS.medium), { fill: 'i1', item: { kind: 'token', text: label, box } }),
    textMark(`${id}:text`, text, {
      y: 4.5,
      size: FONT_SIZE.note,
      weight: WEIGHT.bold,
      mono: true,
      fill: 'bg0',
    }),
  ]
}

/** Returns an opacity that rises at the start of `progress` and falls at its end, each within `1 / steepness`. */
export function fadeInOut(progress: number, steepness = 7): number {
  return clamp(Math.min(progress, 1 - progress) * steepness)
}

/** Draws a note over everything else, with a tip that points down at `at`. It stays within the half that has `at`. */
export function noteMarks(
  { quadrants: { logX, storeX, width } }: Interior,
  id: string,
  text: string,
  at: Point,
  opacity: number,
): readonly Mark[] {
  if (opacity <= 0) return []
  const length = estimateTextWidth(text, FONT_SIZE.note, WEIGHT.bold) + 20
  const left = at.x < storeX ? logX : storeX
  const x = clamp(at.x, left + length / 2, left + width + 4 - length / 2) - at.x
  const box = boxAround({ x, y: -19 }, length, 26)
  const marks = [
    shapeMark(`${id}:tip`, 'M-6-7L0 0L6-7Z', { fill: 'i1' }),
    shapeMark(id, boxPath(box, RADIUS.large), { fill: 'i1', item: { kind: 'callout', text, box } }),
    textMark(`${id}:text`, text, { x, y: -14.5, size: FONT_SIZE.note, weight: WEIGHT.bold, fill: 'bg0' }),
  ]
  return asOverlay(transformMarks(marks, { x: at.x, y: at.y, opacity }))
}

/** Draws a dotted arrow along a quadratic curve. */
export function arrowMarks(
  id: string,
  from: Point,
  control: Point,
  to: Point,
  opacity: number,
): readonly Mark[] {
  if (opacity <= 0) return []
  const rotate = (Math.atan2(to.y - control.y, to.x - control.x) * 180) / Math.PI
  const paint = { stroke: 'i1', width: STROKE.regular, round: true, opacity } as const
  return [
    shapeMark(id, curvePath(from, control, to), { ...paint, dash: DASH.dotted }),
    shapeMark(`${id}:head`, 'M-7-4.5L0 0L-7 4.5', { ...paint, ...to, rotate }),
  ]
}

/**
 * Carries a token from one piece to another, along a dotted arrow between their rims. In a still picture, only the arrow is
 * drawn. `shown` is how far the receiving piece has appeared, from 0 to 1.
 */
export function carry(
  { quadrants }: Interior,
  id: string,
  label: string,
  from: Box,
  to: Box,
  { progress, transition }: Passage,
): { readonly marks: readonly Mark[]; readonly shown: number } {
  // A narrow overview has no room for the tokens of a burst, so its pieces only fade in.
  if (quadrants.isNarrow && !transition.isHeld && !transition.isStill) return { marks: [], shown: progress }
  const [start, end] = [boxCenter(from), boxCenter(to)]
  const isAcross = Math.abs(end.x - start.x) > 2.5 * Math.abs(end.y - start.y)
  const control = isAcross
    ? { x: (start.x + end.x) / 2, y: end.y - 36 }
    : { x: end.x, y: (start.y + end.y) / 2 }
  const down = Math.sign(end.y - start.y)
  const [tail, head] = isAcross
    ? [
        { ...start, x: from.x + from.width + 4 },
        { x: to.x - 3, y: end.y - 5 },
      ]
    : [
        { ...start, y: start.y + down * (from.height / 2 + 3) },
        { ...end, y: end.y - down * (to.height / 2 + 3) },
      ]
  const visible = fadeInOut(progress)
  const arrow = arrowMarks(
    `${id}:arrow`,
    tail,
    control,
    head,
    transition.isStill ? 1 : ARROW_OPACITY * visible,
  )
  const at = pointOnCurve(start, control, end, easeCubicInOut(progressIn(TOKEN_TRAVEL, progress)))
  const token = tokenMarks(`${id}:token`, label)
  const half = (token[0]?.item?.box.width ?? 0) / 2
  const moved = transformMarks(token, {
    y: at.y,
    x: clamp(at.x, quadrants.box.x + half, quadrants.storeX + quadrants.width + 10 - half),
    opacity: visible,
    scale: lerp(TOKEN_START_SCALE, 1, visible),
  })
  return { marks: asOverlay([...arrow, ...moved]), shown: progressIn(RECEIVER_FADE_IN, progress) }
}

/** Returns the opacity of a piece that fades in and out. */
export function fadeOf({ pose, enter, exit }: LivePiece): number {
  return clamp(pose.opacity) * (enter?.progress ?? 1) * (1 - (exit?.progress ?? 0))
}

/** Replaces the leading zeros of both numbers in a segment's or a snapshot's name: `…3-…22.wal`. */
export function shortenFileName(name: string): string {
  return name.replaceAll(/\b0+(?=[\da-f])/g, '…')
}

/** Draws a file name from the origin, with its leading zeros faint. `opacities` are those of its two numbers. */
export function fileNameMarks(
  id: string,
  name: string,
  size: number,
  opacities: readonly [number, number] = [1, 1],
): readonly Mark[] {
  const parts = /^([0…]*)([\da-f]+)(-)([0…]*)([\da-f]+)(\..+)$/.exec(name)?.slice(1) ?? ['', name]
  const styles = [
    { fill: 'i3' },
    { weight: WEIGHT.bold, opacity: opacities[0] },
    { weight: WEIGHT.bold },
  ] as const
  let column = 0
  return parts.flatMap((text, i) => {
    const x = MONO_CHAR_EMS * size * column
    column += text.length
    const style = i === 4 ? { weight: WEIGHT.bold, opacity: opacities[1] } : styles[i % 3]
    return text === '' ? [] : textMark(`${id}:${i}`, text, { x, size, mono: true, anchor: 'start', ...style })
  })
}

/** Draws the half of a record that a torn write has left, or a corrupt record, around the origin. */
export function damagedRecordMarks(
  id: string,
  { width, height }: Box,
  type: 'torn' | 'corrupt',
): readonly Mark[] {
  const [left, top, step] = [-width / 2, -height / 2, height / 4]
  const d = `M${left} ${top}h${0.7 * width}l-7 ${step}l9 ${step}l-9 ${step}l6 ${step}H${left}Z`
  const item = { kind: 'damaged-record', text: type, box: boxAround(ORIGIN, width, height) } as const
  if (type === 'corrupt')
    return [
      shapeMark(id, boxPath(item.box, RADIUS.medium), { fill: 'i1', item }),
      textMark(`${id}:text`, '!', { y: 5, weight: WEIGHT.bold, fill: 'bg0' }),
    ]
  return [shapeMark(id, d, { fill: 'l2', stroke: 'i1', width: STROKE.regular, item })]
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

/** Returns a dot's box on the stage. It is a circle unless its label needs more room. */
export function dotBox({ pose, label }: LivePiece<'dot'>): Box {
  return boxAround(
    pose,
    Math.max(pose.height, estimateTextWidth(label, FONT_SIZE.tiny, WEIGHT.bold, true) + 8),
    pose.height,
  )
}
