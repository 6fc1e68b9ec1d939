import type { EntryLookup, EntryView } from '../../../model/frames/world.ts'
import { isSameEntry } from '../../../model/events/entry-summary.ts'

type Conflicts = ReadonlyMap<string, readonly EntryView[]>

/** Maximum number of recent entries that an update copies. */
const MAX_RECENT_ENTRIES = 1024

/** Returns the key under which `LogEntryStore` holds an entry. */
export function entryIndexTermKey(index: number, term: number): string {
  return `${index}:${term}`
}

/**
 * Immutable map of a run's log entries by `index:term`. `with` returns an extended copy, and usually copies only the
 * recent entries, so its cost does not grow with the log.
 */
export class LogEntryStore {
  static readonly EMPTY = new LogEntryStore(new Map(), new Map(), new Map(), Infinity)
  private readonly older: ReadonlyMap<string, EntryView>
  private readonly recent: ReadonlyMap<string, EntryView>
  /** For keys shared by different entries: every append of one of them, in order. */
  private readonly conflicts: Conflicts
  /** Number of trace events at the displayed moment. The worker runs ahead, so entries reported later are ignored. */
  private readonly eventCount: number

  private constructor(
    older: ReadonlyMap<string, EntryView>,
    recent: ReadonlyMap<string, EntryView>,
    conflicts: Conflicts,
    eventCount: number,
  ) {
    this.older = older
    this.recent = recent
    this.conflicts = conflicts
    this.eventCount = eventCount
  }

  /** Looks up an entry for the renderer, which takes a new function to mean new entries. */
  readonly lookUp: EntryLookup = (index, term, member) => this.get(entryIndexTermKey(index, term), member)

  /** Returns the entry as `member` currently has it or, without a member, as it was last appended. */
  get(key: string, member?: string): EntryView | undefined {
    const conflicts = this.conflicts.get(key)
    if (conflicts === undefined) return this.recent.get(key) ?? this.older.get(key)
    const isOwn = (one: EntryView): boolean => member === undefined || one.member === member
    return conflicts.findLast((one) => (one.eventId ?? 0) < this.eventCount && isOwn(one)) ?? conflicts[0]
  }

  /** Returns a view of the store at the moment when `eventCount` trace events had occurred. */
  at(eventCount: number): LogEntryStore {
    const { older, recent, conflicts } = this
    return conflicts.size === 0 ? this : new LogEntryStore(older, recent, conflicts, eventCount)
  }

  /** Returns whether different entries have had this index and term. */
  hasConflicts(key: string): boolean {
    return this.conflicts.has(key)
  }

  /** Returns the store with `more` added. Older entries that `isNeeded` rejects may be dropped. */
  with(more: readonly EntryView[], isNeeded: (entry: EntryView) => boolean = () => true): LogEntryStore {
    if (more.length === 0) return this
    const named = more.map((entry) => [entryIndexTermKey(entry.index, entry.term), entry] as const)
    const conflicts = this.conflictsWith(named)
    const { older, recent, eventCount } = this
    if (recent.size + more.length <= MAX_RECENT_ENTRIES)
      return new LogEntryStore(older, new Map([...recent, ...named]), conflicts, eventCount)
    return new LogEntryStore(
      new Map([...[...older].filter(([, entry]) => isNeeded(entry)), ...recent, ...named]),
      new Map(),
      conflicts,
      eventCount,
    )
  }

  private conflictsWith(named: readonly (readonly [string, EntryView])[]): Conflicts {
    const firsts = new Map<string, EntryView>()
    let conflicts: Map<string, readonly EntryView[]> | null = null
    for (const [key, entry] of named) {
      const first = firsts.get(key) ?? this.get(key) ?? entry
      firsts.set(key, first)
      const known = (conflicts ?? this.conflicts).get(key)
      if (known === undefined && isSameEntry(first, entry)) continue
      // After a seek the worker reports entries again, so drop the duplicate.
      const others = (known ?? [first]).filter(
        ({ eventId }) => eventId === undefined || eventId !== entry.eventId,
      )
      conflicts ??= new Map(this.conflicts)
      conflicts.set(
        key,
        [...others, entry].sort((a, b) => (a.eventId ?? 0) - (b.eventId ?? 0)),
      )
    }
    return conflicts ?? this.conflicts
  }
}
