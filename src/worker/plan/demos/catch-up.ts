import { quorumSize } from '../../../base/quorum.ts'
import { err, ok } from '../../../base/result.ts'
import type { Name } from '../../../model/name.ts'
import { commitWrite, findTeam, STEP_GAP_MICROS } from '../raft-moves.ts'
import { NOT_FOUND, type PlanResult, type Rehearsal, listEvents } from '../rehearsal.ts'
import { sampleWrite, writeUntil } from '../writes.ts'

const FEW_WRITES = 2
/** Election timeouts to wait for a member to catch up. */
const CATCH_UP_TIMEOUTS = 3

export const CATCH_UP_MESSAGES = ['MsgApp', 'MsgSnap'] as const

/** Keeps a follower down until the leader has compacted the entries that it needs next. */
export function showSnapshotCatchUp(rehearsal: Rehearsal): PlanResult {
  const crashed = crashFollower(rehearsal)
  if (crashed === null) return NOT_FOUND
  const { leader, member, next } = crashed
  // For 30 s after it has sent a snapshot, a leader does not compact its log.
  const sending = rehearsal.sim.member(leader).server?.snapshots.sending ?? []
  rehearsal.wait(Math.max(0, ...sending.map(({ until }) => (until ?? 0) - rehearsal.now)))
  rehearsal.play(100)
  const firstIndex = (): number => rehearsal.sim.member(leader).server?.node.storage.firstIndex() ?? 0
  // A gap of several entries is wide enough to be labeled.
  const { length: before } = rehearsal.sim.trace
  const obstacle = writeUntil(rehearsal, leader, () => firstIndex() >= next + FEW_WRITES)
  if (obstacle !== null) return err(obstacle)
  const saved = listEvents(rehearsal, 'snapshot-saved', before).findLast((event) => event.member === leader)
  rehearsal.play(3400, (saved?.at ?? rehearsal.now) - 1)
  rehearsal.wait(2 * rehearsal.heartbeatMicros)
  rehearsal.play(2200)
  rehearsal.endStep({ kind: 'catch-up-setup', member })
  const transfer = restart(rehearsal, member, CATCH_UP_MESSAGES)
  if (transfer?.sent.type !== 'MsgSnap') return NOT_FOUND
  const { sent, since } = transfer
  const snapshot = listEvents(rehearsal, 'snapshot-sent', since).findLast(({ to }) => to === member)
  if (snapshot === undefined) return NOT_FOUND
  rehearsal.play(3200, sent.at - 1)
  rehearsal.endStep({ kind: 'catch-up-gap', member, leader: sent.from, next, first: snapshot.first })
  rehearsal.play(2800, sent.arrivesAt)
  rehearsal.play(1200)
  rehearsal.endStep({ kind: 'catch-up-snapshot', member, leader: sent.from })
  const restored = listEvents(rehearsal, 'snapshot-restored', since).at(-1)
  rehearsal.endStep({ kind: 'catch-up-rule', member, index: snapshot.index }, restored)
  rehearsal.whatIf = { kind: 'catch-up-what-if' }
  return ok(rehearsal)
}

/** Keeps a follower down for so few writes that the leader still has them. */
export function showAppendCatchUp(rehearsal: Rehearsal): PlanResult {
  const crashed = crashFollower(rehearsal)
  if (crashed === null) return NOT_FOUND
  const { leader, member, next } = crashed
  for (let i = 0; i < FEW_WRITES; i++) {
    const result = commitWrite(rehearsal, leader, sampleWrite(rehearsal))
    if (!result.ok) return err(result.error)
  }
  rehearsal.wait(rehearsal.heartbeatMicros)
  rehearsal.play(2000)
  rehearsal.endStep({ kind: 'few-setup', member })
  const sent = restart(rehearsal, member, ['MsgApp'])?.sent
  if (sent?.type !== 'MsgApp') return NOT_FOUND
  rehearsal.play(2000, sent.at - 1)
  rehearsal.endStep({ kind: 'few-restart', member, leader, next })
  rehearsal.play(2200, sent.arrivesAt)
  rehearsal.play(900)
  rehearsal.endStep({ kind: 'few-append', leader })
  rehearsal.endStep({ kind: 'few-rule' })
  return ok(rehearsal)
}

/**
 * Runs until a member has applied all that is committed now. Returns the message that brought it the most, or null if it
 * does not catch up.
 */
export function awaitCatchUp(rehearsal: Rehearsal, member: Name) {
  const { sim } = rehearsal
  const { length: since } = sim.trace
  const statusOf = (name: Name) => sim.member(name).server?.node.status()
  const goal = sim.leader()?.server?.node.status().committed ?? Infinity
  const limit = CATCH_UP_TIMEOUTS * rehearsal.electionMicros
  if (!rehearsal.waitUntil(() => (statusOf(member)?.applied ?? 0) >= goal, limit)) return null
  const arrived = listEvents(rehearsal, 'sent', since).filter(
    ({ to, diesAt, arrivesAt }) => to === member && diesAt < 0 && arrivesAt <= rehearsal.now,
  )
  const sent =
    arrived.findLast(({ type }) => type === 'MsgSnap') ??
    arrived.toSorted((a, b) => b.entries - a.entries).find(({ entries }) => entries > 0)
  // A new member still publishes its URLs.
  rehearsal.wait(1.5 * rehearsal.heartbeatMicros)
  return sent === undefined ? null : { sent, leader: sent.from, since }
}

/** Crashes a follower that the majority can do without. `next` is the index after its last entry. */
function crashFollower(rehearsal: Rehearsal) {
  rehearsal.view = { stage: 'logs', messages: [] }
  const team = findTeam(rehearsal)
  const member = team?.followers.at(-1)
  if (team === null || member === undefined) return null
  if (team.followers.length < quorumSize(rehearsal.voters.length)) return null
  const next = (rehearsal.sim.member(member).server?.node.status().lastIndex ?? 0) + 1
  rehearsal.view = { stage: 'logs', messages: [], subject: member }
  rehearsal.act({ kind: 'crash', member })
  rehearsal.wait(rehearsal.heartbeatMicros / 2)
  rehearsal.play(400)
  return { leader: team.leader, member, next }
}

function restart(rehearsal: Rehearsal, member: Name, messages: readonly ('MsgApp' | 'MsgSnap')[]) {
  rehearsal.view = { stage: 'logs', messages, subject: member }
  rehearsal.wait(STEP_GAP_MICROS)
  return rehearsal.act({ kind: 'restart', member }) ? awaitCatchUp(rehearsal, member) : null
}
