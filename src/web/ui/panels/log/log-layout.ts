import { termAtIndex } from '../../../../model/explain/term-at-index.ts'
import type { EntryView, MemberView, World } from '../../../../model/protocol/view/world.ts'
import type { EntryKind } from '../../../../model/events/trace.ts'
import { entryIndexTermKey } from '../../../session/store/entry-store.ts'

/** Looks up log entries by `entryIndexTermKey`. */
export interface LogTableEntryLookup {
  get(key: string, member?: string): EntryView | undefined
  /** The key that all writes use, if they all use the same one. */
  readonly onlyKey?: string | null
}

/**
 * Row layout of the log table. If `collapsed` > 0, row 0 is the collapsed prefix. After it comes one row per index,
 * ascending.
 */
export interface LogTableLayout {
  /** Last index of the collapsed prefix, which starts at index 1. 0 if nothing is collapsed. */
  readonly collapsed: number
  /** Last index that can be collapsed, whether or not the user has expanded the prefix. */
  readonly collapsible: number
  /** Lowest index that any member still has. All members have compacted the entries below it. */
  readonly firstIndex: number
  readonly lastIndex: number
  readonly rows: number
}

/** Kinds of bootstrap entries. They collapse once the first client entry follows them. */
const BOOTSTRAP_KINDS: ReadonlySet<EntryKind> = new Set<EntryKind>([
  'conf-change',
  'no-op',
  'attributes',
  'version',
])

/**
 * Computes the rows of the log table. Only entries that are committed and identical on all members with a log are
 * collapsed. Entries from `truncatedFrom` on, which are being truncated, stay visible.
 */
export function computeLogTableLayout(
  world: World,
  entries: LogTableEntryLookup,
  isExpanded: boolean,
  truncatedFrom = Infinity,
): LogTableLayout {
  const lastIndex = Math.max(0, ...world.members.map((member) => member.last.index))
  // Ignore members with an empty log, which would otherwise keep compacted entries visible.
  const withLog = world.members.filter((member) => member.last.index > 0)
  const firstIndex = Math.max(1, withLog.length === 0 ? 1 : Math.min(...withLog.map((one) => one.firstIndex)))
  const settled = Math.min(lastAgreedIndex(withLog), truncatedFrom - 1)
  const collapsible = Math.max(
    Math.min(lastBootstrapIndex(world, entries, lastIndex), settled),
    firstIndex - 1,
  )
  const collapsed = isExpanded ? firstIndex - 1 : collapsible
  return {
    collapsed,
    collapsible,
    firstIndex,
    lastIndex,
    rows: lastIndex - collapsed + (collapsed > 0 ? 1 : 0),
  }
}

export function logIndexToRow(layout: LogTableLayout, index: number): number {
  return layout.collapsed === 0 ? index - 1 : Math.max(0, index - layout.collapsed)
}

/** Returns the log index shown in a row, or 0 for the collapsed prefix. */
export function rowToLogIndex(layout: LogTableLayout, row: number): number {
  return layout.collapsed === 0 ? row + 1 : row === 0 ? 0 : layout.collapsed + row
}

/**
 * Returns the last index of the bootstrap entries to collapse. While the log has nothing else, only the initial conf
 * changes collapse.
 */
function lastBootstrapIndex(world: World, entries: LogTableEntryLookup, lastIndex: number): number {
  const longest = world.members.find((member) => member.last.index === lastIndex)
  if (longest === undefined) return 0
  let members = 0
  let end = 0
  for (let index = 1; index <= Math.min(lastIndex, 64); index++) {
    const entry = memberEntryAt(longest, index, entries)
    if (entry === undefined || !BOOTSTRAP_KINDS.has(entry.kind)) break
    end = index
    if (entry.kind === 'conf-change' && members === index - 1) members = index
  }
  return lastIndex > end ? end : members === end ? 0 : members
}

/** Returns the highest index up to which all members have committed the same entries. */
function lastAgreedIndex(withLog: readonly MemberView[]): number {
  const members = withLog.filter(({ isVoter, isLearner }) => isVoter || isLearner)
  const committed = Math.min(...members.map(({ commit }) => commit))
  // Logs can only diverge at an index where one of them starts a new term.
  const starts = members.flatMap(({ runs }) => runs.map(({ index }) => index))
  const divergent = starts.filter((index) => {
    const terms = members
      .filter(({ firstIndex }) => firstIndex <= index)
      .map((one) => termAtIndex(one, index))
    return new Set(terms).size > 1
  })
  return Math.min(committed, ...divergent.map((index) => index - 1))
}

export function memberEntryAt(
  member: MemberView,
  index: number,
  entries: LogTableEntryLookup,
): EntryView | undefined {
  for (const run of [...member.runs].reverse()) {
    if (run.index <= index) return entries.get(entryIndexTermKey(index, run.term), member.name)
  }
  return undefined
}

export type LogCellState = 'buffered' | 'durable' | 'committed' | 'applied'

export function logCellState(
  member: Pick<MemberView, 'applied' | 'commit' | 'durable'>,
  index: number,
): LogCellState {
  if (index <= member.applied) return 'applied'
  if (index <= member.commit) return 'committed'
  return index <= member.durable ? 'durable' : 'buffered'
}

/** Returns the range of rows to render in a viewport of `height` pixels, with a few extra above and below. */
export function visibleLogRowRange(
  layout: LogTableLayout,
  scrollTop: number,
  height: number,
  rowHeight: number,
): { readonly from: number; readonly to: number } {
  const from = Math.max(0, Math.floor(scrollTop / rowHeight) - 4)
  const to = Math.min(layout.rows, Math.ceil((scrollTop + height) / rowHeight) + 4)
  return { from: Math.min(from, to), to }
}

/**
 * Returns the SVG path of the commit line, with x in columns and y in pixels. It steps between columns to show each
 * member's commit index.
 */
export function commitLinePath(
  commits: readonly number[],
  layout: LogTableLayout,
  rowHeight: number,
): string {
  return commits
    .map((commit, column) => {
      const y =
        (commit === 0 && layout.collapsed === 0
          ? 0
          : logIndexToRow(layout, Math.max(commit, layout.collapsed)) + 1) * rowHeight
      return `${column === 0 ? 'M' : 'L'}${column} ${y}L${column + 1} ${y}`
    })
    .join('')
}
