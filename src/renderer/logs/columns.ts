/** Chooses which log indexes get a column of their own in the Logs view, and folds the rest. */
import { termAtIndex, type MemberView } from '../../model/frames/world.ts'

export type LogShape = Pick<MemberView, 'runs' | 'firstIndex' | 'last'>

export interface ColumnsRequest {
  readonly logs: readonly LogShape[]
  /** Indexes that must have a column, most important first. They may lie beyond every log. */
  readonly pins: readonly number[]
  /** Indexes whose columns are wider, so that their labels fit. */
  readonly wide?: readonly number[]
  /** The last index to give a column, or null to follow the newest entries and those that differ. */
  readonly end: number | null
  /** The available width, and the preferred and minimum width of a column, in pixels. */
  readonly width: number
  readonly pitch: number
  readonly minPitch: number
  /** The least number of columns to aim for. The default is `MIN_COLUMNS`. */
  readonly minColumns?: number
  /** Logs of up to this many entries are not folded if columns of the minimum width avoid it. */
  readonly unfoldedLength: number
  /** Returns the width in pixels that an index's column needs for its label not to be shortened. */
  readonly labelWidth?: (index: number) => number
}

/** The column of one index, or a fold of the indexes `first` to `last`. `x` is in pixels from the left of the first span. */
export interface Span {
  readonly first: number
  readonly last: number
  readonly isFold: boolean
  readonly x: number
  readonly width: number
}

/** Widths as multiples of a column's. */
const RELATIVE_WIDTH = { wide: 1.5, fold: 1, outerFold: 0.3 }
/** Columns grow by up to this factor to fill the width. */
const MAX_STRETCH = 1.35
export const MIN_COLUMNS = 4
const [MIN_FOLD, SPARE_COLUMNS] = [4, 2]
/** Columns give way to whole labels until this many are left. */
const MIN_LABELED_COLUMNS = 3

/**
 * Returns spans that cover every index from 1 to the end of the longest log or the last pin, in order and without gaps.
 * They fit `width`. Each log's end and each conflict get a column before any other index does. There are fewer columns
 * if that keeps their labels whole.
 */
export function chooseColumns(request: ColumnsRequest): readonly Span[] {
  const { width, pitch, minColumns = MIN_COLUMNS, labelWidth = () => 0 } = request
  const shortensLabel = (span: Span): boolean => !span.isFold && span.width < labelWidth(span.first)
  let count = Math.max(minColumns, Math.round(width / pitch))
  let spans = fillColumns(request, count, SPARE_COLUMNS)
  while (count >= MIN_LABELED_COLUMNS && spans.some(shortensLabel)) spans = fillColumns(request, count--, 0)
  return spans
}

/**
 * Divides the width into about `usual` columns, or more if the pins, the logs' ends and the conflicts need them. Up to
 * `spare` more replace short folds.
 */
function fillColumns(request: ColumnsRequest, usual: number, spare: number): readonly Span[] {
  const { logs, pins, wide = [], end, width, minPitch, unfoldedLength } = request
  const total = Math.max(0, ...pins, ...logs.map(({ last }) => last.index))
  const most = Math.floor(width / minPitch)
  const weightOf = (index: number): number => (wide.includes(index) ? RELATIVE_WIDTH.wide : 1)
  let chosen: readonly number[] = []
  let spans = weighSpans(chosen, total, weightOf)
  const choose = (index: number, budget: number): boolean => {
    if (index < 1 || index > total || chosen.includes(index)) return true
    const more = [...chosen, index].sort((a, b) => a - b)
    const tried = weighSpans(more, total, weightOf)
    // Choosing an index can also close a fold, which costs nothing.
    if (sumWidths(tried) > Math.max(budget + RELATIVE_WIDTH.outerFold, sumWidths(spans)) + 1e-6) return false
    ;[chosen, spans] = [more, tried]
    return true
  }
  const newest = Math.min(end ?? total, total)
  for (const index of [newest, ...pins]) choose(index, most)
  if (end === null) {
    const ends = logs.map(({ last }) => last.index)
    for (const index of [...ends, ...findConflicts(logs)]) choose(index, most)
    for (const index of findContext(logs, total)) choose(index, usual)
  }
  const budget = total <= Math.min(unfoldedLength, most) ? most : usual
  let index = newest
  while (index >= 1 && choose(index, budget)) index--
  // Scrolled to the very start, the window fills up to the right.
  if (index < 1) for (index = newest + 1; index <= total && choose(index, budget);) index++
  // A fold between two columns has to hide a few entries to be worth reading.
  for (const { first, last, isFold } of spans.slice(1, -1))
    if (isFold && last - first + 1 < MIN_FOLD)
      for (index = first; index <= last; index++) choose(index, Math.min(most, usual + spare))
  // Logs that are too short to fill the width leave room to grow.
  const isWhole = spans.every(({ isFold }) => !isFold)
  const slots = Math.max(sumWidths(spans), usual / (isWhole && unfoldedLength === 0 ? 1 : MAX_STRETCH))
  let x = 0
  return spans.map((span) => {
    const placed = { ...span, x, width: (span.width * width) / slots }
    x += placed.width
    return placed
  })
}

/** Returns the left edge of an index in pixels. A fold divides its width evenly, and later indexes have none. */
export function edgeOf(spans: readonly Span[], index: number): number {
  const span = spans.findLast(({ first }) => first <= index)
  if (span === undefined) return 0
  return span.x + span.width * Math.min(1, (index - span.first) / (span.last - span.first + 1))
}

/** Returns the spans for a sorted list of columns, with widths as multiples of a column's. */
function weighSpans(chosen: readonly number[], total: number, weightOf: (index: number) => number): Span[] {
  const spans: Span[] = []
  const column = (index: number): Span => ({
    first: index,
    last: index,
    isFold: false,
    x: 0,
    width: weightOf(index),
  })
  let next = 1
  for (const index of [...chosen, total + 1]) {
    const isOuter = next === 1 || index > total
    const width = isOuter ? RELATIVE_WIDTH.outerFold : RELATIVE_WIDTH.fold
    if (index - next === 1 && !isOuter) spans.push(column(next))
    else if (index > next) spans.push({ first: next, last: index - 1, isFold: true, x: 0, width })
    if (index <= total) spans.push(column(index))
    next = index + 1
  }
  return spans
}

function sumWidths(spans: readonly Span[]): number {
  return spans.reduce((sum, { width }) => sum + width, 0)
}

/** Returns, for each pair of conflicting logs, the first index at which their terms differ and the one before it. */
function findConflicts(logs: readonly LogShape[]): readonly number[] {
  return logs.flatMap((log, i) =>
    logs.slice(0, i).flatMap((other) => {
      const [first, last] = [
        Math.max(log.firstIndex, other.firstIndex),
        Math.min(log.last.index, other.last.index),
      ]
      const differs = (index: number): boolean => termAtIndex(log, index) !== termAtIndex(other, index)
      // By the Log Matching Property, logs that agree at an index agree before it.
      if (first > last || !differs(last)) return []
      const starts = [...log.runs, ...other.runs].map(({ index }) => Math.max(first, index))
      const conflict = Math.min(...starts.filter((index) => index <= last && differs(index)))
      return [conflict, conflict - 1]
    }),
  )
}

/** Returns the indexes that put a short log in context: those around its end, and where the others resume after a snapshot. */
function findContext(logs: readonly LogShape[], total: number): readonly number[] {
  const ends = logs.map(({ last }) => last.index).filter((end) => end < total)
  const resumes = logs
    .map(({ firstIndex }) => firstIndex)
    .filter((first) => ends.some((end) => end + 1 < first))
  const next = ends.map((end) => end + 1)
  // The first entry that an empty log lacks matters less than the newest ones, which added its member.
  return [
    ...next.filter((index) => index > 1),
    Math.min(...resumes),
    total - 1,
    ...next,
    ...ends.map((end) => end - 1),
  ]
}
