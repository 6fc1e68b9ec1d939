import type { World } from '../../../../model/protocol/view/world.ts'
import type { EntrySummary, TraceEvent } from '../../../../model/events/trace.ts'
import { entryIndexTermKey } from '../../../../web/session/store/entry-store.ts'
import { termAtIndex } from '../../../../model/explain/term-at-index.ts'
import { computeLogTableLayout, type LogTableEntryLookup } from '../../../../web/ui/panels/log/log-layout.ts'
import { findTruncatedEntries } from '../../../../web/ui/kit/truncated-entries.ts'

/** One row of the presentation log table, for one log index. */
export interface PresentationLogRow {
  readonly index: number
  /** Entries at this index that were truncated since the previous caption, by member name. */
  readonly truncated: ReadonlyMap<string, EntrySummary>
}

/** Returns the newest log rows that fit in `maxLines` lines. A row with a truncated entry takes two. */
export function buildPresentationLogRows(
  world: World,
  entries: LogTableEntryLookup,
  events: readonly TraceEvent[],
  since: number,
  maxLines: number,
): readonly PresentationLogRow[] {
  const { collapsed, lastIndex } = computeLogTableLayout(
    world,
    entries,
    false,
    firstTruncatedIndex(events, since),
  )
  const rows: PresentationLogRow[] = []
  let lines = 0
  for (let index = lastIndex; index > collapsed; index--) {
    const truncated = findTruncatedEntries(events, since, index)
    if (truncated.size === 0 && isHousekeeping(world, entries, index)) continue
    lines += truncated.size > 0 ? 2 : 1
    if (lines > maxLines) break
    rows.unshift({ index, truncated })
  }
  return rows
}

/**
 * Returns whether an index holds only internal entries that lectures skip: bootstrap, member attributes, the cluster
 * version, or a no-op that all members agree on.
 */
function isHousekeeping(world: World, entries: LogTableEntryLookup, index: number): boolean {
  const members = world.members.filter(({ firstIndex }) => firstIndex <= index)
  const terms = members.map((member) => termAtIndex(member, index))
  const kinds = terms.map((term, i) => entries.get(entryIndexTermKey(index, term), members[i]?.name)?.kind)
  return (
    terms.every(
      (term, i) =>
        term === 0 ||
        (term === 1 && kinds[i] === 'conf-change') ||
        kinds[i] === 'attributes' ||
        kinds[i] === 'version',
    ) ||
    (kinds[0] === 'no-op' && terms.every((term) => term === terms[0]))
  )
}

function firstTruncatedIndex(events: readonly TraceEvent[], since: number): number {
  return Math.min(
    ...events.flatMap((event) => (event.kind === 'truncated' && event.at >= since ? [event.from] : [])),
  )
}
