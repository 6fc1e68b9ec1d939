import { scaleLinear } from 'd3'

import type { Emphasis } from '../../../model/frames/emphasis.ts'
import type { KeyLane, RevisionsView } from '../../../model/frames/revisions.ts'
import { clamp } from '../../graphics/geometry.ts'
import type { RevisionLine } from '../../shared/input.ts'
import { estimateTextWidth, MONO_CHAR_EMS } from '../../graphics/text-width.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import type { Regions } from './regions.ts'
import { WEIGHT } from '../../graphics/measures.ts'
import { keyHue } from '../../storage/key-hue.ts'

/** Everything but the member's state that the layout depends on. */
export interface Viewpoint {
  readonly regions: Regions
  /** The selected key, which keeps its lane. */
  readonly key: string | null
  readonly line: RevisionLine | null
  /** The revisions for which slots are kept free. */
  readonly upcomingRevisions?: Emphasis['upcomingRevisions']
  /** Set if an application's picture lays out the lanes and columns. */
  readonly measureGrid?: ((view: RevisionsView, viewpoint: Viewpoint) => Grid) | undefined
}

/** The lanes and columns of one state. */
export interface Grid {
  /** The lanes from the top, each with its hue from 1 to 8 and its object's type, and the number of keys that share one more lane below them. */
  readonly lanes: readonly (KeyLane & {
    readonly hue: number
    readonly y: number
    readonly type: string | null
  })[]
  readonly others: { readonly count: number; readonly y: number }
  readonly lanePitch: number
  readonly barHeight: number
  /** The baseline of the history's revision numbers, and the characters that a column keeps for a value. */
  readonly axisY?: number
  readonly valueChars?: number
  /** The distance from the read line to the end of its column. */
  readonly readInset?: number
  /** The left edge of the first slot, the distance between slots, and their number. */
  readonly left: number
  readonly pitch: number
  readonly slots: number
  /** The revisions that have a slot. If there is older history, even compacted, it is folded into the first slot. */
  readonly columns: readonly { readonly main: number; readonly rowCount: number; readonly x: number }[]
  readonly olderRows: number
  readonly newerRows: number
  /** The right edge of the last column, where the current values end. */
  readonly head: number
}

/** The width in pixels of a lease's countdown, after its key. */
export const LEASE_WIDTH = 20
/** The gap in pixels between two columns, and between two rows of one column. */
export const COLUMN_GAP = 4
const MAX_LANES = 7
const MIN_READ_INSET = 7
/** Heights in pixels. */
const [MIN_LANE, MAX_LANE, MIN_BAR, MAX_BAR, MAX_AXIS_GAP] = [22, 96, 18, 54, 22]
/** The share of a lane's height that its bars take. In the history, the rest is for the selected key's labels. */
const BAR_SHARE = { history: 0.66, index: 0.85 }
/** A column has room for this many characters, depending on the longest value. */
const VALUE_CHARS = { least: 4, most: 6 }
/** The widest column, in ems. */
const MAX_COLUMN_EMS = 9
/** The room for the keys has two widths, so that it rarely changes: this one by the lanes' width, or for long keys a share of that. */
const shortLabelWidth = scaleLinear([340, 640], [40, 84]).clamp(true)
const LONG_LABEL_SHARE = 0.28
/** The least and the most slots that a stage has room for, and the number of them that a short history is spread over. */
export const SLOTS = { min: 3, max: 12, short: 4 }

/** Returns the pixels between the start of a column and its text. */
export const measurePadding = scaleLinear([50, 110], [TEXT_MARGIN, 14]).clamp(true)

export function measureGrid(view: RevisionsView, viewpoint: Viewpoint): Grid {
  if (viewpoint.measureGrid !== undefined) return viewpoint.measureGrid(view, viewpoint)
  const { lanes: box, laneKind, font } = viewpoint.regions
  const isHistory = laneKind === 'history'
  const axisHeight = isHistory ? font.body + 2 : 0
  const shown = pickLanes(view, viewpoint, MIN_LANE, axisHeight)
  const otherCount = view.keyCount - shown.length
  const count = Math.max(1, shown.length + Number(otherCount > 0))
  // The history has a whole gap above its first bar and below its last.
  const lanePitch = Math.min(
    MAX_LANE,
    (box.height - axisHeight) / (count + (isHistory ? 1 - BAR_SHARE.history : 0)),
  )
  const laneY = (i: number): number =>
    box.y + (box.height + axisHeight) / 2 + (i + 0.5 - count / 2) * lanePitch
  const labelWidth = measureLabels(shown, viewpoint.regions)
  const width = box.width - labelWidth
  const chars = countColumnChars(view)
  const countFitting = (column: number): number => clamp(Math.floor(width / column), SLOTS.min, SLOTS.max)
  const most = countFitting(chars * MONO_CHAR_EMS * font.small + 2 * TEXT_MARGIN + COLUMN_GAP + 1)
  const listed = isHistory ? withCurrentRevision(view) : view
  const taken = listed.columns.length + Number(view.compacted > 0)
  const free = countFreeSlots(view, viewpoint, most - 1)
  const slots = Math.min(most, Math.max(SLOTS.short, countFitting(MAX_COLUMN_EMS * font.body), taken + free))
  const [left, pitch] = [box.x + labelWidth, width / slots]
  const barHeight = clamp(
    Math.min(BAR_SHARE[isHistory ? 'history' : 'index'] * lanePitch, (isHistory ? 0.8 : 0.6) * pitch),
    MIN_BAR,
    MAX_BAR,
  )
  return {
    lanes: shown
      .toSorted((a, b) => (a.key < b.key ? -1 : 1))
      .map((lane, i) => ({ ...lane, hue: keyHue(lane.key), y: laneY(i), type: null })),
    others: { count: otherCount, y: laneY(count - 1) },
    lanePitch,
    barHeight,
    axisY: laneY(0) - barHeight / 2 - clamp(lanePitch - barHeight, 4, MAX_AXIS_GAP) - 1,
    valueChars: chars,
    // The line passes after a value, or else nearer to its own dot than to the next.
    readInset: Math.max(MIN_READ_INSET, (isHistory ? 0.24 : 0.52) * pitch - 12),
    left,
    pitch,
    slots,
    ...placeColumns(listed, viewpoint.line, { left, pitch, slots }, free),
  }
}

/** Returns the width in pixels of the room for the keys. */
function measureLabels(lanes: readonly KeyLane[], { lanes: { width }, font }: Regions): number {
  const short = shortLabelWidth(width)
  const isLong = lanes.some(
    ({ key, lease }) =>
      estimateTextWidth(key, font.body, WEIGHT.bold, true) > short - (lease === null ? 4 : LEASE_WIDTH + 6),
  )
  return isLong ? Math.max(short, LONG_LABEL_SHARE * width) : short
}

/** Returns the number of characters that a column needs for its values and its revision. */
function countColumnChars({ rows, revision }: RevisionsView): number {
  const longest = Math.max(0, ...rows.map(({ value }) => value?.length ?? 0))
  return Math.max(clamp(longest, VALUE_CHARS.least, VALUE_CHARS.most), String(revision).length)
}

/** Gives the current revision a column even if it has no row, as after a compaction that has deleted its tombstone. */
function withCurrentRevision(view: RevisionsView): RevisionsView {
  const { columns, revision, newerRows } = view
  const isListed = newerRows > 0 || revision <= (columns.at(-1)?.main ?? 1)
  return isListed ? view : { ...view, columns: [...columns, { main: revision, rowCount: 0 }] }
}

/** Returns the lanes that there is room for, besides `reserved` pixels. If keys are left over, they take the last place together. */
export function pickLanes(
  view: RevisionsView,
  { regions, key: selected }: Viewpoint,
  minHeight: number,
  reserved = 0,
): readonly KeyLane[] {
  const room = clamp(Math.floor((regions.lanes.height - reserved) / minHeight), 2, MAX_LANES)
  const isSelected = ({ key }: KeyLane): number => Number(key === selected)
  const ranked = view.lanes.toSorted((a, b) => isSelected(b) - isSelected(a))
  return ranked.slice(0, view.keyCount > room ? room - 1 : room)
}

/** Returns how many of `room` slots to keep free. The upcoming revisions that have already arrived go first. */
function countFreeSlots({ revision }: RevisionsView, { upcomingRevisions }: Viewpoint, room: number): number {
  if (upcomingRevisions === undefined) return 0
  const { first, last } = upcomingRevisions
  const taken = Math.max(0, revision - first + 1)
  return Math.max(0, Math.min(last - revision, room - taken))
}

/** Shows the newest revisions before `free` empty slots, unless the one that is being read or compacted at is older. */
export function placeColumns(
  { columns, rows, olderRows, newerRows, compacted, request }: RevisionsView,
  line: RevisionLine | null,
  { left, pitch, slots }: Pick<Grid, 'left' | 'pitch' | 'slots'>,
  free = 0,
): Pick<Grid, 'columns' | 'olderRows' | 'newerRows' | 'head'> {
  const read = line === null && request?.error === null ? request : null
  const indexOf = (revision = Infinity): number => columns.findLastIndex(({ main }) => main <= revision)
  const target = (line ?? read)?.revision
  const wanted = target === undefined ? columns.length : indexOf(Math.max(compacted, target))
  // A read also shows the row that it finds, if both fit.
  const found =
    read === null
      ? -1
      : indexOf(rows.findLast(({ key, main }) => key === read.key && main <= read.revision)?.main)
  const anchor = found >= 0 && wanted - found < slots - 1 ? Math.min(found, wanted) : wanted
  const hasFold = olderRows > 0 || compacted > 0 || (columns.length + free > slots && anchor > 0)
  const count = slots - Number(hasFold)
  const start = Math.max(0, Math.min(columns.length + free - count, anchor))
  const shown = columns.slice(start, start + count)
  const countRows = (some: typeof columns): number => some.reduce((sum, { rowCount }) => sum + rowCount, 0)
  const first = left + Number(hasFold) * pitch
  return {
    columns: shown.map((column, i) => ({ ...column, x: first + i * pitch })),
    olderRows: olderRows + countRows(columns.slice(0, start)),
    newerRows: newerRows + countRows(columns.slice(start + count)),
    head: first + shown.length * pitch,
  }
}

/** Returns the right edge of the last column up to a revision, or of the fold. */
export function columnEnd({ columns, pitch, head }: Grid, revision: number): number {
  const column = columns.findLast(({ main }) => main <= revision)
  return column === undefined ? (columns[0]?.x ?? head) : column.x + pitch
}

/** Returns where a read crosses the values of a revision, within its column. */
export function readLineX(grid: Grid, revision: number): number {
  return Math.max(grid.left - MIN_READ_INSET, columnEnd(grid, revision) - (grid.readInset ?? 0))
}

/** Returns where a compaction cuts: just before its revision's column, where the values that it replaced end. */
export function compactionLineX(grid: Grid, revision: number): number {
  const isFolded = revision <= 0 || (grid.olderRows > 0 && revision < (grid.columns[0]?.main ?? 0))
  return (isFolded ? grid.left : columnEnd(grid, revision - 1)) - 2
}
