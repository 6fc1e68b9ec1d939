/** Brings about heartbeats, elections and commits in a rehearsal, and returns their events. Scripts add the captions. */
import { quorumSize } from '../../base/quorum.ts'
import { err, ok, type Result } from '../../base/result.ts'
import type { TraceEventOf } from '../../model/events/trace.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { PlanObstacle } from '../../model/steps/plan.ts'
import { type Rehearsal, awaitEvent, listEvents } from './rehearsal.ts'
import { obstacleOf } from './writes.ts'

/** The most real time to spend on the requests that are in flight when a script begins. */
const DRAIN_MS = 300
/** Election timeouts to wait for a new leader. */
const ELECTION_TIMEOUTS = 6
/** The time between the end of a step and the next input, so that the step's last picture does not show its effect. */
export const STEP_GAP_MICROS: SimMicros = 200

/** A leader, and the voters that answer its heartbeats. Together they are a majority. */
export interface Team {
  readonly leader: Name
  readonly followers: readonly Name[]
}

export function requireTwoVoters({ voters, sim }: Rehearsal): PlanObstacle | null {
  return voters.length < 2 && !sim.isJoint ? { why: 'one-voter' } : null
}

/** Fast-forwards until only heartbeats are in flight. Returns null unless a leader then reaches a majority. */
export function findTeam(rehearsal: Rehearsal): Team | null {
  const { sim, heartbeatMicros, electionMicros } = rehearsal
  const isIdle = (): boolean =>
    [...sim.flights.values()].every(({ type }) => type.startsWith('MsgHeartbeat')) &&
    sim.clients.every(({ requests }) =>
      requests.every(({ state, what }) => state !== 'waiting' || what.verb !== 'put'),
    )
  rehearsal.waitUntil(isIdle, electionMicros / 2)
  rehearsal.play([0, DRAIN_MS])
  const leader = sim.leader()?.name
  const probe = rehearsal.clone()
  probe.wait(3 * heartbeatMicros)
  if (leader === undefined || probe.sim.leader()?.name !== leader) return null
  const answers = listEvents(probe, 'received', sim.trace.length).filter(
    ({ type, to, sent }) => type === 'MsgHeartbeatResp' && to === leader && sent >= sim.trace.length,
  )
  const { voters } = rehearsal
  const followers = voters.map(({ name }) => name).filter((name) => answers.some(({ from }) => from === name))
  return followers.length + 1 >= quorumSize(voters.length) ? { leader, followers } : null
}

/**
 * Plays the wait for the leader's next heartbeats in `waitMs`, and their flight to `followers` in `flightMs`. Returns the
 * last arrival, or null if one does not arrive.
 */
export function playHeartbeat(
  rehearsal: Rehearsal,
  { leader, followers }: Team,
  waitMs: number,
  flightMs: number,
): TraceEventOf<'received'> | null {
  const limit = 3 * rehearsal.heartbeatMicros
  const sent = awaitEvent(rehearsal, 'sent', limit, (e) => e.type === 'MsgHeartbeat' && e.from === leader)
  if (sent === null) return null
  rehearsal.play([0, waitMs], sent.at - 1)
  const pending = new Set(followers)
  const last = awaitEvent(
    rehearsal,
    'received',
    limit,
    (e) => e.type === 'MsgHeartbeat' && e.sent >= sent.id && pending.delete(e.to) && pending.size === 0,
  )
  rehearsal.play(flightMs)
  return last
}

/** Crashes the leader. If the others are too few to elect a new one, restarts it, and it comes back as a follower. */
export function crashLeader(rehearsal: Rehearsal, { leader, followers }: Team): void {
  rehearsal.wait(STEP_GAP_MICROS)
  rehearsal.act({ kind: 'crash', member: leader })
  rehearsal.wait(rehearsal.heartbeatMicros)
  rehearsal.play(1000)
  if (followers.length < quorumSize(rehearsal.voters.length) || rehearsal.sim.isJoint)
    rehearsal.act({ kind: 'restart', member: leader })
}

export interface Election {
  /** The campaign with which the winner began: a pre-vote, or else `campaign` itself. */
  readonly timeout: TraceEventOf<'campaign'>
  readonly campaign: TraceEventOf<'campaign'>
  readonly won: TraceEventOf<'election'>
  /** Whether the first member to campaign won at once, and alone. */
  readonly isUncontested: boolean
}

/** Runs until a member wins an election, or returns null if none does. Its campaign begins at or after the event `since`. */
export function awaitElection(rehearsal: Rehearsal, since = rehearsal.sim.trace.length): Election | null {
  const limit = ELECTION_TIMEOUTS * rehearsal.electionMicros
  const won = awaitEvent(rehearsal, 'election', limit, ({ result, pre }) => result === 'won' && !pre)
  const all = listEvents(rehearsal, 'campaign', since)
  const [campaign, before] = all.filter(({ member }) => member === won?.member).toReversed()
  if (won === null || campaign === undefined) return null
  const timeout = before?.type === 'pre' ? before : campaign
  return { timeout, campaign, won, isUncontested: all.every((one) => one === timeout || one === campaign) }
}

export interface Commit {
  /** The leader's append of the write. */
  readonly appended: TraceEventOf<'appended'>
  /** The leader's commit. Its `stored` are the members that have acknowledged the entry. */
  readonly committed: TraceEventOf<'committed'>
}

/** Sends a write to the leader, and runs until it appends it. Returns null if it does not. */
export function appendWrite(
  rehearsal: Rehearsal,
  leader: Name,
  write: ClientRequest,
): TraceEventOf<'appended'> | null {
  const sent = rehearsal.send(write, leader)
  return awaitEvent(
    rehearsal,
    'appended',
    rehearsal.electionMicros / 2,
    ({ member, own, entries }) =>
      own && member === leader && entries.at(-1)?.asked?.request === sent()?.request,
  )
}

/** Sends a write to the leader, and runs until the client has its reply. */
export function commitWrite(
  rehearsal: Rehearsal,
  leader: Name,
  write: ClientRequest,
): Result<Commit, PlanObstacle> {
  return awaitCommit(rehearsal, appendWrite(rehearsal, leader, write))
}

/** Runs until the client has the reply to the write that `appendWrite` has sent. */
export function awaitCommit(
  rehearsal: Rehearsal,
  appended: TraceEventOf<'appended'> | null,
): Result<Commit, PlanObstacle> {
  rehearsal.waitUntil(() => rehearsal.requests.at(-1)?.state !== 'waiting', rehearsal.electionMicros)
  const request = rehearsal.requests.at(-1)
  if (appended === null || request?.state !== 'ok') return err(obstacleOf(request))
  const committed = listEvents(rehearsal, 'committed', appended.id).find(
    ({ member, leads, to }) => leads && member === appended.member && to >= appended.last,
  )
  return committed === undefined ? err({ why: 'not-found' }) : ok({ appended, committed })
}
