import { quorumSize } from '../../base/quorum.ts'
import { err, ok } from '../../base/result.ts'
import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'
import type { KeyRequest } from '../../model/input/client-request.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { CLUSTER_TOPICS, PlanObstacle } from '../../model/protocol/view/plan.ts'
import type { PlanResult, Rehearsal } from './rehearsal.ts'

/** How to bring about the event of one Show me button. */
export interface ShowMeScript {
  /** Set if the script crashes the leader. Outages are then repaired first, so that repeating it does no more harm. */
  readonly crashesLeader: boolean
  /** Returns why no repair can make the event possible, or null. */
  obstacle(from: Rehearsal): PlanObstacle | null
  /** Tries the script from a state, which it leaves unchanged. `inside` is the opened member. */
  attempt(from: Rehearsal, inside: Name | null): PlanResult
}

export const CLUSTER_SCRIPTS: Readonly<Record<(typeof CLUSTER_TOPICS)[number], ShowMeScript>> = {
  heartbeats: {
    crashesLeader: false,
    obstacle: ({ members }) => (members.length < 2 ? { why: 'one-voter' } : null),
    attempt: showHeartbeats,
  },
  election: { crashesLeader: true, obstacle: requireTwoVoters, attempt: showElection },
  'rejected-vote': {
    crashesLeader: true,
    obstacle: (from) =>
      from.sim.config.rulesOff.includes('stale-log-vote-check')
        ? { why: 'vote-check-off' }
        : requireTwoVoters(from),
    attempt: showRejectedVote,
  },
  commit: { crashesLeader: false, obstacle: () => null, attempt: showCommit },
}

export const NOT_FOUND: PlanResult = err({ why: 'not-found' })
/** Election timeouts to wait for an election. */
const ELECTION_TIMEOUTS = 6
/** Heartbeat intervals to search for a gap in the traffic. */
const QUIET_SEARCH = 15
/** After an input or an election, the caption is about that for up to this long, and not about heartbeats. */
const NOTABLE_EVENT_MICROS: SimMicros = 1_000_000
/** The share of the election timeout for which a follower misses heartbeats. */
const STARVED_SHARE = 0.6
/** Enough trace events to cover `NOTABLE_EVENT_MICROS`. */
const RECENT_EVENTS = 2000

function requireTwoVoters({ voters, sim }: Rehearsal): PlanObstacle | null {
  return voters.length < 2 && !sim.cluster.joint ? { why: 'one-voter' } : null
}

/** Slows down a round of heartbeats that no write interrupts, and then shows a follower missing a few. */
function showHeartbeats(from: Rehearsal): PlanResult {
  const beat = from.heartbeatMicros
  const { trace } = from.sim
  const notable = trace
    .since(trace.length - RECENT_EVENTS)
    .findLast(({ kind }) => kind === 'input' || kind === 'election')
  const idle = from.clone()
  if (notable !== undefined) idle.wait(Math.max(0, notable.at + NOTABLE_EVENT_MICROS - idle.now))
  const rehearsal = skipToQuiet(idle, 2 * beat + STARVED_SHARE * from.electionMicros)
  rehearsal.wait(beat / 10)
  const received = slowDownHeartbeat(rehearsal, null)
  if (received === null) return NOT_FOUND
  return ok((starve(rehearsal.clone(), received) ?? rehearsal).toPlan(received))
}

/** Plays the next round of heartbeats in slow motion. Returns the arrival of one, at the starved `member` if that is set. */
function slowDownHeartbeat(rehearsal: Rehearsal, member: Name | null): TraceEventOf<'received'> | null {
  const beat = rehearsal.heartbeatMicros
  const leader = rehearsal.sim.leader()?.name
  const start = rehearsal.now
  const sent = rehearsal.waitForEvent(
    (event) => event.kind === 'sent' && event.type === 'MsgHeartbeat' && event.from === leader,
    2 * beat,
  )
  if (sent === null) return null
  const received = rehearsal.waitForEvent(
    (event) =>
      event.kind === 'received' &&
      event.type === 'MsgHeartbeat' &&
      event.from === leader &&
      event.to === (member ?? event.to) &&
      event.sent >= sent.id,
    5 * beat,
  )
  if (received?.kind !== 'received') return null
  const leadIn = member === null ? ({ kind: 'idle' } as const) : ({ kind: 'starve', member } as const)
  rehearsal.endPhase(leadIn, Math.max(start, sent.at - Math.floor(beat / 50)))
  // Long enough for the slower heartbeats, the responses and the timers to refill.
  rehearsal.wait(Math.max(2 * (received.at - sent.at), beat / 4))
  rehearsal.endPhase({ kind: 'slow-motion' })
  return received
}

/** Cuts the link that a heartbeat took, and restores it in time. Returns null unless only a voter's timer changes. */
function starve(rehearsal: Rehearsal, { from, to }: TraceEventOf<'received'>): Rehearsal | null {
  const traced = rehearsal.sim.trace.length
  const isVoter = rehearsal.voters.some(({ name }) => name === to)
  if (!isVoter || !rehearsal.act({ kind: 'cut', from, to })) return null
  rehearsal.wait(STARVED_SHARE * rehearsal.electionMicros)
  rehearsal.act({ kind: 'restore-link', from, to })
  if (slowDownHeartbeat(rehearsal, to) === null) return null
  const after = rehearsal.clone()
  after.wait(after.heartbeatMicros)
  const isIdle = after.sim.trace.since(traced).every(({ kind }) => kind !== 'campaign' && kind !== 'role')
  return isIdle ? rehearsal : null
}

/** Crashes the leader, if there is one, and skips to just before the first election timeout. */
function showElection(from: Rehearsal): PlanResult {
  const rehearsal = from.sim.leader() === null ? from.clone() : skipToQuiet(from, from.heartbeatMicros)
  if (rehearsal.now > from.now) rehearsal.endPhase({ kind: 'idle' })
  const leader = rehearsal.sim.leader()
  if (leader !== null) crashLeader(rehearsal, leader.name)
  const traced = rehearsal.sim.trace.length
  const won = rehearsal.waitForEvent(
    (event) => event.kind === 'election' && event.result === 'won' && !event.pre,
    ELECTION_TIMEOUTS * rehearsal.electionMicros,
  )
  if (won === null) return NOT_FOUND
  const campaign = rehearsal.sim.trace
    .since(traced)
    .find(({ kind, at }) => kind === 'campaign' && at > won.at - rehearsal.electionMicros / 2)
  if (campaign !== undefined) rehearsal.endPhase({ kind: 'idle' }, campaign.at - rehearsal.heartbeatMicros)
  rehearsal.endPhase({ kind: 'event' }, won.at + 1)
  return ok(rehearsal.toPlan(won))
}

/** Prefers a follower whose own timer fires at the right moment, and otherwise makes one campaign. */
function showRejectedVote(from: Rehearsal): PlanResult {
  const leader = from.sim.leader()?.name
  if (leader === undefined) return NOT_FOUND
  const followers = from.voters.filter(({ name, status }) => name !== leader && status === 'running')
  for (const isForced of [false, true])
    for (const { name } of followers) {
      const plan = tryStaleCandidate(from.clone(), leader, name, isForced)
      if (plan.ok) return plan
    }
  return NOT_FOUND
}

/**
 * Cuts `stale` off for two writes, crashes the leader and heals the network. `stale` must then campaign first, but only
 * after the others' leader lease has expired, or they would ignore it without comparing logs.
 */
function tryStaleCandidate(rehearsal: Rehearsal, leader: Name, stale: Name, isForced: boolean): PlanResult {
  const { heartbeatMicros: beat, electionMicros: timeout } = rehearsal
  const others = rehearsal.members.map(({ name }) => name).filter((name) => name !== stale)
  rehearsal.act({ kind: 'partition', groups: [others, [stale]] })
  rehearsal.wait(beat / 5)
  for (let i = 0; i < 2; i++) rehearsal.call(demoWrite(rehearsal), leader, 1.5 * beat)
  rehearsal.wait(beat / 5)
  rehearsal.endPhase({ kind: 'fall-behind', member: stale })
  crashLeader(rehearsal, leader)
  rehearsal.act({ kind: 'heal' })
  const isRejection = (event: TraceEvent): boolean =>
    event.kind === 'vote' && event.reason === 'stale-log' && event.candidate === stale
  const traced = rehearsal.sim.trace.length
  if (isForced) rehearsal.act({ kind: 'long-timers' })
  let vote = isForced
    ? rehearsal.waitForEvent(isRejection, timeout + beat / 2)
    : rehearsal.waitForEvent(
        (event) => event.kind === 'vote' && event.member !== event.candidate,
        2 * timeout,
      )
  if (isForced && vote === null && rehearsal.act({ kind: 'campaign', member: stale }))
    vote = rehearsal.waitForEvent(isRejection, timeout / 2)
  if (vote === null || !isRejection(vote)) return NOT_FOUND
  const campaign = rehearsal.sim.trace
    .since(traced)
    .findLast((event) => event.kind === 'campaign' && event.member === stale)
  rehearsal.endPhase({ kind: 'idle' }, (campaign ?? vote).at - beat)
  rehearsal.endPhase({ kind: 'climax' }, vote.at)
  return ok(rehearsal.toPlan(vote))
}

/** Writes a key through the leader as the user, in a gap of the background traffic. */
function showCommit(from: Rehearsal): PlanResult {
  const rehearsal = skipToQuiet(from, from.heartbeatMicros)
  const leader = rehearsal.sim.leader()
  if (leader === null) return NOT_FOUND
  rehearsal.endPhase({ kind: 'idle' })
  const traced = rehearsal.sim.trace.length
  const request = rehearsal.call(demoWrite(rehearsal), leader.name, rehearsal.electionMicros)
  if (request?.state === 'error') return err({ why: 'write-rejected', text: request.error ?? request.text })
  if (request?.state !== 'ok') return NOT_FOUND
  const events = rehearsal.sim.trace.since(traced)
  const proposed = events.findLast((event) => event.kind === 'proposed' && event.request === request.request)
  if (proposed?.kind !== 'proposed' || proposed.outcome !== 'appended') return NOT_FOUND
  const committed = events.find(
    (event) => event.kind === 'committed' && event.leads && event.to >= proposed.index,
  )
  return committed === undefined ? NOT_FOUND : ok(rehearsal.toPlan(committed))
}

/** Crashes the leader. If the others are too few to elect a new one, restarts it, and it comes back as a follower. */
function crashLeader(rehearsal: Rehearsal, leader: Name): void {
  rehearsal.act({ kind: 'crash', member: leader })
  rehearsal.wait(rehearsal.heartbeatMicros)
  rehearsal.endPhase({ kind: 'crash' })
  const { voters, sim } = rehearsal
  const running = voters.filter(({ status }) => status === 'running')
  if (running.length < quorumSize(voters.length) || sim.cluster.joint)
    rehearsal.act({ kind: 'restart', member: leader })
}

/** Returns a write to a key of its own, so that it overwrites none of the user's. */
function demoWrite({ sim }: Rehearsal): KeyRequest {
  return { verb: 'put', key: 'demo', value: String.fromCodePoint(0x61 + (sim.cluster.requests % 26)) }
}

/** Returns a copy at the next time from which only heartbeats are sent for `span`, or at the same time if there is none soon. */
export function skipToQuiet(from: Rehearsal, span: SimMicros): Rehearsal {
  const isTraffic = (type: string): boolean => !type.startsWith('MsgHeartbeat')
  const rehearsal = from.clone()
  for (let i = 0; i < QUIET_SEARCH; i++) {
    const isBusy =
      [...rehearsal.sim.flights.values()].some(({ type }) => isTraffic(type)) ||
      rehearsal.clone().waitForEvent((event) => event.kind === 'sent' && isTraffic(event.type), span) !== null
    if (!isBusy) return rehearsal
    rehearsal.wait(from.heartbeatMicros)
  }
  return from.clone()
}
