import { ok } from '../../../base/result.ts'
import type { Name } from '../../../model/name.ts'
import { VOTE_MESSAGES } from '../../../model/steps/step.ts'
import { findTeam, playHeartbeat, STEP_GAP_MICROS, type Team } from '../raft-moves.ts'
import { NOT_FOUND, type PlanResult, type Rehearsal, awaitEvent, listEvents } from '../rehearsal.ts'
import { atPhase } from '../../../model/playhead-time.ts'

/** Heartbeat intervals that are left on a follower's timer when the missed heartbeats end. */
const SPARE_BEATS = 2.5
/** The real time in which the heartbeats that a follower misses play. */
const MISSED_MS = 4800

/** Shows heartbeats resetting the timers, and one follower's running down while it misses some. */
export function showHeartbeats(rehearsal: Rehearsal): PlanResult {
  const { length: since } = rehearsal.sim.trace
  const cut = missHeartbeats(rehearsal, 2)
  if (cut === null) return NOT_FOUND
  const { team, member } = cut
  const { leader } = team
  rehearsal.endStep({ kind: 'heartbeats-missed', member })
  rehearsal.wait(STEP_GAP_MICROS)
  rehearsal.act({ kind: 'restore-link', from: leader, to: member })
  const received = playHeartbeat(rehearsal, team, 600, 1400)
  rehearsal.wait(rehearsal.heartbeatMicros / 3)
  rehearsal.play(900)
  // The held frame has the next heartbeats on their way.
  const next = awaitEvent(rehearsal, 'sent', rehearsal.heartbeatMicros, ({ type }) => type === 'MsgHeartbeat')
  rehearsal.play(300)
  rehearsal.wait(((next?.arrivesAt ?? rehearsal.now) - rehearsal.now) / 2)
  rehearsal.play(500)
  const hasTimedOut = listEvents(rehearsal, 'campaign', since).some((event) => event.member === member)
  if (received === null || hasTimedOut) return NOT_FOUND
  rehearsal.endStep({ kind: 'heartbeats-resumed', member })
  rehearsal.endStep({ kind: 'heartbeats-rule', leader }, received)
  rehearsal.whatIf = { kind: 'heartbeats-what-if' }
  return ok(rehearsal)
}

/** Leaves the link cut until the follower times out. */
export function showLostHeartbeats(rehearsal: Rehearsal): PlanResult {
  const cut = missHeartbeats(rehearsal, 0)
  if (cut === null) return NOT_FOUND
  const { team, member } = cut
  const campaign = awaitTimeout(rehearsal, member)
  if (campaign === null) return NOT_FOUND
  rehearsal.play(1200, campaign.at - 1)
  rehearsal.endStep({ kind: 'heartbeats-missed', member })
  rehearsal.view = { stage: 'cluster', messages: VOTE_MESSAGES, subject: member }
  const vote = awaitEvent(rehearsal, 'vote', rehearsal.electionMicros / 2, (e) => e.member !== e.candidate)
  if (vote?.candidate !== member) return NOT_FOUND
  rehearsal.play(2400, vote.at - 1)
  rehearsal.play(900, atPhase(vote.at, 0.6))
  rehearsal.endStep({ kind: 'heartbeats-timeout', member })
  const isIgnored = vote.reason === 'in-lease'
  rehearsal.endStep({ kind: 'heartbeats-timeout-rule', leader: team.leader, isIgnored }, vote)
  return ok(rehearsal)
}

/** Plays `rounds` heartbeats as a step of their own, and then cuts one follower's link until its timer is nearly up. */
function missHeartbeats(rehearsal: Rehearsal, rounds: number) {
  rehearsal.view = { stage: 'cluster', messages: ['MsgHeartbeat'] }
  const team = findTeam(rehearsal)
  const member = team?.followers[0]
  if (team === null || member === undefined) return null
  for (let i = 0; i < rounds; i++) {
    if (playHeartbeat(rehearsal, team, 500, 1100) === null) return null
    rehearsal.wait(rehearsal.heartbeatMicros / 3)
    rehearsal.play(600)
  }
  if (rounds > 0)
    rehearsal.endStep({ kind: 'heartbeats-sent', leader: team.leader, ms: rehearsal.sim.config.heartbeatMs })
  rehearsal.wait(STEP_GAP_MICROS)
  rehearsal.act({ kind: 'cut', from: team.leader, to: member })
  const timeout = awaitTimeout(rehearsal.clone(), member)
  if (timeout === null) return null
  playMissedHeartbeats(rehearsal, team, member, timeout.at - SPARE_BEATS * rehearsal.heartbeatMicros)
  return { team, member }
}

function awaitTimeout(rehearsal: Rehearsal, member: Name) {
  return awaitEvent(rehearsal, 'campaign', 3 * rehearsal.electionMicros, (event) => event.member === member)
}

/** Plays the heartbeats that `member` misses, up to the round that is under way at `until`. */
function playMissedHeartbeats(rehearsal: Rehearsal, team: Team, member: Name, until: number): void {
  const { heartbeatMicros: beat } = rehearsal
  const roundMs = MISSED_MS / Math.max(1, (until - rehearsal.now) / beat)
  const isLost = ({ type, from, to }: { type: string; from: Name; to: Name }): boolean =>
    type === 'MsgHeartbeat' && from === team.leader && to === member
  while (rehearsal.now + beat / 2 < until && awaitEvent(rehearsal, 'sent', beat, isLost) !== null) {
    rehearsal.play([0, 0.25 * roundMs])
    rehearsal.wait(beat / 5)
    rehearsal.play(0.75 * roundMs)
  }
  // A leader with a slow clock has longer pauses.
  rehearsal.wait(Math.max(0, until - beat / 2 - rehearsal.now))
  rehearsal.play([0, MISSED_MS])
}
