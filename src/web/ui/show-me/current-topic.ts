import type { TraceEvent } from '../../../model/events/trace.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { ShowMeTopic } from '../../../model/protocol/view/plan.ts'
import type { AppState } from '../../session/store/app-state.ts'
import type { Name } from '../../../model/name.ts'

/** How long an event still counts as happening: about one round trip, during which its effects spread. */
const AFTERGLOW_MICROS: SimMicros = 50_000

/**
 * Returns the Show me topic that is happening at the displayed moment, or null. If several are, one that the
 * view shows wins, and then the rarest. Heartbeats count as one steady state, not as separate events.
 */
export function selectCurrentTopic({ moment, view: { inside } }: AppState): ShowMeTopic | null {
  if (moment === null) return null
  const { events, pos, world } = moment
  const recent = events.slice(events.findLastIndex(({ at }) => at < pos.at - AFTERGLOW_MICROS) + 1)
  const has = (matches: (event: TraceEvent) => boolean): boolean => recent.some(matches)
  const storage = recent.map((event) => storageTopicOf(event, inside)).findLast((topic) => topic !== null)
  if (inside !== null && storage !== undefined) return storage
  if (has((event) => event.kind === 'vote' && event.reason === 'stale-log')) return 'rejected-vote'
  if (has(({ kind }) => kind === 'campaign' || kind === 'vote' || kind === 'election')) return 'election'
  if (has((event) => event.kind === 'committed' && event.leads)) return 'commit'
  if (storage !== undefined || inside !== null) return storage ?? null
  const isWriting = has(({ kind }) => kind === 'client-sent' || kind === 'appended')
  return world.cluster.leaderHasQuorum && world.cluster.running > 1 && !isWriting ? 'heartbeats' : null
}

/** Returns the topic of an event in the storage of `inside`, or with null of any member. */
function storageTopicOf(event: TraceEvent, inside: Name | null): ShowMeTopic | null {
  if (event.kind === 'client-sent' || event.kind === 'client-done')
    return event.what.verb === 'get' && (event.what.revision ?? 0) > 0 ? 'revisions' : null
  if (event.kind !== 'wal-cut' && event.kind !== 'snapshot-saved') return null
  if (inside !== null && event.member !== inside) return null
  return event.kind === 'wal-cut' ? 'rotation' : 'snapshot'
}
