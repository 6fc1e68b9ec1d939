import { easeBackOut, easeCubicInOut } from 'd3'

import { asOverlay } from '../storage/overlay.ts'
import { MIN_OPACITY, progressIn, type Interval } from '../graphics/animation.ts'
import type { DbRowView } from '../../model/frames/storage.ts'
import {
  boxAround,
  boxPath,
  circlePath,
  clamp,
  lerp,
  lerpPoint,
  ORIGIN,
  type Box,
} from '../graphics/geometry.ts'
import {
  shapeMark,
  termFillColor,
  termLineColor,
  textMark,
  transformMarks,
  type Mark,
} from '../graphics/mark.ts'
import { carry, dotBox, fadeOf, type Interior } from './overview-marks.ts'
import {
  arrowMarks,
  elide,
  fallMarks,
  fittingLabel,
  outlineOpacity,
  slotMarks,
} from '../storage/piece-marks.ts'
import { findEntryBox } from './raft-log.ts'
import { findPhase } from '../storage/choreography.ts'
import type { LivePiece, Transition } from './transitions.ts'
import { FONT_SIZE, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'
import { keyHue } from '../storage/key-hue.ts'

const REBUILT_DOT_FADE_IN: Interval = { from: 0, to: 1 / 6 }

/** The share of a compaction between the first dot's fall and the last one's. */
const SWEEP_SHARE = 0.55
const DOT_START_SCALE = 0.6
const DOT_EXIT_SHRINK = 0.5

/** Draws the key index: a lane per key, a bar per generation and a dot per revision. Its close-up has the rest. */
export function keyIndexMarks(interior: Interior): readonly Mark[] {
  const { blend, quadrants, context } = interior
  const lanes = blend.all('lane')
  const more = (blend.view.memory?.keys ?? 0) - lanes.filter(({ exit }) => exit === undefined).length
  return [
    ...lanes.flatMap((lane) => laneMarks(lane, interior)),
    ...blend.all('bar').flatMap((bar) => barMarks(bar)),
    ...blend.all('dot').flatMap((dot) => dotMarks(dot, interior)),
    ...fittingLabel('index:more', more > 0 ? [context.t('moreKeys', { n: more })] : [], 120, {
      x: quadrants.storeX,
      y: quadrants.dividerY - 10,
      size: FONT_SIZE.tiny,
      opacity: findPhase(blend, 'rebuild')?.progress ?? 1,
    }),
  ]
}

function laneMarks(lane: LivePiece<'lane'>, { quadrants, context, blend }: Interior): readonly Mark[] {
  const { id, key, pose, exit } = lane
  const isSelected = context.inside?.key === key
  const box = { x: 0, y: -12, width: quadrants.keyWidth - 6, height: 24 }
  const item = { kind: 'key', member: blend.view.member, text: key, box } as const
  const marks = [
    shapeMark(id, boxPath({ ...box, x: -4 }, RADIUS.medium), {
      fill: isSelected ? 'i1' : null,
      item: exit === undefined ? item : undefined,
    }),
    shapeMark(`${id}:line`, `M${quadrants.keyWidth} 0h${pose.width}`, { stroke: 'l1' }),
    textMark(`${id}:key`, elide(key, box.width - 4), {
      y: 4.5,
      anchor: 'start',
      size: FONT_SIZE.note,
      mono: true,
      weight: WEIGHT.bold,
      fill: isSelected ? 'bg0' : 'i1',
    }),
  ]
  return transformMarks(marks, { x: quadrants.storeX, y: pose.y, opacity: fadeOf(lane) })
}

function barMarks(bar: LivePiece<'bar'>): readonly Mark[] {
  const { id, row, pose, enter } = bar
  // A new bar grows out of its dot.
  const width = Math.max(0, pose.width) * (enter?.phase === 'store' ? easeCubicInOut(enter.progress) : 1)
  const opacity = fadeOf(bar)
  if (width < 1 || opacity <= 0) return []
  const box = { x: 0, y: -pose.height / 2, width, height: pose.height }
  return [
    shapeMark(id, boxPath(box, 2), { x: pose.x, y: pose.y, fill: termFillColor(keyHue(row.key)), opacity }),
  ]
}

/** Returns the text of a revision's token, such as `city=oslo`. */
export function rowLabel({ key, value }: DbRowView, { context }: Interior): string {
  return context.t('entry', { kind: value === null ? 'delete' : 'put', key, value: value ?? '', subject: '' })
}

function dotMarks(dot: LivePiece<'dot'>, interior: Interior): readonly Mark[] {
  const { id, row, label, pose, enter, exit } = dot
  const { blend, selected } = interior
  const opacity = clamp(pose.opacity)
  if (opacity === 0) return []
  const onStage = dotBox(dot)
  const box = boxAround(ORIGIN, onStage.width, onStage.height)
  const color = row.index === selected && selected > 0 ? 'i1' : termLineColor(keyHue(row.key))
  const item = {
    kind: 'revision',
    revision: row.main,
    member: blend.view.member,
    text: `${label} ${row.key}`,
    entry: row.index > 0 ? { index: row.index, term: row.term } : undefined,
  } as const
  const listed = exit === undefined ? { ...item, box } : undefined
  const marks =
    row.value === null
      ? [
          shapeMark(id, circlePath(pose.height / 2), {
            fill: 'bg2',
            stroke: color,
            width: STROKE.regular,
            item: listed,
          }),
          shapeMark(`${id}:cross`, 'M-4.5-4.5L4.5 4.5M4.5-4.5L-4.5 4.5', {
            stroke: color,
            width: STROKE.strong,
            round: true,
          }),
        ]
      : [
          shapeMark(id, boxPath(box, RADIUS.pill), { fill: color, item: listed }),
          textMark(`${id}:text`, label, {
            y: 4.2,
            size: FONT_SIZE.tiny,
            mono: true,
            weight: WEIGHT.bold,
            fill: color === 'i1' ? 'bg0' : 'on-term',
          }),
        ]
  if (exit?.phase === 'sweep')
    return [
      ...slotMarks(
        `${id}:slot`,
        boxAround(pose, pose.height, pose.height),
        opacity * outlineOpacity(exit),
        undefined,
        99,
      ),
      ...fallMarks(marks, pose, sweptShare(pose, exit.transition, interior), opacity),
    ]
  if (exit !== undefined)
    return transformMarks(marks, {
      x: pose.x,
      y: pose.y,
      scale: 1 - DOT_EXIT_SHRINK * exit.progress,
      opacity: fadeOf(dot),
    })
  const source = blend.all('row').find((piece) => piece.row.main === row.main && piece.row.sub === row.sub)
  const arrow: Mark[] = []
  if (enter?.phase === 'rebuild' && source !== undefined) {
    const from = { x: pose.x, y: source.pose.y }
    const at = lerpPoint(from, pose, easeCubicInOut(enter.progress))
    if (enter.transition.isStill)
      arrow.push(
        ...asOverlay(
          arrowMarks(`${id}:arrow`, from, from, { x: pose.x, y: pose.y + pose.height / 2 + 3 }, opacity),
        ),
      )
    if (enter.progress < 1) {
      const rising = transformMarks(marks, {
        ...at,
        opacity: opacity * Math.max(MIN_OPACITY, progressIn(REBUILT_DOT_FADE_IN, enter.progress)),
      })
      return [...arrow, ...asOverlay(rising)]
    }
  }
  const carried =
    enter?.phase === 'apply'
      ? carry(interior, id, rowLabel(row, interior), findEntryBox(interior, row.index), onStage, enter)
      : null
  const shown = carried?.shown ?? enter?.progress ?? 1
  const placed = transformMarks(marks, {
    x: pose.x,
    y: pose.y,
    scale: lerp(DOT_START_SCALE, 1, easeBackOut(shown)),
    opacity: opacity * Math.max(MIN_OPACITY, shown),
  })
  return [...arrow, ...(carried?.marks ?? []), ...placed]
}

/** Returns how far a compacted dot or row has fallen, from 0 to 1. They fall from left to right. */
export function sweptShare({ x }: Box, { phases }: Transition, { quadrants: { lanes } }: Interior): number {
  const delay = SWEEP_SHARE * clamp((x - lanes.x) / lanes.width)
  return clamp(((phases.get('sweep') ?? 1) - delay) / (1 - SWEEP_SHARE))
}
