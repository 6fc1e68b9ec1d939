/** Recognizes the pulses that set the speed between cues. */
import type { TraceEvent } from '../events/trace.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import { type ClusterConfig, configuredQuorum, withNormalTimeouts } from '../recording/config.ts'
import type { Pulse } from './activity.ts'

/** The number of heartbeat intervals without responses from a quorum after which a leader no longer counts. */
const MISSED_HEARTBEATS = 3

export function createRhythm(config: ClusterConfig) {
  const { heartbeatMs, electionMs, latencyMs, jitterMs } = config
  const flightMs = latencyMs + jitterMs / 2
  return {
    window: MISSED_HEARTBEATS * heartbeatMs * 1000,
    /** The longest election timeout, now and after the reader has taken over a story. */
    timeout: 2000 * electionMs,
    normalTimeout: 2000 * withNormalTimeouts(config).electionMs,
    /** The flight of a heartbeat, or 0 if it takes so long that it can be seen anyway. */
    flight: flightMs > heartbeatMs / 2 ? 0 : 1000 * flightMs,
    heartbeatAt: -1,
    quorum: configuredQuorum(config, config.initialCluster.length),
    leader: null as Name | null,
    /** When the leader last heard from each peer. */
    heardAt: new Map<Name, SimMicros>(),
    /** The time until which the responses so far amount to a quorum. */
    ledUntil: -1,
    /** The time by which a follower that was cut off has timed out, or 0 once one has. */
    timeoutDueBy: 0,
    isLed: false,
  }
}
type Rhythm = ReturnType<typeof createRhythm>

const NONE: readonly Pulse[] = []

export function recognizePulses(state: Rhythm, event: TraceEvent, leader: Name | null): readonly Pulse[] {
  const { at, seq } = event
  if (leader !== state.leader)
    Object.assign(state, { leader, heardAt: new Map(), ledUntil: at + state.window, timeoutDueBy: 0 })
  trackContact(state, event)
  const isLed = leader !== null && (state.quorum === 1 || (at <= state.ledUntil && at >= state.timeoutDueBy))
  if (isLed !== state.isLed) {
    state.isLed = isLed
    return [{ kind: isLed ? 'led' : 'unled', at, seq }]
  }
  const isHeartbeat = event.kind === 'sent' && event.type === 'MsgHeartbeat' && !event.reads
  if (!isHeartbeat || !isLed || at === state.heartbeatAt || state.flight === 0) return NONE
  state.heartbeatAt = at
  return [{ kind: 'heartbeat', at, seq, micros: state.flight }]
}

function trackContact(state: Rhythm, event: TraceEvent): void {
  const { heardAt, leader } = state
  const countQuorum = (): SimMicros =>
    ([...heardAt.values()].sort((a, b) => b - a)[state.quorum - 2] ?? -Infinity) + state.window
  switch (event.kind) {
    case 'received':
      if (event.to !== leader || (event.type !== 'MsgHeartbeatResp' && event.type !== 'MsgAppResp')) return
      heardAt.set(event.from, event.at)
      state.ledUntil = Math.max(state.ledUntil, countQuorum())
      return
    case 'crashed':
    case 'stopped':
    case 'paused':
      if (event.member === leader) heardAt.clear()
      if (heardAt.delete(event.member) || event.member === leader) state.ledUntil = countQuorum()
      return
    case 'link-cut':
    case 'partitioned':
      if (event.kind === 'partitioned' || event.from === leader) state.timeoutDueBy = event.at + state.timeout
      return
    case 'campaign':
    case 'healed':
    case 'link-restored':
      state.timeoutDueBy = 0
      return
    case 'configured':
      state.quorum = event.quorum
      return
    case 'input':
      if (event.input.kind === 'take-over') state.timeout = state.normalTimeout
      return
    default:
  }
}
