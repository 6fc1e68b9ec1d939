import { ok } from '../../../base/result.ts'
import type { Name } from '../../../model/name.ts'
import { VOTE_MESSAGES, type StepView } from '../../../model/steps/step.ts'
import { awaitElection, crashLeader, findTeam, playHeartbeat, type Team } from '../raft-moves.ts'
import { NOT_FOUND, type PlanResult, type Rehearsal, awaitEvent, listEvents } from '../rehearsal.ts'

const VOTE_VIEW: StepView = { stage: 'cluster', messages: ['MsgHeartbeat', ...VOTE_MESSAGES] }
/** The real time in which the timers run down. */
const COUNTDOWN_MS = 2800
/** A split vote is tried with the links to the rival's voters this many times as slow as usual. */
const SPLIT_LATENCY_FACTORS = [2, 2.5, 3, 4]

/** Crashes the leader. Prefers an election with a single candidate, which longer timeouts may bring about. */
export function showElection(from: Rehearsal): PlanResult {
  const team = begin(from)
  if (team === null) return NOT_FOUND
  const tries = [false, true].flatMap((hasLongTimers) => {
    const rehearsal = from.clone()
    if (hasLongTimers) rehearsal.act({ kind: 'long-timers' })
    playHeartbeat(rehearsal, team, 300, 800)
    rehearsal.wait(rehearsal.heartbeatMicros / 3)
    rehearsal.play(300)
    crashLeader(rehearsal, team)
    const election = awaitElection(rehearsal)
    return election === null ? [] : { rehearsal, ...election }
  })
  const best = tries.find(({ isUncontested }) => isUncontested) ?? tries[0]
  if (best === undefined) return NOT_FOUND
  const { rehearsal, timeout, campaign, won } = best
  const { member, term } = won
  rehearsal.play(COUNTDOWN_MS, timeout.at - 1)
  rehearsal.endStep({ kind: 'election-crash', leader: team.leader })
  rehearsal.view = VOTE_VIEW
  if (timeout !== campaign) {
    rehearsal.play(3000, campaign.at - 1)
    rehearsal.endStep({ kind: 'election-pre-vote', member })
  }
  rehearsal.view = { stage: 'cluster', messages: ['MsgHeartbeat', 'MsgVote', 'MsgVoteResp'] }
  rehearsal.play(4600, won.at - 1)
  rehearsal.endStep({ kind: 'election-vote', member, term })
  playVictory(rehearsal)
  rehearsal.endStep({ kind: 'election-won', member })
  rehearsal.endStep({ kind: 'election-rule', member, term }, won)
  rehearsal.whatIf = { kind: 'election-what-if' }
  return ok(rehearsal)
}

/** Makes two followers time out at once and split the votes, and then lets the random timeouts break the tie. */
export function showSplitVote(from: Rehearsal): PlanResult {
  const team = begin(from)
  if (team === null) return NOT_FOUND
  from.act({ kind: 'long-timers' })
  crashLeader(from, team)
  const voters = from.voters
    .filter(({ name, status }) => status === 'running' && [team.leader, ...team.followers].includes(name))
    .map(({ name }) => name)
  // Alone, each member times out undisturbed.
  const probe = from.clone()
  probe.act({ kind: 'partition', groups: probe.members.map(({ name }) => [name]) })
  probe.wait(3 * probe.electionMicros)
  const [first, ...later] = listEvents(probe, 'campaign', from.sim.trace.length).filter(({ member }) =>
    voters.includes(member),
  )
  const second = later.find(({ member }) => member !== first?.member)
  if (first === undefined || second === undefined) return NOT_FOUND
  // The second member's clock runs just so fast that its timer is about to expire with the first one's.
  const percent = Math.floor((100 * (second.at - from.now)) / (first.at - from.now))
  from.act({ kind: 'clock', member: second.member, percent })
  if (awaitEvent(from, 'campaign', first.at - from.now, ({ member }) => member === first.member) === null)
    return NOT_FOUND
  from.play(COUNTDOWN_MS, from.now - 1)
  from.endStep({ kind: 'split-crash', leader: team.leader })
  from.view = VOTE_VIEW
  for (const factor of SPLIT_LATENCY_FACTORS) {
    const result = trySplitVote(from.clone(), [first.member, second.member], voters, factor)
    if (result.ok) return result
  }
  return NOT_FOUND
}

function trySplitVote(
  rehearsal: Rehearsal,
  rivals: readonly [Name, Name],
  voters: readonly Name[],
  factor: number,
): PlanResult {
  const { sim, heartbeatMicros } = rehearsal
  const [first, second] = rivals
  const { length: since } = sim.trace
  rehearsal.act({ kind: 'clock', member: second, percent: 100 })
  if (sim.member(second).server?.node.status().role === 'follower')
    rehearsal.act({ kind: 'campaign', member: second })
  const others = voters.filter((name) => !rivals.includes(name))
  const farLinks = [...rivals, ...others].map((to, i) => ({ from: i % 2 === 0 ? second : first, to }))
  const usual = farLinks.map((link) => ({ ...link, micros: sim.links.latencyMicros(link.from, link.to) }))
  for (const link of usual)
    rehearsal.act({ kind: 'latency', ...link, micros: Math.round(factor * link.micros) })
  rehearsal.wait(3 * heartbeatMicros)
  for (const link of usual) rehearsal.act({ kind: 'latency', ...link })
  const tallies = listEvents(rehearsal, 'tally', since).filter(({ pre }) => !pre)
  const [a, b] = rivals.map((name) => tallies.findLast(({ member }) => member === name))
  if (a === undefined || b === undefined || a.term !== b.term || sim.leader() !== null) return NOT_FOUND
  const asked = listEvents(rehearsal, 'campaign', since).find(({ type }) => type === 'election')
  rehearsal.play([0, 1500], (asked?.at ?? 0) - 1)
  rehearsal.play(4200, Math.max(a.at, b.at) + heartbeatMicros / 4)
  rehearsal.endStep({ kind: 'split-votes', first, second })
  const election = awaitElection(rehearsal)
  if (election === null) return NOT_FOUND
  const { timeout, won } = election
  rehearsal.play(COUNTDOWN_MS, timeout.at - 1)
  rehearsal.endStep({ kind: 'split-tie', term: a.term })
  rehearsal.play(2800, won.at - 1)
  playVictory(rehearsal)
  rehearsal.endStep({ kind: 'split-retry', member: won.member, term: won.term })
  rehearsal.endStep({ kind: 'split-rule' }, won)
  return ok(rehearsal)
}

function begin(rehearsal: Rehearsal): Team | null {
  rehearsal.view = { stage: 'cluster', messages: ['MsgHeartbeat'] }
  return findTeam(rehearsal)
}

/** Plays the crowning of a member that has just won, up to the arrival of its first heartbeats. */
function playVictory(rehearsal: Rehearsal): void {
  const leader = rehearsal.sim.leader()?.name ?? ''
  rehearsal.wait(rehearsal.heartbeatMicros / 6)
  rehearsal.play(1100)
  const followers = rehearsal.voters
    .filter(({ name, status }) => name !== leader && status === 'running')
    .map(({ name }) => name)
  playHeartbeat(rehearsal, { leader, followers }, 400, 900)
  rehearsal.wait(rehearsal.heartbeatMicros / 2)
  rehearsal.play(500)
}
