/** The parts that the overview's four quadrants share. */
import { easeCubicInOut } from 'd3'
import { asOverlay } from '../storage/overlay.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import {
  boxAround,
  boxCenter,
  boxPath,
  clamp,
  lerp,
  pointOnCurve,
  type Box,
  type Point,
} from '../graphics/geometry.ts'
import {
  shapeMark,
  textMark,
  transformMarks,
  type ColorToken,
  type Mark,
  type MarkItem,
} from '../graphics/mark.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import type { OverviewPose } from './pieces.ts'
import type { Quadrants } from './quadrants.ts'
import { shiftOf } from './subject.ts'
import type { LivePiece, OverviewBlend, Passage } from './transitions.ts'
import { logCellMarks } from '../shared/log-cell.ts'
import { FONT_SIZE, RADIUS, WEIGHT } from '../graphics/measures.ts'
import { tokenMarks, arrowMarks, fadeInOut } from '../storage/piece-marks.ts'

const TOKEN_TRAVEL: Interval = { from: 0, to: 0.9 }

const RECEIVER_FADE_IN: Interval = { from: 0.8, to: 1 }

const ARROW_OPACITY = 0.6
const TOKEN_START_SCALE = 0.7

/** Everything that a quadrant is drawn from. */
export interface Interior {
  readonly context: DrawContext
  readonly quadrants: Quadrants
  readonly blend: OverviewBlend
  /** The index of the selected entry, or null. */
  readonly selected: number | null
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
    shapeMark(id, boxPath(box, RADIUS.large), {
      fill: 'bg2',
      stroke: 'i1',
      item: { kind: 'callout', text, box },
    }),
    textMark(`${id}:text`, text, { x, y: -14.5, size: FONT_SIZE.note, weight: WEIGHT.bold }),
  ]
  return asOverlay(transformMarks(marks, { x: at.x, y: at.y, opacity }))
}

/**
 * Carries a token from one piece to another, along a dotted arrow between their rims. In a still picture, only the arrow is
 * drawn. `shown` is how far the receiving piece has appeared, from 0 to 1.
 */
export function carry(
  { quadrants, context }: Interior,
  id: string,
  label: string,
  from: Box,
  to: Box,
  { progress, transition }: Passage,
  color?: ColorToken,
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
  const token = tokenMarks(`${id}:token`, label, color)
  const half = (token[0]?.item?.box.width ?? 0) / 2
  // The token stays in the part that a narrow overview has panned to.
  const cutaway = context.layout.cutaways?.at(-1)
  const left = quadrants.box.x + (cutaway === undefined ? 0 : shiftOf(cutaway, context))
  const moved = transformMarks(token, {
    y: at.y,
    x: clamp(at.x, left + half, left + quadrants.box.width - half),
    opacity: visible,
    scale: lerp(TOKEN_START_SCALE, 1, visible),
  })
  return { marks: asOverlay([...arrow, ...moved]), shown: progressIn(RECEIVER_FADE_IN, progress) }
}

/** Returns the opacity of a piece that fades in and out. */
export function fadeOf({ pose, enter, exit }: LivePiece): number {
  return clamp(pose.opacity) * (enter?.progress ?? 1) * (1 - (exit?.progress ?? 0))
}

/** Returns a dot's box on the stage. It is a circle unless its label needs more room. */
export function dotBox({ pose, label }: LivePiece<'dot'>): Box {
  return boxAround(
    pose,
    Math.max(pose.height, estimateTextWidth(label, FONT_SIZE.tiny, WEIGHT.bold, true) + 8),
    pose.height,
  )
}
