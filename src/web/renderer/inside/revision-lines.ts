import { easeCubicInOut } from 'd3'

import { asOverlay } from './overlay.ts'
import { MIN_OPACITY, progressIn, type Interval } from '../animation.ts'
import type { DbRowView, StorageRead } from '../../../model/protocol/view/storage.ts'
import { boxAround, boxPath, clamp, lerp, ORIGIN, type Box } from '../geometry.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../mark.ts'
import { estimateTextWidth, truncateText } from '../text-width.ts'
import { arrowMarks, dotBox, elide, FONT, noteMarks, outlineOpacity, type Interior } from './parts.ts'
import { findPhase } from './choreography.ts'
import type { Transition } from './transitions.ts'

/** The two lines that cross the key index at a revision: the compaction line and the read line. */

const OTHER_KEYS_DIM: Interval = { from: 0, to: 0.2 }
const READ_LINE_FADE_IN: Interval = { from: 0, to: 1 / 6 }
const READ_STEP_BACK: Interval = { from: 0.15, to: 0.45 }
const READ_DESCENT: Interval = { from: 0.5, to: 1 }
const POINTER_FADE_IN: Interval = { from: 0, to: 1 / 8 }
const ANSWER_FADE_IN: Interval = { from: 0, to: 1 / 6 }
/** The share of a compaction during which its line moves. Each dot then takes the remaining share to fall. */
const SWEEP_SHARE = 0.55
const DIMMED_OPACITY = 0.55

/** Returns the position between the columns up to a revision and those after it. */
function revisionX({ machine, quadrants: { lanes } }: Interior, revision: number): number {
  const edges = machine.all('row').map(({ row, pose, enter, exit }) => {
    const presence = exit === undefined ? (enter?.progress ?? 1) : outlineOpacity(exit)
    return row.main <= revision
      ? lerp(lanes.x, pose.x + pose.width + 2, clamp(pose.opacity) * presence)
      : lanes.x
  })
  return Math.max(lanes.x, ...edges)
}

/** Draws a vertical line with a label at its handle, just above the line between memory and disk. */
function lineMarks(
  id: string,
  x: number,
  bottom: number,
  text: string,
  side: -1 | 0,
  { quadrants }: Interior,
): readonly Mark[] {
  const { lanes, dividerY, storeX, width } = quadrants
  const length = estimateTextWidth(text, FONT.label, 640) + 20
  const center = {
    x: clamp(x + (side * length) / 2, storeX + length / 2, storeX + width + 8 - length / 2),
    y: dividerY - (quadrants.isCompact ? 14 : 20),
  }
  const box = boxAround(center, length, 22)
  return [
    shapeMark(`${id}:line`, `M0 ${lanes.y - 2}V${bottom}`, { x, stroke: 'i1', width: 2 }),
    shapeMark(id, boxPath(box, side === 0 ? 11 : 4), { fill: 'i1', item: { kind: 'line', text, box } }),
    textMark(`${id}:text`, text, {
      x: center.x,
      y: center.y + 4.5,
      size: FONT.label,
      weight: 640,
      fill: 'bg0',
    }),
  ]
}

/** Draws the compaction line through the index and the db: where the user is dragging it, or where history now begins. */
export function compactionLineMarks(interior: Interior): readonly Mark[] {
  const { machine, quadrants, frame } = interior
  const { lanes, leaves } = quadrants
  const bottom = leaves.y + leaves.height + 4
  const drag = frame.inside?.line
  if (drag?.kind === 'compact') {
    const x = revisionX(interior, drag.revision)
    return asOverlay(lineMarks('compact', x, bottom, `‹ ${frame.t('compactAt', drag)} ›`, 0, interior))
  }
  const revision = machine.view.db?.compacted ?? 0
  const sweep = findPhase(machine, 'sweep')
  const before = sweep?.transition.before.db?.compacted ?? revision
  const x = lerp(
    revisionX(interior, before),
    revisionX(interior, revision),
    clamp((sweep?.progress ?? 1) / SWEEP_SHARE),
  )
  // The line leaves with the last column before it, and makes way for the read line.
  const opacity =
    clamp((x - lanes.x) / 20) * (findRead(interior) === null && machine.view.memory !== null ? 1 : 0)
  if (revision <= 0) return []
  return asOverlay(
    transformMarks(lineMarks('compact', x, bottom, frame.t('compactedAt', { revision }), -1, interior), {
      ...ORIGIN,
      opacity,
    }),
  )
}

interface ShownRead extends Pick<StorageRead, 'key' | 'revision'> {
  readonly row: DbRowView | undefined
  /** How far the lookup has come, and how far the line is still there, from 0 to 1. */
  readonly progress: number
  readonly opacity: number
}

/** Returns the read that the user is dragging, or else the one that the member has served last. */
export function findRead({ machine, frame }: Interior): ShownRead | null {
  const drag = frame.inside?.line
  const piece = machine.all('read').at(-1)
  const read = drag?.kind === 'read' ? drag : drag == null ? piece?.read : undefined
  if (read === undefined || (read === drag && read.revision < (machine.view.db?.compacted ?? 0))) return null
  const row = machine
    .all('dot')
    .findLast(
      (dot) => dot.row.key === read.key && dot.row.main <= read.revision && dot.pose.opacity > 0.5,
    )?.row
  const isDragged = read === drag
  return {
    key: read.key,
    revision: read.revision,
    row,
    progress: isDragged ? 1 : (piece?.enter?.progress ?? 1),
    opacity: isDragged ? 1 : 1 - (piece?.exit?.progress ?? 0),
  }
}

/** Returns the opacity of a key's revisions. While another key is being read, they recede. */
export function focusOf(key: string, { machine, frame }: Interior): number {
  const drag = frame.inside?.line
  if (drag != null) return drag.kind === 'read' && drag.key !== key ? DIMMED_OPACITY : 1
  const read = findPhase(machine, 'read')
  if (read === null || read.transition.after.memory?.read?.key === key) return 1
  const { phases, isStill } = read.transition
  return (
    1 -
    (1 - DIMMED_OPACITY) *
      (isStill ? 1 : Math.min(progressIn(OTHER_KEYS_DIM, read.progress), 1 - (phases.get('settle') ?? 1)))
  )
}

/** Draws the read line, and a note with the value that the read found. */
export function readLineMarks(
  { key, revision, row, progress, opacity }: ShownRead,
  interior: Interior,
): readonly Mark[] {
  const { machine, quadrants, frame } = interior
  const x = revisionX(interior, revision)
  const line = lineMarks(
    'read',
    x,
    quadrants.dividerY - 12,
    frame.inside?.focus == null ? `‹ ${frame.t('readAt', { revision })} ›` : frame.t('readAt', { revision }),
    0,
    interior,
  )
  const marks = asOverlay(
    transformMarks(line, {
      ...ORIGIN,
      opacity: opacity * clamp(MIN_OPACITY + progressIn(READ_LINE_FADE_IN, progress)),
    }),
  )
  const dot = machine.all('dot').find((piece) => piece.row === row)
  if (dot === undefined) return marks
  const answer = frame.t(dot.row.value === null ? 'wasDeleted' : 'hadValue', {
    key: elide(key, 100),
    value: truncateText(dot.row.value ?? '', 100, FONT.label),
  })
  const answered = frame.inside?.line == null ? (findPhase(machine, 'answer')?.progress ?? 1) : 1
  const note = noteMarks(
    interior,
    'read:answer',
    answer,
    { x: dot.pose.x, y: quadrants.leaves.y + 3 },
    opacity * progressIn(ANSWER_FADE_IN, answered),
  )
  return [...marks, ...note]
}

/** Draws a read's step back along the key's lane to its last dot, and the pointer from there to the row. */
export function readPointerMarks(
  { revision, row, progress, opacity }: ShownRead,
  interior: Interior,
): readonly Mark[] {
  const { machine, quadrants } = interior
  const dot = machine.all('dot').find((piece) => piece.row === row)
  if (dot === undefined) return []
  const x = revisionX(interior, revision)
  const [stepped, descended] = [
    progressIn(READ_STEP_BACK, progress),
    easeCubicInOut(progressIn(READ_DESCENT, progress)),
  ]
  const [beside, below] = [
    { x, y: dot.pose.y },
    { x: dot.pose.x, y: dot.pose.y + dot.pose.height / 2 + 3 },
  ]
  const reach = Math.max(0, x - dot.pose.x - dotBox(dot).width / 2) * stepped
  const tip = { x: below.x, y: lerp(below.y + 1, quadrants.leaves.y + 3, descended) }
  return asOverlay([
    shapeMark('read:step', `M0 0h${-reach}`, { ...beside, stroke: 'i1', width: 3, opacity }),
    ...arrowMarks('read:pointer', below, below, tip, opacity * progressIn(POINTER_FADE_IN, descended)),
  ])
}

/** Returns how far a compacted dot or row has fallen, from 0 to 1. It starts when the compaction line passes it. */
export function sweptShare({ x }: Box, { phases }: Transition, { quadrants: { lanes } }: Interior): number {
  return clamp(
    ((phases.get('sweep') ?? 1) - SWEEP_SHARE * clamp((x - lanes.x) / lanes.width)) / (1 - SWEEP_SHARE),
  )
}
