import { quorumSize } from '../../../base/quorum.ts'
import { err, ok } from '../../../base/result.ts'
import type { TraceEventOf } from '../../../model/events/trace.ts'
import type { StepView } from '../../../model/steps/step.ts'
import { appendWrite, commitWrite, findTeam, STEP_GAP_MICROS, type Team } from '../raft-moves.ts'
import { NOT_FOUND, type PlanResult, type Rehearsal } from '../rehearsal.ts'
import { listEvents } from '../trace-search.ts'
import { obstacleOf, sampleWrite } from '../writes.ts'

const VIEW: StepView = { stage: 'logs', messages: ['ClientRequest', 'MsgApp', 'MsgAppResp', 'ClientReply'] }
/**
 * The latencies of the leader's links, as multiples of the usual one. Those of the majority lie between 1 and `near`, so
 * that the acks arrive one by one. The others' copies are still on their way when the client has its reply.
 */
const LATENCY_FACTORS = { near: 2.2, far: 11 }

export function showCommit(rehearsal: Rehearsal): PlanResult {
  rehearsal.view = VIEW
  const team = findTeam(rehearsal)
  if (team === null) return NOT_FOUND
  const { leader } = team
  const { near, far } = splitFollowers(rehearsal, team, quorumSize(rehearsal.voters.length) - 1)
  const usual = 1000 * rehearsal.sim.config.latencyMs
  for (const [i, to] of [...near, ...far].entries()) {
    const factor = near.includes(to)
      ? 1 + ((LATENCY_FACTORS.near - 1) * i) / Math.max(1, near.length - 1)
      : LATENCY_FACTORS.far
    rehearsal.act({ kind: 'latency', from: leader, to, micros: Math.round(factor * usual) })
  }
  const result = commitWrite(rehearsal, leader, sampleWrite(rehearsal))
  if (!result.ok) return err(result.error)
  const { appended, committed } = result.value
  playAppend(rehearsal, appended)
  rehearsal.play(4400, committed.at - 1)
  rehearsal.endStep({ kind: 'commit-replicate', leader })
  rehearsal.play(2000, committed.at + 1)
  const { stored, voters } = committed
  rehearsal.endStep({ kind: 'commit-majority', leader, acks: stored.length, voters })
  const isKnown = (): boolean =>
    stored.every((name) => (rehearsal.sim.member(name).server?.node.status().committed ?? 0) >= appended.last)
  if (!rehearsal.waitUntil(isKnown, 2 * rehearsal.heartbeatMicros)) return NOT_FOUND
  rehearsal.play(2400)
  rehearsal.wait(rehearsal.heartbeatMicros / 5)
  rehearsal.play(600)
  rehearsal.endStep({ kind: 'commit-reply', leader })
  const slow = rehearsal.voters.map(({ name }) => name).filter((name) => !stored.includes(name))
  rehearsal.endStep({ kind: 'commit-rule', leader, slow }, committed)
  rehearsal.whatIf = { kind: 'commit-what-if' }
  return ok(rehearsal)
}

/** Crashes followers until the rest are one short of a majority, and then writes. */
export function showMinority(rehearsal: Rehearsal): PlanResult {
  rehearsal.view = VIEW
  const team = findTeam(rehearsal)
  if (team === null) return NOT_FOUND
  const { leader } = team
  const { length: voters } = rehearsal.voters
  const quorum = quorumSize(voters)
  const { near, far } = splitFollowers(rehearsal, team, quorum - 2)
  for (const member of far) rehearsal.act({ kind: 'crash', member })
  rehearsal.wait(rehearsal.heartbeatMicros / 2)
  rehearsal.play(1500)
  const acks = near.length + 1
  rehearsal.endStep({ kind: 'minority-setup', up: acks, voters })
  rehearsal.wait(STEP_GAP_MICROS)
  const appended = appendWrite(rehearsal, leader, sampleWrite(rehearsal))
  if (appended === null) return err(obstacleOf(rehearsal.requests.at(-1)))
  playAppend(rehearsal, appended)
  rehearsal.wait(rehearsal.heartbeatMicros / 2)
  rehearsal.play(3200)
  rehearsal.wait(2 * rehearsal.heartbeatMicros)
  rehearsal.play(1000)
  const isCommitted = listEvents(rehearsal, 'committed', appended.id).some(({ to }) => to >= appended.last)
  if (isCommitted || rehearsal.sim.leader()?.name !== leader) return NOT_FOUND
  rehearsal.endStep({ kind: 'minority-acks', leader, acks, quorum })
  rehearsal.endStep({ kind: 'minority-rule', index: appended.last })
  return ok(rehearsal)
}

/** Splits the followers into the `count` whose rows are nearest to the leader's, and the rest. */
function splitFollowers({ voters }: Rehearsal, { leader, followers }: Team, count: number) {
  const names = voters.map(({ name }) => name)
  const gapOf = (name: string): number => Math.abs(names.indexOf(name) - names.indexOf(leader))
  const sorted = followers.toSorted((a, b) => gapOf(a) - gapOf(b))
  return { near: sorted.slice(0, count), far: sorted.slice(count) }
}

function playAppend(rehearsal: Rehearsal, { member, last, at }: TraceEventOf<'appended'>): void {
  rehearsal.play(1700, at - 1)
  rehearsal.play(800, at + rehearsal.heartbeatMicros / 40)
  rehearsal.endStep({ kind: 'commit-append', leader: member, index: last })
}
