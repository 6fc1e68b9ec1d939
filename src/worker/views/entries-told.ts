import { entryFacts } from '../../etcd/server/payload.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { EntryView } from '../../model/protocol/view/world.ts'
import { isSameEntry, type EntryFacts } from '../../model/events/entry-facts.ts'
import type { TraceEvent, TraceOf } from '../../model/events/trace.ts'

/**
 * What the page is told of the entries of a run. The trace tells each once, when a leader makes it; index and term name it from then on.
 * That fails where a term had two leaders or a cluster was made anew. Of such twins the page is told whenever one comes into a log.
 */
export class EntriesTold {
  /** Ascends by `told`. */
  readonly all: EntryView[] = []
  /** By `index:term`: the different entries that were told so. */
  private readonly variants = new Map<string, EntryView[]>()
  private twins = 0

  /** `sim`: as it stands after the event's step. */
  observe(event: TraceEvent, sim: Simulation): void {
    if (event.kind !== 'appended' && (event.kind !== 'started' || !event.restart)) return
    const entries =
      event.kind === 'appended' && event.entries.length > 0 ? event.entries : this.untold(event, sim)
    for (const facts of entries) {
      const variants = this.variants.get(keyOf(facts)) ?? []
      const same = variants.find((one) => isSameEntry(one, facts))
      const entry = { ...same, ...facts, member: event.member, told: event.id }
      this.all.push(entry)
      if (same !== undefined) continue
      if (variants.length > 0) this.twins++
      this.variants.set(keyOf(facts), [...variants, entry])
    }
  }

  /** Forgets what the events from `id` on have told. */
  cut(id: number): void {
    for (let last = this.all.at(-1); (last?.told ?? -1) >= id && last !== undefined; last = this.all.at(-1)) {
      this.all.pop()
      const variants = this.variants.get(keyOf(last)) ?? []
      if (variants.at(-1) !== last) continue
      variants.pop()
      if (variants.length > 0) this.twins--
    }
  }

  /**
   * Of what a follower has copied, or a start has found, those that are not what their index and term were known for. A start may have written
   * the last ones itself: `--force-new-cluster` removes the other members.
   */
  private untold(event: TraceOf<'appended'> | TraceOf<'started'>, sim: Simulation): readonly EntryFacts[] {
    const isStart = event.kind === 'started'
    if (!isStart && this.twins === 0) return []
    const node = sim.members.find(({ name }) => name === event.member)?.server?.node
    if (node === undefined) return []
    const last = isStart ? event.last.index : event.last
    const ownFrom = isStart ? last - sim.members.length + 1 : Infinity
    const first = isStart ? (this.twins > 0 ? 1 : ownFrom) : event.first
    const found: EntryFacts[] = []
    for (let index = Math.max(first, node.firstIndex); index <= last; index++) {
      const entry = node.entry(index)
      if (entry === undefined) continue
      const variants = this.variants.get(keyOf(entry)) ?? []
      if (variants.length < 2 && (index < ownFrom || entry.type !== 'EntryConfChange')) continue
      const facts = entryFacts(entry, (id) => sim.nameOf(id))
      if (variants.length !== 1 || !variants.every((one) => isSameEntry(one, facts))) found.push(facts)
    }
    return found
  }
}

function keyOf({ index, term }: Pick<EntryFacts, 'index' | 'term'>): string {
  return `${index}:${term}`
}
