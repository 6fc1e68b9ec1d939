/** The columns of the Logs view when it lists only what clients asked for. */
import { easeCubicInOut, sum } from 'd3'

import { termAtIndex, type MemberView } from '../../model/frames/world.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import { clamp, type Box } from '../graphics/geometry.ts'
import type { LogsLayout } from '../layout/logs-layout.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import { isClientEntry } from '../shared/entry-text.ts'

/** The cells always have room for this many columns. More become narrower, down to `MIN_PITCH` pixels, and then the oldest leave. */
const [MIN_COLUMNS, MIN_PITCH] = [3, 52]
/** How many indexes to look back from the end of the longest log. */
const MAX_SCAN = 100
/** The part of a truncation in which a column that is left empty closes. */
const CLOSE: Interval = { from: 0.66, to: 1 }

interface Column {
  /** Ascending. No row has a cell at more than one of them. */
  readonly indexes: number[]
  readonly holders: Set<string>
  /** How far the column has opened, from 0 to 1. */
  presence: number
}

/** Lays out a column for each client's entry, as the fields of a `LogGrid`. `boxOf` returns null for a range of indexes that has none. */
export function layoutWrites(
  context: DrawContext,
  { cells, cellHeight, openness, isNarrow }: LogsLayout,
  members: readonly MemberView[],
) {
  const all = listColumns(context, members)
  const total = sum(all, ({ presence }) => presence)
  const slots = clamp(total, MIN_COLUMNS, Math.max(MIN_COLUMNS, Math.floor(cells.width / MIN_PITCH)))
  const [pitch, gap] = [(openness * cells.width) / slots, openness * (isNarrow ? 4 : 7)]
  let slot = Math.min(0, slots - total)
  const columns = all.flatMap(({ indexes, presence }) => {
    const placed = { indexes, x: cells.x + slot * pitch, opacity: clamp(1 + 3 * slot) }
    slot += presence
    return placed.opacity > 0 ? placed : []
  })
  const right = cells.x + openness * cells.width
  return {
    spans: columns.flatMap(({ indexes, opacity }) =>
      indexes.map((index) => ({ first: index, last: index, isFold: false, opacity, isCurrent: true })),
    ),
    edge: (index: number): number =>
      columns.find(({ indexes }) => indexes.some((one) => one >= index))?.x ?? right,
    boxOf: (name: string, first: number, last = first): Box | null => {
      const center = context.layout.positions.get(name)
      const xs = columns.flatMap(({ indexes, x }) => (indexes.some((i) => first <= i && i <= last) ? x : []))
      if (center === undefined || xs.length === 0) return null
      const [from, to] = [Math.min(...xs), Math.max(...xs) + pitch]
      return { x: from + gap / 2, y: center.y - cellHeight / 2, width: to - from - gap, height: cellHeight }
    },
    right,
    fontSize: clamp(cells.width / slots / 6.4, context.layout.minFontSize, 18),
  }
}

/**
 * Groups the indexes of clients' entries into columns. Where logs conflict, one row's write may be at the index of
 * another's hidden no-op. It then shares a column with that row's next write, which is what will replace it.
 */
function listColumns({ entryAt, motion }: DrawContext, members: readonly MemberView[]): readonly Column[] {
  const ends = members.flatMap((member) => [
    member.last.index,
    motion.of(member.name).truncation?.event.last ?? 0,
  ])
  const end = Math.max(0, ...ends)
  const columns: Column[] = []
  for (let index = Math.max(1, end - MAX_SCAN); index <= end; index++) {
    const cells = members.flatMap((member) => {
      const { name } = member
      const { appends, truncation } = motion.of(name)
      const arrived = appends.findLast(({ first, last }) => first <= index && index <= last)?.progress ?? 1
      const term = termAtIndex(member, index)
      const lost = truncation?.event.entries.find((entry) => entry.index === index)
      return [
        ...(term > 0 && isClientEntry(entryAt(index, term, name))
          ? [{ name, holder: name, presence: arrived }]
          : []),
        ...(truncation !== undefined && isClientEntry(lost)
          ? [{ name, holder: `${name} lost`, presence: 1 - progressIn(CLOSE, truncation.progress) }]
          : []),
      ]
    })
    if (cells.length === 0) continue
    let column = columns.at(-1)
    // A truncated entry may share a column with its replacement, but not with an entry before it.
    const isTaken = cells.some(
      ({ name, holder }) => column?.holders.has(name) === true || column?.holders.has(holder),
    )
    if (column === undefined || isTaken)
      columns.push((column = { indexes: [], holders: new Set(), presence: 0 }))
    column.indexes.push(index)
    for (const { holder, presence } of cells) {
      column.holders.add(holder)
      column.presence = Math.max(column.presence, easeCubicInOut(presence))
    }
  }
  return columns
}
