import { quorumSize } from '../../../base/quorum.ts'
import { err, ok } from '../../../base/result.ts'
import type { TraceEventOf } from '../../../model/events/trace.ts'
import { appendWrite, awaitCommit, findTeam, STEP_GAP_MICROS, type Team } from '../raft-moves.ts'
import { NOT_FOUND, type PlanResult, type Rehearsal, listEvents } from '../rehearsal.ts'
import { obstacleOf, sampleWrite } from '../writes.ts'
import { afterHold } from '../../../model/playhead-time.ts'

const WRITE_MESSAGES = ['ClientRequest', 'MsgApp', 'MsgAppResp'] as const
/**
 * The durations of the followers' fsyncs. Those of the majority are spread between `first` and `last`, so that their acks
 * arrive one by one. The `slow` ones are still writing when the client has its reply.
 */
const FSYNC_MICROS = { first: 8000, last: 26_000, slow: 200_000 }
/** The latency of the messages with the new commit index, which are shown after the client has its reply. */
const NOTICE_MICROS = 40_000

export function showCommit(rehearsal: Rehearsal): PlanResult {
  rehearsal.view = { stage: 'logs', messages: WRITE_MESSAGES }
  const team = findTeam(rehearsal)
  if (team === null) return NOT_FOUND
  const { leader } = team
  const { near, far } = splitFollowers(rehearsal, team, quorumSize(rehearsal.voters.length) - 1)
  const { first, last, slow: slowMicros } = FSYNC_MICROS
  const gap = Math.floor((last - first) / Math.max(1, near.length - 1))
  for (const [i, member] of near.entries())
    rehearsal.act({ kind: 'slow-disk', member, micros: first + i * gap })
  for (const member of far) rehearsal.act({ kind: 'slow-disk', member, micros: slowMicros })
  const append = appendWrite(rehearsal, leader, sampleWrite(rehearsal))
  // Once the copies have left, the slow followers' links slow down too, so that their cells stay unfilled.
  rehearsal.wait(rehearsal.heartbeatMicros / 10)
  for (const to of far) rehearsal.act({ kind: 'latency', from: leader, to, micros: slowMicros })
  for (const to of near) rehearsal.act({ kind: 'latency', from: leader, to, micros: NOTICE_MICROS })
  const result = awaitCommit(rehearsal, append)
  if (!result.ok) return err(result.error)
  const { appended, committed } = result.value
  playAppend(rehearsal, appended)
  rehearsal.play(4400, committed.at - 1)
  rehearsal.endStep({ kind: 'commit-replicate', leader })
  rehearsal.view = { stage: 'logs', messages: ['ClientRequest', 'MsgAppResp', 'ClientReply'] }
  rehearsal.play(1800, afterHold(committed.at))
  rehearsal.play(1500)
  const { stored, voters } = committed
  rehearsal.endStep({ kind: 'commit-majority', leader, acks: stored.length, voters })
  rehearsal.view = { stage: 'logs', messages: [...WRITE_MESSAGES, 'ClientReply'] }
  const isKnown = (): boolean =>
    stored.every((name) => (rehearsal.sim.member(name).server?.node.status().committed ?? 0) >= appended.last)
  if (!rehearsal.waitUntil(isKnown, 2 * rehearsal.heartbeatMicros)) return NOT_FOUND
  rehearsal.play(1800)
  rehearsal.wait(rehearsal.heartbeatMicros * 0.8)
  rehearsal.play(1200)
  rehearsal.endStep({ kind: 'commit-notify', leader })
  const slow = rehearsal.voters.map(({ name }) => name).filter((name) => !stored.includes(name))
  rehearsal.endStep({ kind: 'commit-rule', leader, slow }, committed)
  rehearsal.whatIf = { kind: 'commit-what-if' }
  return ok(rehearsal)
}

/** Crashes followers until the rest are one short of a majority, and then writes. */
export function showMinority(rehearsal: Rehearsal): PlanResult {
  rehearsal.view = { stage: 'logs', messages: [] }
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
  rehearsal.view = { stage: 'logs', messages: WRITE_MESSAGES }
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
  rehearsal.play(900, at + Math.floor(rehearsal.heartbeatMicros / 20))
  rehearsal.endStep({ kind: 'commit-append', leader: member, index: last })
}
