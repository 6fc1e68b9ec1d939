import type { TraceEvent } from '../../../model/events/trace.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { ShowMeTopic } from '../../../model/protocol/view/plan.ts'
import type { AppState } from '../../session/store/app-state.ts'

/** How long an event still counts as happening: about one round trip, during which its effects spread. */
const AFTERGLOW_MICROS: SimMicros = 50_000

/**
 * Returns the Show me topic that is happening at the displayed moment, or null. If several are, the rarest wins.
 * Heartbeats count as one steady state, not as separate events.
 */
export function selectCurrentTopic({ moment }: Pick<AppState, 'moment'>): ShowMeTopic | null {
  if (moment === null) return null
  const { events, pos, world } = moment
  const recent = events.slice(events.findLastIndex(({ at }) => at < pos.at - AFTERGLOW_MICROS) + 1)
  const has = (matches: (event: TraceEvent) => boolean): boolean => recent.some(matches)
  if (has((event) => event.kind === 'vote' && event.reason === 'stale-log')) return 'rejected-vote'
  if (has(({ kind }) => kind === 'campaign' || kind === 'vote' || kind === 'election')) return 'election'
  if (has((event) => event.kind === 'committed' && event.leads)) return 'commit'
  const isWriting = has(({ kind }) => kind === 'client-sent' || kind === 'appended')
  return world.cluster.leaderHasQuorum && world.cluster.running > 1 && !isWriting ? 'heartbeats' : null
}
