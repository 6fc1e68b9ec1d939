import { err, ok } from '../../../base/result.ts'
import type { Name } from '../../../model/name.ts'
import { VOTE_MESSAGES } from '../../../model/steps/step.ts'
import { awaitElection, commitWrite, crashLeader, findTeam, type Team } from '../raft-moves.ts'
import { NOT_FOUND, type PlanResult, type Rehearsal, awaitEvent, listEvents } from '../rehearsal.ts'
import { sampleWrite } from '../writes.ts'
import { atPhase, afterHold } from '../../../model/playhead-time.ts'

const MISSED_WRITES = 2
const WRITE_MS = 1200

export function showRejectedVote(from: Rehearsal): PlanResult {
  return tryCandidates(from, (team) => team.followers, tryRejection)
}

/** Lets the candidate of `showRejectedVote` receive the writes. */
export function showGrantedVote(from: Rehearsal): PlanResult {
  const rejected = showRejectedVote(from.clone())
  const label = rejected.ok ? rejected.value.whatIf : null
  return label?.kind === 'vote-what-if' ? tryCandidates(from, () => [label.stale], tryVictory) : rejected
}

/** Prefers a follower whose own timer fires at the right moment, and otherwise makes one campaign. */
function tryCandidates(
  from: Rehearsal,
  candidatesOf: (team: Team) => readonly Name[],
  attempt: (rehearsal: Rehearsal, team: Team, candidate: Name, isForced: boolean) => PlanResult,
): PlanResult {
  from.view = { stage: 'logs', messages: ['MsgApp'] }
  const team = findTeam(from)
  if (team === null) return NOT_FOUND
  for (const isForced of [false, true])
    for (const candidate of candidatesOf(team)) {
      const result = attempt(from.clone(), team, candidate, isForced)
      if (result.ok || result.error.why !== 'not-found') return result
    }
  return NOT_FOUND
}

function tryRejection(rehearsal: Rehearsal, team: Team, stale: Name, isForced: boolean): PlanResult {
  const { leader, followers } = team
  const link = { from: leader, to: stale }
  rehearsal.act({ kind: 'cut', ...link })
  // Without the stale member, the others may be no majority. The entries then stay uncommitted.
  const isCommitted = 2 * followers.length > rehearsal.voters.length
  const written = playWrites(rehearsal, leader, isCommitted)
  if (!written.ok) return written
  rehearsal.endStep({ kind: 'vote-setup', stale })
  const vote = playCampaign(rehearsal, team, stale, isForced)
  if (vote?.reason !== 'stale-log') return NOT_FOUND
  rehearsal.play(3200, atPhase(vote.at, 0.85))
  rehearsal.endStep({
    kind: 'vote-effect',
    voter: vote.member,
    own: vote.own.index,
    theirs: vote.theirs.index,
  })
  rehearsal.wait(rehearsal.heartbeatMicros / 2)
  const tallies = listEvents(rehearsal, 'tally', vote.id).filter(({ voter }) => voter !== stale)
  const last = tallies.at(-1)
  if (last === undefined || tallies.some(({ member, granted }) => granted || member !== stale))
    return NOT_FOUND
  const votes = listEvents(rehearsal, 'vote', vote.id)
  rehearsal.play([0, 1600], afterHold((votes.at(-1) ?? vote).at))
  rehearsal.play(1500, last.at)
  rehearsal.play(600)
  rehearsal.endStep({ kind: 'vote-answers', stale })
  rehearsal.endStep({ kind: 'vote-rule', stale, isCommitted }, vote)
  rehearsal.whatIf = { kind: 'vote-what-if', stale }
  return ok(rehearsal)
}

function tryVictory(rehearsal: Rehearsal, team: Team, member: Name, isForced: boolean): PlanResult {
  const written = playWrites(rehearsal, team.leader, true)
  if (!written.ok) return written
  rehearsal.endStep({ kind: 'granted-setup', member })
  const { length: since } = rehearsal.sim.trace
  const vote = playCampaign(rehearsal, team, member, isForced)
  const election = vote?.granted === true ? awaitElection(rehearsal, since) : null
  if (vote === null || election?.won.member !== member) return NOT_FOUND
  const { won } = election
  rehearsal.play(2600, atPhase(vote.at, 0.85))
  rehearsal.endStep({ kind: 'granted-effect', voter: vote.member, member })
  rehearsal.play(3000, won.at - 1)
  rehearsal.wait(rehearsal.heartbeatMicros / 8)
  rehearsal.play(900)
  rehearsal.endStep({ kind: 'granted-won', member, term: won.term })
  rehearsal.endStep({ kind: 'granted-rule' }, won)
  return ok(rehearsal)
}

/** Plays the writes of the set-up. Each takes the same time, which the hold at its commit would otherwise use up. */
function playWrites(rehearsal: Rehearsal, leader: Name, canCommit: boolean): PlanResult {
  for (let i = 0; i < MISSED_WRITES; i++) {
    if (canCommit) {
      const result = commitWrite(rehearsal, leader, sampleWrite(rehearsal))
      if (!result.ok) return err(result.error)
      const { appended, committed } = result.value
      const lost = listEvents(rehearsal, 'dropped', appended.id).find(({ type }) => type === 'MsgApp')
      rehearsal.play(0.1 * WRITE_MS, appended.at)
      rehearsal.play(0.3 * WRITE_MS, Math.min(lost?.at ?? Infinity, committed.at - 1))
      rehearsal.play(0.45 * WRITE_MS, committed.at - 1)
    } else rehearsal.call(sampleWrite(rehearsal), leader, rehearsal.heartbeatMicros / 2)
    rehearsal.play((canCommit ? 0.15 : 1) * WRITE_MS)
  }
  rehearsal.wait(rehearsal.heartbeatMicros / 2)
  rehearsal.play(300)
  return ok(rehearsal)
}

/**
 * Crashes the leader, and plays the campaign of `candidate` up to the first vote on it, which it returns. It must campaign
 * first, but only after the others' leader lease has expired, or they would ignore it without comparing logs.
 */
function playCampaign(rehearsal: Rehearsal, team: Team, candidate: Name, isForced: boolean) {
  const { heartbeatMicros: beat, electionMicros: timeout } = rehearsal
  rehearsal.view = { stage: 'logs', messages: VOTE_MESSAGES, subject: candidate }
  crashLeader(rehearsal, team)
  rehearsal.act({ kind: 'restore-link', from: team.leader, to: candidate })
  const { length: since } = rehearsal.sim.trace
  if (isForced) {
    rehearsal.act({ kind: 'long-timers' })
    rehearsal.wait(timeout + beat / 2)
    rehearsal.act({ kind: 'campaign', member: candidate })
  }
  const vote = awaitEvent(rehearsal, 'vote', 2 * timeout, (event) => event.member !== event.candidate)
  const campaign = listEvents(rehearsal, 'campaign', since).at(-1)
  if (vote?.candidate !== candidate || campaign?.member !== candidate) return null
  rehearsal.play(1300, campaign.at - 1)
  rehearsal.play(2000, vote.at - 1)
  const { leader } = team
  rehearsal.endStep({ kind: 'vote-cause', leader, candidate, last: campaign.last.index, isPre: vote.pre })
  return vote
}
