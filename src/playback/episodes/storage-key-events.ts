import { isStorageEvent } from '../../model/events/storage-topics.ts'
import type { TraceEvent, TraceEventKind, TraceEventOf } from '../../model/events/trace.ts'
import type { Name } from '../../model/name.ts'
import { holdMsOf } from '../motions.ts'
import type { StorageTiming } from '../../model/frames/episode.ts'
import { isObjectKey } from '../../model/stored-objects.ts'
import { isObjectEvent } from '../../model/application.ts'
import type { CloseUp } from '../../model/view.ts'

/** The kinds of storage event that can be key events. */
const KINDS = [
  'written',
  'synced',
  'applied',
  'db-committed',
  'wal-cut',
  'snapshot-saved',
  'purged',
  'snapshot-sent',
  'snapshot-restored',
  'memory-lost',
  'stopped',
  'replayed',
  'read-served',
  'rows-compacted',
  'defragmented',
  'leaf-split',
  'watch-notified',
] as const satisfies readonly TraceEventKind[]
const TIMED_KINDS: ReadonlySet<TraceEventKind> = new Set(KINDS)

/** Watches and leases can fire with every background write, so only this many are shown after a user action. */
const MAX_NOTIFICATIONS = 3
/** A cluster that keeps electing would stutter, so only this many of a member's votes are shown. */
const MAX_VOTES = 1
/** The number of the user's latest writes that are followed into the db. */
const MAX_FOLLOWED = 3

/** Consumes a run's trace events in order to find the key events of each member's inside view. Clones are independent. */
export class StorageKeyEventTracker {
  /** The number of events per member and kind since the last user action. */
  private counts = new Map<string, number>()
  /** The log entries of the user's latest writes. */
  private writes: readonly { readonly index: number; readonly request: number }[] = []
  /** For each member and kind of sync, the index of a user's write that waits for it. */
  private unsynced = new Map<string, number>()
  /** Set once an object has been written. An application's picture has no watches, because it watches everything. */
  private hasObjects = false

  /** Returns how to show an event, or null if it is not a key event. `userRequests` are the user's open requests. */
  observe(event: TraceEvent, userRequests: ReadonlySet<number>): StorageTiming | null {
    const timing = this.timeStorageEvent(event, userRequests)
    if (event.kind === 'applied') this.hasObjects ||= isObjectKey(event.change?.key ?? '')
    if (timing !== null || !isObjectEvent(event)) return timing
    const member = event.kind === 'applied' ? event.member : null
    return { holdMs: holdMsOf('revisions', 'object-written'), member, onlyIn: ['revisions'] }
  }

  private timeStorageEvent(event: TraceEvent, userRequests: ReadonlySet<number>): StorageTiming | null {
    if (event.kind === 'input') this.resetRepeats()
    if (event.kind === 'appended' && event.own) this.follow(event, userRequests)
    if (event.kind === 'vote' && event.granted && !event.pre) this.unsynced.set(`${event.member} vote`, 0)
    if (!isTimed(event)) return null
    const { member, kind } = event
    const timing = { holdMs: holdMsOf('inside', kind), member }
    switch (event.kind) {
      case 'written':
        if (this.endWaiting('vote', member, 0) && event.last === 0 && isStorageEvent(event))
          return this.repeat('vote', { ...timing, onlyIn: ['wal'] }, MAX_VOTES)
        if (event.overwritten > 0) return { ...timing, holdMs: holdMsOf('inside', 'overwritten') }
        return this.startWaiting('synced', timing, event.first, event.last)
      case 'applied':
        if (!isStorageEvent(event)) return null
        if (event.entry === 'lease-revoke') return this.repeat(kind, timing, MAX_NOTIFICATIONS)
        return this.startWaiting('db-committed', timing, event.index, event.index)
      case 'synced':
        return this.endWaiting(event.kind, member, event.durable) && isStorageEvent(event) ? timing : null
      case 'db-committed':
        return this.timeCommit(timing, event.index)
      case 'rows-compacted':
        if (event.removed > 0) this.unsynced.set(`${member} pages-freed`, 0)
        return this.repeat(kind, timing)
      case 'leaf-split':
        return this.repeat(kind, { ...timing, onlyIn: ['db'] })
      case 'read-served':
        return userRequests.has(event.request)
          ? { ...timing, request: event.request, onlyIn: ['revisions', 'db', 'inside'] }
          : null
      case 'watch-notified':
        if (this.hasObjects) return null
        return this.repeat(
          event.events > 0 ? kind : 'watch-canceled',
          { ...timing, onlyIn: ['revisions'] },
          MAX_NOTIFICATIONS,
        )
      case 'defragmented':
        return event.stage === 'done' ? timing : null
      case 'purged':
        return event.path.endsWith('.wal') ? timing : null
      case 'memory-lost':
      case 'stopped':
        this.endWaiting('synced', member, Infinity)
        this.endWaiting('db-committed', member, Infinity)
        return timing
      case 'snapshot-saved':
        // A snapshot commits the backend without an event.
        this.endWaiting('db-committed', member, event.index)
        return this.repeat(kind, timing)
      default:
        return this.repeat(kind, timing)
    }
  }

  resetRepeats(): void {
    this.counts.clear()
  }

  clone(): StorageKeyEventTracker {
    const copy = new StorageKeyEventTracker()
    copy.counts = new Map(this.counts)
    copy.writes = this.writes
    copy.hasObjects = this.hasObjects
    copy.unsynced = new Map(this.unsynced)
    return copy
  }

  private follow({ first, entries }: TraceEventOf<'appended'>, userRequests: ReadonlySet<number>): void {
    const added = entries.flatMap(({ index, kind, asked }) =>
      asked !== undefined && userRequests.has(asked.request) && ['put', 'delete', 'txn'].includes(kind)
        ? [{ index, request: asked.request }]
        : [],
    )
    this.writes = [...this.writes.filter(({ index }) => index < first), ...added].slice(-MAX_FOLLOWED)
  }

  /** If entries `first` to `last` include a user's write, returns its timing and marks the next `sync` as a key event. */
  private startWaiting(sync: Sync, timing: StorageTiming, first: number, last: number): StorageTiming | null {
    const write = this.writes.findLast(({ index }) => index >= first && index <= last)
    if (write === undefined) return null
    this.unsynced.set(`${timing.member} ${sync}`, write.index)
    return { ...timing, request: write.request }
  }

  /** A backend commit is a key event if it stores a user's write, or frees the pages of a compaction. */
  private timeCommit(timing: StorageTiming, index: number): StorageTiming | null {
    const freesPages = this.endWaiting('pages-freed', timing.member, index)
    if (this.endWaiting('db-committed', timing.member, index)) return timing
    return freesPages ? this.repeat('pages-freed', { ...timing, onlyIn: ['db'] }) : null
  }

  /** Returns whether a sync up to `index` is the one that a user's write was waiting for. */
  private endWaiting(sync: Sync, member: Name | null, index: number): boolean {
    if (this.unsynced.size === 0) return false
    const key = `${member} ${sync}`
    return (this.unsynced.get(key) ?? Infinity) <= index && this.unsynced.delete(key)
  }

  /** Halves the hold of an event that has already occurred on its member since the last user action. */
  private repeat(group: string, timing: StorageTiming, max = Infinity): StorageTiming | null {
    const key = `${timing.member} ${group}`
    const count = (this.counts.get(key) ?? 0) + 1
    this.counts.set(key, count)
    if (count > max) return null
    return count === 1 ? timing : { ...timing, holdMs: timing.holdMs / 2 }
  }
}

/** Converts an event's hold in the overview to its hold in any close-up, or returns null if the close-up does not show it. */
export function adaptHoldToCloseUp(event: TraceEvent, holdMs: number, closeUp: CloseUp): number | null {
  if (closeUp === 'revisions' && isObjectEvent(event))
    return holdMsOf(closeUp, event.kind === 'applied' ? 'object-written' : 'object-response')
  const fullMs = holdMsOf(closeUp, event.kind)
  // A repeat is shortened by the same factor.
  return fullMs === 0 ? null : (fullMs * holdMs) / holdMsOf('inside', event.kind)
}

type Sync = 'synced' | 'db-committed' | 'pages-freed' | 'vote'

function isTimed(event: TraceEvent): event is TraceEventOf<(typeof KINDS)[number]> {
  return TIMED_KINDS.has(event.kind)
}
