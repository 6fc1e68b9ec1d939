import { quorumSize } from '../../base/quorum.ts'
import { ok } from '../../base/result.ts'
import type { Name } from '../../model/name.ts'
import { STAGE_LAYERS, TOUR_DETAIL_LEVEL, type StageDetailLevel } from '../../model/frames/layers.ts'
import type { TourPart } from '../../model/steps/tour.ts'
import { followWrite, playHold } from './demos/inside.ts'
import { awaitElection, commitWrite, crashLeader, findTeam, playHeartbeat, type Team } from './raft-moves.ts'
import { NOT_FOUND, type PlanResult, type Rehearsal, awaitEvent, listEvents } from './rehearsal.ts'
import { shareWhenSettled } from '../../playback/motions.ts'
import { afterHold } from '../../model/playhead-time.ts'

/** The rounds of heartbeats that play while the tour waits for the reader, which take about two minutes. */
const PROMPT_ROUNDS = 60

/** The layers from the Logs view on. Without `menu`, the stage has no controls. */
const LATER_DETAIL_LEVEL: StageDetailLevel = {
  layers: STAGE_LAYERS.filter((layer) => layer !== 'menu' && layer !== 'decision'),
  named: null,
}

/** Plans a part of the tour, on the tour's own run. */
export function planTour(rehearsal: Rehearsal, goal: TourPart): PlanResult {
  const team = findTeam(rehearsal)
  if (team === null) return NOT_FOUND
  rehearsal.detail = goal.part === 'intro' ? TOUR_DETAIL_LEVEL : LATER_DETAIL_LEVEL
  switch (goal.part) {
    case 'intro':
      playHeartbeats(rehearsal, team, PROMPT_ROUNDS)
      rehearsal.endStep({ kind: 'tour-intro', servers: rehearsal.voters.length, leader: team.leader })
      return ok(rehearsal)
    case 'write':
      return write(rehearsal, team, goal.word)
    case 'crash':
      return crash(rehearsal, team, goal.word)
  }
}

/** Plays rounds of heartbeats. The last one stops halfway, so that the step's still frame has heartbeats in it. */
function playHeartbeats(rehearsal: Rehearsal, team: Team, rounds: number): void {
  rehearsal.view = { stage: 'cluster', messages: ['MsgHeartbeat'] }
  for (let round = 0; round < rounds; round++) playHeartbeat(rehearsal, team, round === 0 ? 200 : 600, 1400)
  awaitEvent(rehearsal, 'sent', rehearsal.electionMicros, ({ type }) => type === 'MsgHeartbeat')
  rehearsal.play(600)
  rehearsal.wait(500 * rehearsal.sim.config.latencyMs)
  rehearsal.play(600)
}

function write(rehearsal: Rehearsal, team: Team, word: string): PlanResult {
  const { leader } = team
  const result = commitWrite(rehearsal, leader, { verb: 'put', key: word, value: '1' })
  if (!result.ok) return result
  const { appended, committed } = result.value
  const servers = rehearsal.voters.length
  const term = rehearsal.sim.member(leader).server?.node.status().term ?? 0
  const messages = ['ClientRequest', 'MsgApp', 'MsgAppResp'] as const
  rehearsal.view = { stage: 'logs', messages }
  rehearsal.play(3200, appended.at - 1)
  rehearsal.play(1300, appended.at + rehearsal.heartbeatMicros / 100)
  rehearsal.endStep({ kind: 'tour-append', word, leader, index: appended.last, term })
  rehearsal.play(7000, committed.at - 1)
  rehearsal.endStep({ kind: 'tour-replicate', word })
  rehearsal.view = { stage: 'logs', messages: [...messages, 'ClientReply'] }
  rehearsal.play(2500, afterHold(committed.at))
  rehearsal.wait(rehearsal.heartbeatMicros / 4)
  rehearsal.play(3500)
  rehearsal.endStep({ kind: 'tour-commit', word, quorum: quorumSize(servers), servers })
  playHeartbeats(rehearsal, team, PROMPT_ROUNDS)
  rehearsal.endStep({ kind: 'tour-ask-crash', word, leader })
  return ok(rehearsal)
}

function crash(rehearsal: Rehearsal, team: Team, word: string): PlanResult {
  rehearsal.view = { stage: 'cluster', messages: ['MsgVote', 'MsgVoteResp'] }
  crashLeader(rehearsal, team)
  const election = awaitElection(rehearsal)
  if (election === null) return NOT_FOUND
  const { timeout, campaign, won } = election
  rehearsal.play(5000, timeout.at - 1)
  rehearsal.endStep({ kind: 'tour-timers', old: team.leader })
  // The pre-vote passes quickly, and its messages are not drawn.
  rehearsal.play(700, campaign.at)
  rehearsal.play(5500, won.at - 1)
  rehearsal.endStep({ kind: 'tour-campaign', candidate: won.member })
  rehearsal.wait(rehearsal.heartbeatMicros / 2)
  rehearsal.play(6000)
  rehearsal.endStep({ kind: 'tour-elected', word, leader: won.member })
  if (!showWal(rehearsal, team.leader, word) || !showRevisions(rehearsal, team.leader, word)) return NOT_FOUND
  // The read is no longer news when the playground takes over.
  rehearsal.wait(2 * rehearsal.electionMicros)
  const followers = rehearsal.voters.map(({ name }) => name).filter((name) => name !== won.member)
  playHeartbeats(rehearsal, { leader: won.member, followers }, 2)
  rehearsal.endStep({ kind: 'tour-end', word })
  return ok(rehearsal)
}

/** Shows the word in the WAL of the member that crashed, and restarts it. Returns whether that worked. */
function showWal(rehearsal: Rehearsal, member: Name, word: string): boolean {
  const { sim } = rehearsal
  rehearsal.view = { inside: member, focus: 'wal' }
  rehearsal.wait(rehearsal.heartbeatMicros)
  rehearsal.play(6500, rehearsal.now - 1)
  rehearsal.endStep({ kind: 'tour-wal', word, member })
  const { length: since } = sim.trace
  rehearsal.act({ kind: 'restart', member })
  rehearsal.waitUntil(
    () => sim.member(member).server?.api.earlyRequests === null,
    3 * rehearsal.electionMicros,
  )
  const [replayed] = listEvents(rehearsal, 'replayed', since)
  if (replayed === undefined) return false
  playHold(rehearsal, replayed, shareWhenSettled('wal', 'replayed', ['replay']), 5500)
  rehearsal.endStep({ kind: 'tour-replay', word, member })
  return true
}

/** Gives the word a second value, and reads the first. Returns whether that worked. */
function showRevisions(rehearsal: Rehearsal, member: Name, word: string): boolean {
  rehearsal.view = { inside: member, focus: 'revisions', key: word }
  rehearsal.wait(2 * rehearsal.heartbeatMicros)
  rehearsal.play(1800)
  const put = followWrite(rehearsal, member, { verb: 'put', key: word, value: '2' })
  if (!put.ok) return false
  const { applied } = put.value
  playHold(rehearsal, applied, 1, 4500)
  rehearsal.endStep({ kind: 'tour-revision', word })
  rehearsal.wait(2 * rehearsal.heartbeatMicros)
  const revision = (applied.revision ?? 0) - 1
  rehearsal.send({ verb: 'get', key: word, revision, serializable: true }, member)
  const read = awaitEvent(rehearsal, 'read-served', rehearsal.electionMicros)
  if (read === null) return false
  playHold(rehearsal, read, shareWhenSettled('revisions', 'read-served'), 5500)
  rehearsal.endStep({ kind: 'tour-read', word, revision })
  return true
}
