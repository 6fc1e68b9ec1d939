/** Recognizes the milestones of each member's storage. */
import { isObjectEvent } from '../application.ts'
import { isClientWrite } from '../events/entry-summary.ts'
import { isStorageEvent } from '../events/storage-topics.ts'
import type { TraceEvent, TraceEventOf } from '../events/trace.ts'
import type { Name } from '../name.ts'
import type { Pos, SimMicros } from '../position.ts'
import { isObjectKey } from '../stored-objects.ts'
import { ROUND_MICROS } from './activity.ts'
import type { Finding } from './finding.ts'
import type { FollowedEntry } from './requests.ts'

/** The milestones that a member reaches with its next write or sync, once that covers `index`. */
type Awaited = 'vote-written' | 'synced' | 'db-committed' | 'pages-freed'

export function createStorage() {
  return {
    /** By member and name. */
    awaited: new Map<`${Name} ${Awaited}`, Pick<FollowedEntry, 'index' | 'of'>>(),
    /** The latest rotation and snapshot of any member, by the event's kind. */
    rounds: new Map<string, { readonly activity: number; readonly at: SimMicros }>(),
    /** Whether the leader's latest entries are a client's writes, and not housekeeping. */
    isWriting: false,
    /** Set once an object has been written. An application's picture has no watches, because it watches everything. */
    hasObjects: false,
  }
}
type Storage = ReturnType<typeof createStorage>

const NONE: readonly Finding[] = []

/** @param fault The position of the latest fault or repair. */
export function recognizeStorage(
  state: Storage,
  event: TraceEvent,
  followed: readonly FollowedEntry[],
  fault: Pos | null,
): readonly Finding[] {
  if (event.kind === 'vote' && event.granted && !event.pre)
    state.awaited.set(`${event.member} vote-written`, { index: 0, of: { cause: fault } })
  const found = recognizeChange(state, event, followed)
  if (event.kind === 'applied') state.hasObjects ||= isObjectKey(event.change?.key ?? '')
  if (!isObjectEvent(event)) return found === null ? NONE : [found]
  return [
    ...(found === null ? [] : [found]),
    { name: event.kind === 'applied' ? 'object-written' : 'object-response' },
  ]
}

function recognizeChange(
  state: Storage,
  event: TraceEvent,
  followed: readonly FollowedEntry[],
): Finding | null {
  if (!('member' in event)) return null
  const { member } = event
  const expect = (name: Awaited, entry: Pick<FollowedEntry, 'index' | 'of'> = { index: 0, of: {} }): void =>
    void state.awaited.set(`${member} ${name}`, entry)
  const reach = (name: Awaited, index: number): Finding | null => {
    const awaited = state.awaited.size === 0 ? undefined : state.awaited.get(`${member} ${name}`)
    if (awaited === undefined || awaited.index > index) return null
    state.awaited.delete(`${member} ${name}`)
    return { name, ...awaited.of }
  }
  /** Returns a stage of a followed write, if that is among the entries `first` to `last`. */
  const follow = (
    name: 'written' | 'applied',
    next: Awaited,
    first: number,
    last: number,
  ): Finding | null => {
    const entry = followed.findLast(
      ({ index, term, isWrite, isContested }) =>
        isWrite &&
        isContested !== true &&
        index >= first &&
        index <= last &&
        (event.kind !== 'applied' || term === event.term),
    )
    if (entry !== undefined) expect(next, entry)
    return entry ? { name, ...entry.of } : null
  }
  switch (event.kind) {
    case 'appended':
      if (event.own) state.isWriting = event.entries.some(isClientWrite)
      return null
    case 'campaign':
      state.isWriting = false
      return null
    case 'written': {
      const vote = reach('vote-written', 0)
      if (event.last === 0) return isStorageEvent(event) ? vote : null
      return event.overwritten > 0
        ? { name: 'overwritten' }
        : follow('written', 'synced', event.first, event.last)
    }
    case 'synced': {
      const found = reach('synced', event.durable)
      return isStorageEvent(event) ? found : null
    }
    case 'applied':
      if (!isStorageEvent(event)) return null
      return event.entry === 'lease-revoke'
        ? { name: 'applied' }
        : follow('applied', 'db-committed', event.index, event.index)
    case 'db-committed': {
      const freed = reach('pages-freed', 0)
      return reach('db-committed', event.index) ?? freed
    }
    case 'rows-compacted':
      if (event.removed > 0) expect('pages-freed')
      return { name: event.kind }
    case 'snapshot-saved':
      // A snapshot commits the backend without an event.
      reach('db-committed', event.index)
      return joinRound(state, event)
    case 'wal-cut':
      return joinRound(state, event)
    case 'memory-lost':
    case 'stopped':
      reach('synced', Infinity)
      reach('db-committed', Infinity)
      return event.kind === 'stopped' ? null : { name: event.kind }
    case 'purged':
      return event.path.endsWith('.wal') ? { name: event.kind } : null
    case 'watch-notified':
      return state.hasObjects ? null : { name: event.kind }
    case 'leaf-split':
      return { name: event.kind }
    default:
      return null
  }
}

/** The members rotate and take snapshots together. In the cluster, only the first is news, and only if writes have caused it. */
function joinRound(state: Storage, { kind, id, at }: TraceEventOf<'wal-cut' | 'snapshot-saved'>): Finding {
  const last = state.rounds.get(kind)
  const activity = last !== undefined && at - last.at <= ROUND_MICROS ? last.activity : id
  state.rounds.set(kind, { activity, at })
  return { name: activity === id && state.isWriting ? kind : `${kind}-again`, activity }
}
