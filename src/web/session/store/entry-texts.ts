import type { EntryView } from '../../../model/protocol/view/world.ts'
import { isSameEntry } from '../../../model/events/entry-facts.ts'

type Twins = ReadonlyMap<string, readonly EntryView[]>

/** So many are copied with each report at most. */
const FRESH_MOST = 1024

/** By what `EntryTexts` knows an entry. */
export function entryKey(index: number, term: number): string {
  return `${index}:${term}`
}

/**
 * What the entries of a run's logs are, by `index:term`. Never changes; `with` gives one that knows more, and what it costs does not
 * grow with the log: only the newest are copied.
 */
export class EntryTexts {
  static readonly NONE = new EntryTexts(new Map(), new Map(), new Map(), '', Infinity)

  private constructor(
    private readonly settled: ReadonlyMap<string, EntryView>,
    private readonly fresh: ReadonlyMap<string, EntryView>,
    /** Where different entries have one index and term: each time that one of them came into a log, in order. */
    private readonly twins: Twins,
    /** The key that every write so far is of; '' before the first one, null for several. */
    readonly onlyKey: string | null,
    /** So many events have happened. The worker is ahead of the reader, and tells of more. */
    private readonly traced: number,
  ) {}

  /** As that member has it now; without one, as it was appended last. */
  get(key: string, member?: string): EntryView | undefined {
    const twins = this.twins.get(key)
    if (twins === undefined) return this.fresh.get(key) ?? this.settled.get(key)
    const isOwn = (one: EntryView): boolean => member === undefined || one.member === member
    return twins.findLast((one) => (one.told ?? 0) < this.traced && isOwn(one)) ?? twins[0]
  }

  /** At the moment when so many events have happened. */
  at(traced: number): EntryTexts {
    const { settled, fresh, twins, onlyKey } = this
    return twins.size === 0 ? this : new EntryTexts(settled, fresh, twins, onlyKey, traced)
  }

  /** Different entries have had this index and term. */
  hasTwins(key: string): boolean {
    return this.twins.has(key)
  }

  with(more: readonly EntryView[]): EntryTexts {
    if (more.length === 0) return this
    const onlyKey = more.reduce<string | null>(
      (key, entry) => (entry.kind !== 'put' || key === entry.key ? key : key === '' ? entry.key : null),
      this.onlyKey,
    )
    const named = more.map((entry) => [entryKey(entry.index, entry.term), entry] as const)
    const twins = this.twinsWith(named)
    const { settled, fresh, traced } = this
    if (fresh.size + more.length <= FRESH_MOST)
      return new EntryTexts(settled, new Map([...fresh, ...named]), twins, onlyKey, traced)
    return new EntryTexts(new Map([...settled, ...fresh, ...named]), new Map(), twins, onlyKey, traced)
  }

  private twinsWith(named: readonly (readonly [string, EntryView])[]): Twins {
    const firsts = new Map<string, EntryView>()
    let twins: Map<string, readonly EntryView[]> | null = null
    for (const [key, entry] of named) {
      const first = firsts.get(key) ?? this.get(key) ?? entry
      firsts.set(key, first)
      const known = (twins ?? this.twins).get(key)
      if (known === undefined && isSameEntry(first, entry)) continue
      // After a jump in time everything is told again.
      const others = (known ?? [first]).filter(({ told }) => told === undefined || told !== entry.told)
      twins ??= new Map(this.twins)
      twins.set(
        key,
        [...others, entry].sort((a, b) => (a.told ?? 0) - (b.told ?? 0)),
      )
    }
    return twins ?? this.twins
  }
}
