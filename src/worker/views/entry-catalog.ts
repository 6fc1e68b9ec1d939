import { summarizeEntryPayload } from '../../etcd/server/payload.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { EntryView } from '../../model/protocol/view/world.ts'
import { isSameEntry, type EntrySummary } from '../../model/events/entry-summary.ts'
import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'

/**
 * The log entries of a run, as sent to the page. The trace describes each entry once, when a leader creates it, and
 * index and term identify it from then on. That fails if a term had two leaders or a cluster was recreated, so such
 * conflicting entries are sent again whenever one enters a log.
 */
export class LogEntryCatalog {
  /** All entries, in order of the trace event that reported them. */
  readonly all: EntryView[] = []
  /** The distinct entries reported for each `index:term`. */
  private readonly variants = new Map<string, EntryView[]>()
  private conflicts = 0

  /** Records an event's entries. `sim` is the state after the event's step. */
  observe(event: TraceEvent, sim: Simulation): void {
    if (event.kind !== 'appended' && (event.kind !== 'started' || !event.restart)) return
    const entries =
      event.kind === 'appended' && event.entries.length > 0
        ? event.entries
        : this.unreportedEntries(event, sim)
    for (const facts of entries) {
      const variants = this.variants.get(keyOf(facts)) ?? []
      const same = variants.find((one) => isSameEntry(one, facts))
      const entry = { ...same, ...facts, member: event.member, eventId: event.id }
      this.all.push(entry)
      if (same !== undefined) continue
      if (variants.length > 0) this.conflicts++
      this.variants.set(keyOf(facts), [...variants, entry])
    }
  }

  /** Discards the entries reported by events from `id` on. */
  truncateFrom(id: number): void {
    for (
      let last = this.all.at(-1);
      (last?.eventId ?? -1) >= id && last !== undefined;
      last = this.all.at(-1)
    ) {
      this.all.pop()
      const variants = this.variants.get(keyOf(last)) ?? []
      if (variants.at(-1) !== last) continue
      variants.pop()
      if (variants.length > 0) this.conflicts--
    }
  }

  /**
   * Returns the entries that a follower replicated or a start found that differ from those known for their index and
   * term. A start may have written the last ones itself, as `--force-new-cluster` does to remove the other members.
   */
  private unreportedEntries(
    event: TraceEventOf<'appended'> | TraceEventOf<'started'>,
    sim: Simulation,
  ): readonly EntrySummary[] {
    const isStart = event.kind === 'started'
    if (!isStart && this.conflicts === 0) return []
    const node = sim.members.find(({ name }) => name === event.member)?.server?.node
    if (node === undefined) return []
    const last = isStart ? event.last.index : event.last
    const ownFrom = isStart ? last - sim.members.length + 1 : Infinity
    const first = isStart ? (this.conflicts > 0 ? 1 : ownFrom) : event.first
    const found: EntrySummary[] = []
    for (let index = Math.max(first, node.firstIndex); index <= last; index++) {
      const entry = node.entry(index)
      if (entry === undefined) continue
      const variants = this.variants.get(keyOf(entry)) ?? []
      if (variants.length < 2 && (index < ownFrom || entry.type !== 'EntryConfChange')) continue
      const facts = summarizeEntryPayload(entry, (id) => sim.nameOf(id))
      if (variants.length !== 1 || !variants.every((one) => isSameEntry(one, facts))) found.push(facts)
    }
    return found
  }
}

function keyOf({ index, term }: Pick<EntrySummary, 'index' | 'term'>): string {
  return `${index}:${term}`
}
