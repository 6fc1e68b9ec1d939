import { quorumSize } from '../../../base/quorum.ts'
import { ok } from '../../../base/result.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import type { KeyRequest } from '../../../model/input/client-request.ts'
import type { Name } from '../../../model/name.ts'
import type { PlanObstacle } from '../../../model/protocol/view/plan.ts'
import type { DemoId } from '../../../model/steps/demos.ts'
import { NOT_FOUND, type PlanResult, type Rehearsal } from '../rehearsal.ts'
import type { DemoScript } from '../script.ts'

export const RAFT_DEMOS: Readonly<Record<DemoId<'raft'>, DemoScript>> = {
  heartbeats: { attempt: () => NOT_FOUND, whatIf: () => NOT_FOUND },
  election: { attempt: () => NOT_FOUND, whatIf: () => NOT_FOUND },
  'rejected-vote': {
    obstacle: (from) =>
      from.sim.config.rulesOff.includes('stale-log-vote-check')
        ? { why: 'vote-check-off' }
        : requireTwoVoters(from),
    attempt: showRejectedVote,
    whatIf: () => NOT_FOUND,
  },
  commit: { attempt: () => NOT_FOUND, whatIf: () => NOT_FOUND },
}

function requireTwoVoters({ voters, sim }: Rehearsal): PlanObstacle | null {
  return voters.length < 2 && !sim.cluster.joint ? { why: 'one-voter' } : null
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
  rehearsal.view = { stage: 'logs', messages: ['MsgApp'] }
  rehearsal.play(2800)
  rehearsal.endStep({ kind: 'vote-setup', stale })
  rehearsal.view = { stage: 'logs', messages: ['MsgPreVote', 'MsgPreVoteResp', 'MsgVote', 'MsgVoteResp'] }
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
  if (vote?.kind !== 'vote' || !isRejection(vote)) return NOT_FOUND
  const campaign = rehearsal.sim.trace
    .since(traced)
    .findLast((event) => event.kind === 'campaign' && event.member === stale)
  rehearsal.play(1200, (campaign ?? vote).at - 1)
  rehearsal.play(2000, vote.at - 1)
  rehearsal.endStep({ kind: 'vote-cause', leader, stale })
  rehearsal.play(undefined, vote.at + 0.8)
  rehearsal.endStep({ kind: 'vote-effect', voter: vote.member, stale })
  rehearsal.endStep({ kind: 'vote-rule', stale }, vote)
  rehearsal.whatIf = { kind: 'vote-what-if', stale }
  return ok(rehearsal)
}

/** Crashes the leader. If the others are too few to elect a new one, restarts it, and it comes back as a follower. */
function crashLeader(rehearsal: Rehearsal, leader: Name): void {
  rehearsal.act({ kind: 'crash', member: leader })
  rehearsal.wait(rehearsal.heartbeatMicros)
  rehearsal.play(1100)
  const { voters, sim } = rehearsal
  const running = voters.filter(({ status }) => status === 'running')
  if (running.length < quorumSize(voters.length) || sim.cluster.joint)
    rehearsal.act({ kind: 'restart', member: leader })
}

/** Returns a write to a key of its own, so that it overwrites none of the user's. */
function demoWrite({ sim }: Rehearsal): KeyRequest {
  return { verb: 'put', key: 'demo', value: String.fromCodePoint(0x61 + (sim.cluster.requests % 26)) }
}
