import { summarizeEntryPayload } from '../../etcd/server/payload.ts'
import { storedEntries } from '../../sim/cluster/checkers/checker.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { EntryView } from '../../model/frames/world.ts'
import { isSameEntry, type EntrySummary } from '../../model/events/entry-summary.ts'
import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'
import type { Entry } from '../../etcd/pb/raftpb.ts'
import { abridge } from '../../model/events/abridge.ts'

/** The number of newest entries that are kept even if no log holds them, and the growth after which others are evicted. */
const RECENT_ENTRIES = 2000

/**
 * The log entries of a run, as sent to the page. The trace describes each entry once, when a leader creates it, and
 * index and term identify it from then on. That fails if a term had two leaders or a cluster was recreated, so such
 * conflicting entries are sent again whenever one enters a log. Entries that have left every log are evicted.
 */
export class LogEntryCatalog {
  /** The entries not yet evicted, in order of the trace event that reported them. */
  private all: EntryView[] = []
  private evicted = 0
  private evictAt = 2 * RECENT_ENTRIES
  /** The distinct entries reported for each `index:term`. */
  private readonly variants = new Map<string, EntryView[]>()
  private conflicts = 0

  /** The number of entries reported so far, including evicted ones. */
  get count(): number {
    return this.evicted + this.all.length
  }

  /** Returns the entries reported after the first `count`. */
  since(count: number): readonly EntryView[] {
    return this.all.slice(Math.max(0, count - this.evicted))
  }

  /** Returns the entries that the page needs to show `sim`. Evicted ones that its logs still hold are decoded again. */
  listFor(sim: Simulation): readonly EntryView[] {
    if (this.evicted === 0) return [...this.all]
    const restored = new Map<string, EntryView>()
    for (const member of sim.members)
      for (const entry of storedEntries(member, 1)) {
        const key = keyOf(entry)
        if (this.has(entry) || restored.has(key)) continue
        restored.set(key, { ...summarize(entry, sim), member: member.name })
      }
    return [...restored.values(), ...this.all]
  }

  /** Returns the evicted entries among those that a replayed event appends. */
  evictedFrom(event: TraceEvent): readonly EntryView[] {
    if (this.evicted === 0 || event.kind !== 'appended') return []
    const { entries, member, id } = event
    return entries.filter((one) => !this.has(one)).map((one) => ({ ...abridge(one), member, eventId: id }))
  }

  /** Records an event's entries. `sim` is the state after the event's step. */
  observe(event: TraceEvent, sim: Simulation): void {
    if (event.kind !== 'appended' && (event.kind !== 'started' || !event.restart)) return
    const entries =
      event.kind === 'appended' && event.entries.length > 0
        ? event.entries
        : this.unreportedEntries(event, sim)
    for (const facts of abridge(entries)) {
      const variants = this.variants.get(keyOf(facts)) ?? []
      const same = variants.find((one) => isSameEntry(one, facts))
      const entry = { ...same, ...facts, member: event.member, eventId: event.id }
      this.all.push(entry)
      if (same !== undefined) continue
      if (variants.length > 0) this.conflicts++
      this.variants.set(keyOf(facts), [...variants, entry])
    }
    if (this.all.length >= this.evictAt) this.evict(sim)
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

  private has(entry: Pick<EntrySummary, 'index' | 'term'>): boolean {
    return (this.variants.get(keyOf(entry))?.length ?? 0) > 0
  }

  private evict({ members }: Simulation): void {
    const logs = members.map((member) => storedEntries(member, 1))
    const isHeld = ({ index }: EntryView): boolean =>
      logs.some((log) => (log[0]?.index ?? Infinity) <= index && index <= (log.at(-1)?.index ?? 0))
    const recentFrom = this.all.length - RECENT_ENTRIES
    const kept = this.all.filter((entry, i) => {
      const key = keyOf(entry)
      if (i >= recentFrom || isHeld(entry) || (this.variants.get(key)?.length ?? 0) > 1) return true
      this.variants.delete(key)
      return false
    })
    this.evicted += this.all.length - kept.length
    this.all = kept
    this.evictAt = kept.length + Math.max(RECENT_ENTRIES, kept.length / 4)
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
    const node = sim.findMember(event.member)?.server?.node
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
      const facts = summarize(entry, sim)
      if (variants.length !== 1 || !variants.every((one) => isSameEntry(one, facts))) found.push(facts)
    }
    return found
  }
}

function summarize(entry: Entry, sim: Simulation): EntrySummary {
  return abridge(summarizeEntryPayload(entry, (id) => sim.nameOf(id)))
}

function keyOf({ index, term }: Pick<EntrySummary, 'index' | 'term'>): string {
  return `${index}:${term}`
}
