import type { ElectionRace, RaceRow } from '../../../src/model/claims/claim.ts'
import { isLogBehind } from '../../../src/model/events/elections.ts'
import type { TraceEvent, TraceEventOf } from '../../../src/model/events/trace.ts'
import type { Name } from '../../../src/model/name.ts'
import { comparePos } from '../../../src/model/position.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import type { ClaimCheckEvidence } from './run-observer.ts'
import { memberNameOf, raftStatusOf } from './sim-queries.ts'

/** Returns the timer that began a member's latest campaign, if one did, and whether that campaign says it was first. */
export function findCampaignStart(
  sim: Simulation,
  member: Name,
): { readonly fired: TraceEventOf<'timer-fired'> | undefined; readonly isFirst: boolean } {
  const events = sim.trace.since(0)
  const own = events.filter((event) => 'member' in event && event.member === member)
  const findInStep = (campaign: TraceEvent, kind: TraceEvent['kind']): TraceEvent | undefined =>
    own.find((event) => event.kind === kind && comparePos(event, campaign) === 0 && event.id < campaign.id)
  // A won pre-vote starts the second half of the same campaign.
  const first = own.findLast((event) => event.kind === 'campaign' && !findInStep(event, 'election'))
  const fired = first && findInStep(first, 'timer-fired')
  return {
    fired: fired?.kind === 'timer-fired' ? fired : undefined,
    isFirst: first?.kind === 'campaign' && first.isFirst === true,
  }
}

/** Checks that the first to time out had a timer, and that no member it can reach has campaigned since it heard a leader. */
export function verifyFirst(campaign: TraceEventOf<'campaign'>, { sim }: ClaimCheckEvidence): boolean {
  const { member, id } = campaign
  const { fired, isFirst } = findCampaignStart(sim, member)
  if (isFirst !== (campaign.isFirst === true)) return false
  if (!isFirst || fired === undefined || comparePos(fired, campaign) !== 0)
    return !isFirst || fired !== undefined
  const earlier = sim.trace.since(0).filter((event) => event.id < Math.min(id, fired.id))
  const heard = earlier.findLast(
    (event) =>
      event.kind === 'received' &&
      event.to === member &&
      ['MsgHeartbeat', 'MsgApp', 'MsgSnap'].includes(event.type),
  )
  return !earlier.some(
    (event) =>
      event.kind === 'campaign' &&
      event.id > (heard?.id ?? -1) &&
      !sim.links.isCut(event.member, member) &&
      !sim.links.isCut(member, event.member),
  )
}

/** Checks the timers that an event lists against the members' state before its step. */
export function verifyTimers(
  { member: fired, timers }: TraceEventOf<'timer-fired'>,
  { sim, before }: ClaimCheckEvidence,
): boolean {
  return timers.every(({ member, timeout, left }) => {
    const [{ raft }, { tickMicros }] = [before(member), sim.member(member)]
    if (raft === null || timeout !== raft.randomizedElectionTimeout * tickMicros) return false
    const ticksLeft = raft.randomizedElectionTimeout - raft.electionElapsed
    return member === fired ? left === 0 : left <= Math.max(0, ticksLeft * tickMicros)
  })
}

/** Checks the table of an election against the members, at the step that decides it. */
export function verifyRace({ member, start, rows }: ElectionRace, seen: ClaimCheckEvidence): boolean {
  const { sim, before } = seen
  const { fired, isFirst } = findCampaignStart(sim, member)
  const raft = raftStatusOf(sim, member)
  const voters = [...(raft?.voters ?? []), ...(raft?.votersOutgoing ?? [])].map((id) => memberNameOf(sim, id))
  const isTrue = ({
    member: name,
    status,
    timer,
    hasStartedLater,
    last,
    isTooFarBehind,
    vote,
  }: RaceRow): boolean => {
    const was = name === member ? before(name).raft : raftStatusOf(sim, name)
    const drawn = fired?.timers.find((one) => one.member === name)
    const supporters = rows.filter((one) => one.status !== 'down' && !isLogBehind(last, one.last))
    return (
      voters.includes(name) &&
      status === sim.member(name).status &&
      timer?.timeout === drawn?.timeout &&
      timer?.left === drawn?.left &&
      hasStartedLater ===
        (timer !== null && timer.left > 0 && timer.timeout <= (rows[0]?.timer?.timeout ?? 0)) &&
      (was === null || (was.lastIndex === last.index && was.lastTerm === last.term)) &&
      (!isTooFarBehind || raft?.votersOutgoing.length !== 0 || supporters.length < raft.quorum) &&
      !(isTooFarBehind && name === member && raft?.role === 'leader') &&
      verifyVote(name, vote, member, seen)
    )
  }
  return start === (fired === undefined ? 'prompted' : isFirst ? 'first' : 'timeout') && rows.every(isTrue)
}

function verifyVote(
  voter: Name,
  vote: RaceRow['vote'],
  candidate: Name,
  { sim, before }: ClaimCheckEvidence,
): boolean {
  const events = sim.trace.since(0)
  const result = events.findLast((event) => event.kind === 'election' && event.member === candidate)
  if (result?.kind !== 'election') return false
  const votes = events.filter(
    (one) =>
      one.kind === 'vote' &&
      one.member === voter &&
      one.candidate === candidate &&
      one.term === result.term &&
      one.pre === result.pre,
  )
  const has = (granted: boolean): boolean =>
    votes.some((one) => one.kind === 'vote' && one.granted === granted)
  const wasCounted =
    before(candidate).raft?.votes.some(([id, granted]) => granted && memberNameOf(sim, id) === voter) ===
      true ||
    events.some(
      (one) => one.kind === 'tally' && one.voter === voter && one.granted && comparePos(one, result) === 0,
    )
  const raft = raftStatusOf(sim, voter)
  switch (vote.kind) {
    case 'own':
      return voter === candidate
    case 'counted':
      return wasCounted
    case 'late':
      return has(true) && !wasCounted
    case 'rejected':
      return !wasCounted && (has(false) || result.pre)
    case 'rival':
      return raft === null || (raft.term === result.term && memberNameOf(sim, raft.vote) === vote.rival)
    case 'none':
      return !wasCounted && sim.member(voter).status !== 'running'
    case 'pending':
    case 'cut-off':
      return !wasCounted && (result.pre || votes.length === 0)
  }
}
