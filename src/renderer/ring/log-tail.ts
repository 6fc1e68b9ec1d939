import { easeCubicInOut, easeCubicOut, easeQuadIn } from 'd3'

import { progressIn, type Interval } from '../graphics/animation.ts'
import { termAtIndex, type EntryView, type MemberView } from '../../model/frames/world.ts'
import { slotBox, type DiscMetrics, SLOT_GAP } from '../layout/disc.ts'
import type { EntryTransition, DrawInputs, MemberMotion } from '../shared/draw-context.ts'
import { boxCenter, type Box, clamp } from '../graphics/geometry.ts'
import { shapeMark, transformMarks, type Mark, type MarkItem } from '../graphics/mark.ts'
import { isWriteEntry, isHousekeepingEntry, putLabels, entryLabels } from '../shared/entry-text.ts'
import { logCellMarks } from '../shared/log-cell.ts'
import { trueCommitIndex } from '../../model/frames/entry-status.ts'
import { STROKE } from '../graphics/measures.ts'

const ROW_FADE_IN: Interval = { from: 0.5, to: 1 }
const TRUNCATION_STRIKE: Interval = { from: 0, to: 0.25 }
const TRUNCATION_FALL: Interval = { from: 0.4, to: 1 }
const FALL_FADE_OUT: Interval = { from: 2 / 3, to: 1 }

/** One row or tile in a member's disc: a log entry, an applied key, or the snapshot that replaces older entries. */
interface Row {
  readonly id: string
  readonly kind: Extract<MarkItem['kind'], 'entry' | 'key' | 'snapshot'>
  /** The entry's index and term, or 0 for a key. */
  readonly index: number
  readonly term: number
  /** Texts for the row, longest first. */
  readonly labels: readonly string[]
  /** How far the row has arrived and how far it is filled, from 0 to 1. */
  readonly arrived: number
  readonly filled: number
  readonly isHatched: boolean
  readonly isFaint?: boolean
  /** The entry's contents, if they are known. */
  readonly entry?: EntryView | undefined
}

/** How far back to look for writes when internal entries are hidden. */
const MAX_SCAN = 60

/** Draws the last entries of a member's log, or its keys, relative to the center of its disc. New rows push old ones out. */
export function logTailMarks(
  member: MemberView,
  motion: MemberMotion,
  disc: DiscMetrics,
  context: DrawInputs,
): readonly Mark[] {
  const rows = rowsOf(member, motion, disc, context)
  // Entries that replace truncated ones take their slots, so nothing scrolls.
  const placeWithRoomUpTo = (last: number): readonly PlacedRow[] =>
    placeRows(
      rows.map(({ entry, arrived }, i) => ({
        isThin: isHousekeepingEntry(entry),
        growth: i <= last || motion.truncation !== undefined ? 1 : easeCubicOut(arrived),
      })),
      disc,
    )
  const current = placeWithRoomUpTo(-1)
  const marks = rows.flatMap((row, i) => {
    // A new row waits under its token, and the oldest shrinks away as it leaves.
    const placed =
      row.arrived < 1
        ? placeWithRoomUpTo(rows.findLastIndex(({ arrived }) => arrived >= row.arrived))
        : current
    const { box, kept } = placed[i] ?? { box: disc.log, kept: 0 }
    const opacity = progressIn(ROW_FADE_IN, row.arrived) * (1.6 * kept - 0.6)
    if (opacity <= 0) return []
    const pose = { ...boxCenter(box), opacity, scale: 0.7 + 0.3 * kept }
    return transformMarks(rowMarks(member, row, box, disc, context), pose)
  })
  return [...marks, ...truncatedRowMarks(member, motion, disc, context)]
}

function placeSettledRows(rows: readonly Pick<Row, 'entry'>[], disc: DiscMetrics): readonly PlacedRow[] {
  return placeRows(
    rows.map(({ entry }) => ({ isThin: isHousekeepingEntry(entry), growth: 1 })),
    disc,
  )
}

/**
 * Returns the box of the slot that holds an entry, or in which the next key will appear. An entry that has scrolled out
 * gets the top slot, through which it left. Null if there is none.
 */
export function findEntrySlot(
  member: MemberView,
  index: number,
  disc: DiscMetrics,
  context: DrawInputs,
): Box | null {
  const rows = rowsOf(member, { appends: [], commits: [] }, disc, context)
  if (!context.has('log'))
    return slotBox(disc, Math.min(disc.slots - 1, rows.length - Number(index <= member.applied)))
  const placed = placeSettledRows(rows, disc)[rows.findIndex((row) => row.index === index)]
  if (placed !== undefined) return placed.kept > 0 ? placed.box : slotBox(disc, 0)
  return index < (rows[0]?.index ?? 0) ? slotBox(disc, 0) : null
}

/** Returns enough rows, oldest first, to fill the disc while new ones arrive. */
function rowsOf(
  member: MemberView,
  motion: MemberMotion,
  { slots }: DiscMetrics,
  context: DrawInputs,
): readonly Row[] {
  const { has, entryAt, t } = context
  const { name, firstIndex, last } = member
  const plain = { index: 0, term: 0, arrived: 1, filled: 1, isHatched: false }
  if (!has('log'))
    return (has('list') ? member.list.items : []).map((item, i, all) => ({
      ...plain,
      id: `key:${name}:${item.key}`,
      kind: 'key',
      labels: putLabels(item, context),
      arrived: i === all.length - 1 ? (motion.applying ?? 1) : 1,
      // Lessons do not explain unconfirmed keys.
      isFaint: item.unconfirmed && !has('value'),
    }))
  const commit =
    context.emphasis.arrangement === undefined && member.status !== 'down'
      ? member.commit
      : trueCommitIndex(member, context.world)
  const progressIn = (all: readonly EntryTransition[], index: number): number =>
    all.findLast((range) => range.first <= index && index <= range.last)?.progress ?? 1
  const arriving = motion.appends.filter(({ isCrowded }) => isCrowded !== true)
  const filling = motion.appends.at(-1)?.isCrowded === true ? [] : motion.commits
  const { picked } = context.world.cluster
  const rows: Row[] = []
  const oldest = Math.max(firstIndex, last.index - MAX_SCAN)
  let room = 2 * slots
  for (let index = last.index; index >= oldest && room > 0; index--) {
    const term = termAtIndex(member, index)
    const entry = entryAt(index, term, name)
    if (!has('index') && !isWriteEntry(entry)) continue
    if (!isHousekeepingEntry(entry)) room--
    const isFilled = has('disk')
      ? index <= commit && has('commit')
      : index <= commit || member.status === 'down'
    rows.unshift({
      id: `entry:${name}:${index}`,
      kind: 'entry',
      index,
      term,
      labels: entryLabels(entry, context),
      arrived: progressIn(arriving, index),
      filled: isFilled ? easeCubicInOut(progressIn(filling, index)) : 0,
      isHatched: (has('memory') || has('disk')) && index > member.durable,
      isFaint: picked !== undefined && index !== picked.index,
      entry,
    })
  }
  if (firstIndex <= 1 || room === 0 || !has('index')) return rows
  return [
    { ...plain, id: `snapshot:${name}`, kind: 'snapshot', index: firstIndex - 1, labels: [t('snapshot')] },
    ...rows,
  ]
}

/** Draws a row around the origin. */
function rowMarks(
  { name, status, term: ownTerm }: MemberView,
  row: Row,
  slot: Box,
  disc: DiscMetrics,
  { has, colorTerm }: DrawInputs,
): readonly Mark[] {
  const { id, kind, index, term, labels, filled } = row
  const isThin = isHousekeepingEntry(row.entry)
  const neutral = { fill: kind === 'entry' ? 'l2' : 'bg3', line: 'l3' } as const
  const number =
    has('index') && index > 0 ? `${kind === 'snapshot' && !disc.hasTiles ? '≤' : ''}${index}` : ''
  const text = {
    layout: disc.hasTiles ? 'tile' : 'row',
    index: number,
    labels,
    isData: row.entry?.kind !== 'no-op',
    isFaint: row.isFaint === true,
    fontSize: disc.fontSize,
  } as const
  const entry = kind === 'entry' ? { index, term } : undefined
  return logCellMarks(id, slot, {
    color:
      kind === 'key' && status !== 'down'
        ? colorTerm(ownTerm)
        : term > 0 && !isThin
          ? colorTerm(term)
          : neutral,
    hatch: Number(row.isHatched && !isThin),
    filled,
    text: isThin ? undefined : text,
    item: { kind, member: name, text: `${number} ${labels[0] ?? ''}`.trim(), entry },
  })
}

/** Strikes out the truncated entries in the slots where they were, and then lets them fall out of the disc. */
function truncatedRowMarks(
  member: MemberView,
  { truncation }: MemberMotion,
  disc: DiscMetrics,
  context: DrawInputs,
): readonly Mark[] {
  if (truncation === undefined || !context.has('log')) return []
  const { event, progress } = truncation
  const entries = event.entries.filter((entry) => context.has('index') || isWriteEntry(entry))
  const placed = placeSettledRows(
    entries.map((entry) => ({ entry })),
    disc,
  )
  // They were at the end of the log.
  const full = entries.filter((entry) => !isHousekeepingEntry(entry)).length
  const first = slotBox(disc, Math.max(0, disc.slots - Math.max(1, full)))
  return entries.flatMap((entry, i) => {
    const { box, kept } = placed[i] ?? { box: first, kept: 0 }
    if (kept === 0) return []
    const { index, term } = entry
    const id = `truncated:${member.name}:${index}`
    const row = {
      id,
      kind: 'entry',
      index,
      term,
      labels: entryLabels(entry, context),
      arrived: 1,
      filled: 0,
      isHatched: false,
      entry,
    } as const
    const strike = `M${-box.width / 2} 0h${box.width * progressIn(TRUNCATION_STRIKE, progress)}`
    const fallen = easeQuadIn(progressIn(TRUNCATION_FALL, progress))
    const { x, y } = boxCenter(box)
    return transformMarks(
      [
        ...rowMarks(member, row, box, disc, context),
        shapeMark(`${id}:strike`, strike, { stroke: 'bad', width: STROKE.strong }),
      ],
      {
        x: x + first.x - disc.log.x,
        y: y + first.y - disc.log.y + 1.3 * disc.radius * fallen,
        rotate: (i % 2 === 0 ? 16 : -12) * fallen,
        opacity: 1 - progressIn(FALL_FADE_OUT, fallen),
      },
    )
  })
}

/** A row of a member's disc. `growth`, from 0 to 1, is how much of its room an arriving row has taken so far. */
interface RowExtent {
  readonly isThin: boolean
  readonly growth: number
}

/** A row's box, relative to the center of its disc. `kept` falls from 1 to 0 as the row scrolls out. */
interface PlacedRow {
  readonly box: Box
  readonly kept: number
}

/** The thickness of a thin row, as a multiple of the font size. */
const THIN_EMS = 0.33

/**
 * Places rows, oldest first, in a disc's log area. The last `disc.slots` full rows are in view. Thin rows never push one
 * out: consecutive ones share a line, and the full rows move closer together to make room for it.
 */
function placeRows(rows: readonly RowExtent[], disc: DiscMetrics): readonly PlacedRow[] {
  const { slots, hasTiles, fontSize } = disc
  const slot = slotBox(disc, 0)
  const [length, breadth] = hasTiles ? [slot.width, slot.height] : [slot.height, slot.width]
  const pitch = length + SLOT_GAP
  const lines: RowExtent[][] = []
  for (const row of rows) {
    const line = lines.at(-1)
    if (row.isThin && line?.[0]?.isThin === true) line.push(row)
    else lines.push([row])
  }
  let newer = sumGrowth(rows.filter(({ isThin }) => !isThin))
  const measured = lines.map((line) => {
    const isThin = line[0]?.isThin === true
    const growth = Math.min(1, sumGrowth(line))
    if (!isThin) newer -= growth
    const size = isThin ? THIN_EMS * fontSize + SLOT_GAP : pitch
    const kept = clamp(slots - newer)
    return { line, size, kept, room: size * growth * kept }
  })
  const squeeze = Math.min(1, (slots * pitch) / measured.reduce((sum, { room }) => sum + room, 0))
  let start = 0
  return measured.flatMap(({ line, size, kept, room }) => {
    const [along, thickness] = [squeeze * (start - 0.5 * size * (1 - kept)), squeeze * size - SLOT_GAP]
    start += room
    const gap = hasTiles ? 1 : SLOT_GAP
    const unit = (breadth + gap) / Math.max(1, sumGrowth(line))
    return line.map(({ isThin, growth }, i) => {
      const [across, span] = [
        unit * sumGrowth(line.slice(0, i)),
        isThin ? Math.max(1, unit * growth - gap) : breadth,
      ]
      const box = hasTiles
        ? { x: slot.x + along, y: slot.y + across, width: thickness, height: span }
        : { x: slot.x + across, y: slot.y + along, width: span, height: thickness }
      return { box, kept }
    })
  })
}

function sumGrowth(rows: readonly RowExtent[]): number {
  return rows.reduce((sum, { growth }) => sum + growth, 0)
}
