import { easeCubicInOut } from 'd3'

import { MIN_OPACITY, progressIn, type Interval } from '../graphics/animation.ts'
import { boxCenter, boxPath, clamp, lerp, lerpPoint, type Point } from '../graphics/geometry.ts'
import { shapeMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import { rowLabel, sweptShare } from './key-index.ts'
import { carry, pieceCellMarks, dotBox, fadeOf, noteMarks, type Interior } from './overview-marks.ts'
import {
  elide,
  factLabel,
  fadeInOut,
  fallMarks,
  fittingLabel,
  outlineOpacity,
  slotMarks,
} from '../storage/piece-marks.ts'
import type { Quadrants } from './quadrants.ts'
import { findPhase } from '../storage/choreography.ts'
import type { LivePiece } from './transitions.ts'
import { FONT_SIZE, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'
import { CROSS } from '../shared/glyphs.ts'
import { keyHue } from '../storage/key-hue.ts'

const COPY_NOTE_FADE_IN: Interval = { from: 0, to: 1 / 8 }
const COPY_NOTE_FADE_OUT: Interval = { from: 2 / 3, to: 1 }
const RESTORED_ROW_FADE_IN: Interval = { from: 0, to: 0.25 }
const LOST_ROW_FADE_OUT: Interval = { from: 0.7, to: 1 }
const SLOT_FADE_IN: Interval = { from: 2 / 3, to: 1 }

/** The pixels that a row needs for each of its lines. A low row keeps the last ones. */
const LINE_HEIGHT = 12.5
const COPY_NOTE_SINK_PX = 30
const RESTORED_ROW_START_SCALE = 0.3

/** Draws the db: its newest rows, and a count of the older ones. The db close-up has its pages. */
export function dbMarks(interior: Interior): readonly Mark[] {
  const { blend } = interior
  return [
    ...dbCopyNoteMarks(interior),
    ...snapshotNoteMarks(interior),
    ...frameMarks(interior),
    ...unflushedMarks(interior),
    ...blend.all('older').flatMap((older) => olderMarks(older, interior)),
    ...blend.all('row').flatMap((row) => rowMarks(row, interior)),
  ]
}

/** Draws the box around the rows, with the NOSPACE alarm below it. */
function frameMarks({ blend, quadrants, context }: Interior): readonly Mark[] {
  const { db, memory } = blend.view
  const { storeX: x, width, leaves } = quadrants
  if (db === null) return fittingLabel('db:none', [context.t('noDb')], width, { x, y: boxCenter(leaves).y })
  const alarm = memory?.hasNoSpaceAlarm === true ? [context.t('noSpaceAlarm')] : []
  const y = leaves.y + leaves.height + 16
  return [
    shapeMark('db:frame', boxPath({ ...leaves, x, width }, RADIUS.medium), { fill: 'bg2', stroke: 'l3' }),
    ...factLabel('db:alarm', alarm, width, {
      x: x + width,
      y,
      anchor: 'end',
      weight: WEIGHT.bold,
      fill: 'bad',
    }),
  ]
}

/** Labels the rows that wait in memory, and would not survive a crash yet. */
function unflushedMarks({ blend, quadrants, context }: Interior): readonly Mark[] {
  const rows = blend.all('row').filter(({ pose }) => pose.hatch > 0)
  const [row, last] = [rows[0], rows.at(-1)]
  if (row === undefined || last === undefined) return []
  const { storeX, width, unflushed } = quadrants
  const text = context.t('notFlushed')
  const before = row.pose.x - 8 - estimateTextWidth(text, FONT_SIZE.note, WEIGHT.bold)
  const x = before >= storeX ? before : last.pose.x + last.pose.width + 8
  return factLabel('db:unflushed', [text], storeX + width - x, {
    x,
    y: unflushed.y + unflushed.height / 2 + 4,
    size: FONT_SIZE.note,
    weight: WEIGHT.bold,
    fill: 'i1',
    opacity: clamp(row.pose.hatch) * fadeOf(row),
  })
}

/** Says why a snapshot lets the member drop log entries. */
function snapshotNoteMarks(interior: Interior): readonly Mark[] {
  const { blend, quadrants, context } = interior
  const save = findPhase(blend, 'save')
  if (save === null) return []
  const text = context.t('dbHasAll', { index: save.transition.after.snapshot?.index ?? 0 })
  const at = { x: dbCenter(quadrants).x, y: quadrants.leaves.y }
  return noteMarks(interior, 'db:snapshot', text, at, fadeInOut(save.progress))
}

/** Returns the point at which a copy of the db leaves or arrives. */
export function dbCenter({ leaves }: Quadrants): Point {
  return boxCenter(leaves)
}

/** Shows the leader's db arriving: it waits above the rows that it replaces, and then sinks into their place. */
function dbCopyNoteMarks(interior: Interior): readonly Mark[] {
  const { blend, quadrants, context } = interior
  const restore = findPhase(blend, 'restore')
  if (restore === null) return []
  const { after, phases, isStill } = restore.transition
  const text = context.t('dbCopy', { index: after.snapshot?.index ?? 0 })
  const at = {
    x: dbCenter(quadrants).x,
    y: quadrants.leaves.y + (isStill ? 0 : COPY_NOTE_SINK_PX * restore.progress),
  }
  const opacity = Math.min(
    progressIn(COPY_NOTE_FADE_IN, phases.get('discard') ?? 1),
    1 - progressIn(COPY_NOTE_FADE_OUT, restore.progress),
  )
  return noteMarks(interior, 'db:copy', text, at, isStill ? 1 : opacity)
}

/** Draws the rows that are folded away as a stack of thin ones. */
function olderMarks(older: LivePiece<'older'>, { context }: Interior): readonly Mark[] {
  const { id, rows, pose } = older
  const count = Math.min(rows, 11)
  const d = Array.from(
    { length: count },
    (_, i) => `M${pose.width - 8 - 4.8 * i} 7v${pose.height - 14}`,
  ).join('')
  const marks = [
    shapeMark(`${id}:rows`, d, {
      stroke: 'l2',
      width: STROKE.heavy,
    }),
    ...fittingLabel(
      `${id}:label`,
      rows > 0 ? [context.t('olderRows', { n: rows }), `+${rows}`] : [],
      pose.width + 8,
      {
        x: pose.width / 2,
        y: pose.height + 16,
        anchor: 'middle',
        size: FONT_SIZE.tiny,
      },
    ),
  ]
  return transformMarks(marks, { x: pose.x, y: pose.y, opacity: fadeOf(older) })
}

function rowMarks(piece: LivePiece<'row'>, interior: Interior): readonly Mark[] {
  const { id, row, label, pose, enter, exit } = piece
  const { blend, selected, quadrants, context } = interior
  const opacity = clamp(pose.opacity)
  if (opacity === 0) return []
  const center = boxCenter(pose)
  const entry = row.index > 0 ? { index: row.index, term: row.term } : undefined
  const item = {
    kind: 'db-row',
    revision: row.main,
    member: blend.view.member,
    text: `${label} ${rowLabel(row, interior)}`,
    entry,
  } as const
  // Log entries have numbers too, so say which kind this is.
  const named = context.t('revisionLabel', { label })
  const lines = [
    estimateTextWidth(named, FONT_SIZE.tiny, WEIGHT.regular, true) <= pose.width + 1 ? named : label,
    elide(row.key, pose.width, FONT_SIZE.tiny),
    row.value ?? '×',
  ].slice(-Math.max(1, Math.floor(pose.height / LINE_HEIGHT)))
  const isSelected = entry !== undefined && row.index === selected
  const cell = pieceCellMarks(id, pose, keyHue(row.key), lines, exit === undefined ? item : null, isSelected)
  if (piece.isDeleted) {
    const sweep = findPhase(blend, 'sweep')?.transition
    const isFalling = sweep?.before.db?.rows.some(
      ({ main, sub, isIndexed }) => isIndexed && main === row.main && sub === row.sub,
    )
    const fallen = sweep !== undefined && isFalling === true ? sweptShare(pose, sweep, interior) : 1
    return [
      ...slotMarks(`${id}:slot`, pose, fadeOf(piece), exit === undefined ? item : undefined),
      ...fallMarks(pieceCellMarks(id, pose, keyHue(row.key), lines, null), center, fallen, opacity),
    ]
  }
  if (exit?.phase === 'settle') return transformMarks(cell, { ...center, opacity: fadeOf(piece) })
  // A row that is lost with the memory must not fall into the db, as if it had been flushed.
  if (exit?.phase === 'crash' && pose.hatch > 0) {
    const cross = shapeMark(`${id}:lost`, CROSS, {
      stroke: 'bad',
      width: 2,
      round: true,
      scale: pose.height / 12,
    })
    return transformMarks([...cell, cross], {
      ...center,
      opacity: opacity * (1 - progressIn(LOST_ROW_FADE_OUT, exit.progress)),
    })
  }
  if (exit !== undefined) {
    const fallen = exit.phase === 'sweep' ? sweptShare(pose, exit.transition, interior) : exit.progress
    return [
      ...slotMarks(`${id}:slot`, pose, opacity * outlineOpacity(exit)),
      ...fallMarks(cell, center, fallen, opacity),
    ]
  }
  if (enter?.phase === 'restore') {
    const unpacked = easeCubicInOut(enter.progress)
    return transformMarks(cell, {
      ...lerpPoint(dbCenter(quadrants), center, unpacked),
      scale: lerp(RESTORED_ROW_START_SCALE, 1, unpacked),
      opacity: opacity * clamp(MIN_OPACITY + progressIn(RESTORED_ROW_FADE_IN, unpacked)),
    })
  }
  const dot = blend.all('dot').find((one) => one.row.main === row.main && one.row.sub === row.sub)
  const carried =
    enter?.phase === 'store' && dot !== undefined
      ? carry(interior, id, rowLabel(row, interior), dotBox(dot), pose, enter)
      : null
  const shown = carried?.shown ?? enter?.progress ?? 1
  // The slot appears as its neighbors make room.
  const room = enter?.transition.phases.get('apply') ?? 1
  return [
    ...(carried?.marks ?? []),
    ...(shown < 1
      ? slotMarks(
          `${id}:slot`,
          pose,
          opacity * (1 - shown) * progressIn(SLOT_FADE_IN, room),
          shown === 0 ? item : undefined,
        )
      : []),
    ...transformMarks(cell, { ...center, opacity: opacity * shown }),
  ]
}
