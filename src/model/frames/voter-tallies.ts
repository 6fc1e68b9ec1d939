/** Counts voters toward a quorum, for the stage, captions and cards alike. */
import {
  clusterVoterSets,
  createVoterSet,
  matchIndexOf,
  memberVoterSets,
  type VoterSet,
} from './voter-sets.ts'
import type { MemberView, World } from './world.ts'
import type { VoterTally, EntryReplicationStatus } from '../claims/claim.ts'
import type { Name } from '../name.ts'

/**
 * A voter and its state in a count. Only `acked` counts toward the quorum. `stored` has the entry but has not
 * acknowledged it, `missing` has not responded, and `down` is not running or has rejected the request.
 */
export type Pip = VoterTally['pips'][number]

/** The state of each voter in one voter set, and how many of them make a quorum. */
export type QuorumCount = Pick<VoterTally, 'pips' | 'quorum'>

/** One count, or the incoming and the outgoing one of a joint configuration. Each needs its own quorum. */
export type QuorumCounts = readonly [QuorumCount, ...QuorumCount[]]

type VoterSets = readonly [VoterSet, ...VoterSet[]]
type Ballots = NonNullable<MemberView['ballots']>
type Vote = Pick<Ballots['votes'][number], 'voter' | 'granted'>

/** Counts each voter set separately. A voter in both halves of a joint configuration counts in both. */
export function countQuorum(
  [first, ...rest]: VoterSets,
  stateOf: (voter: Name) => Pip['state'],
): QuorumCounts {
  const count = ({ names, quorum }: VoterSet): QuorumCount => ({
    quorum,
    pips: names.map((name) => ({ name, state: stateOf(name) })),
  })
  return [count(first), ...rest.map(count)]
}

/** Returns the number of voters in a state: by default, those that count toward the quorum. */
export function countPips({ pips }: Pick<QuorumCount, 'pips'>, state: Pip['state'] = 'acked'): number {
  return pips.filter((pip) => pip.state === state).length
}

/** Counts the voters that a leader knows to have the entry at `index` on disk. */
export function countAcks(leader: MemberView, index: number, world: World): QuorumCounts {
  return countQuorum(memberVoterSets(leader, world), (voter) =>
    matchIndexOf(leader, voter) >= index ? 'acked' : 'missing',
  )
}

/**
 * Counts a candidate's votes: those of its election, or `past` once that is over. Its own vote is included at once,
 * although Raft counts it only when it is on disk.
 */
export function countVotes(candidate: MemberView, world: World, past: readonly Vote[] = []): QuorumCounts {
  const { name, ballots } = candidate
  return countQuorum(
    ballots === null ? memberVoterSets(candidate, world) : ballotVoterSets(ballots),
    (voter) => (voter === name ? 'acked' : voteStateOf(voter, ballots?.votes ?? past)),
  )
}

function ballotVoterSets({ voters, quorum, outgoing }: Ballots): VoterSets {
  return [{ names: voters, quorum }, ...(outgoing.length > 0 ? [createVoterSet(outgoing)] : [])]
}

/** Returns a voter's state in an election, given the responses so far. */
export function voteStateOf(voter: Name, votes: readonly Vote[]): Pip['state'] {
  const vote = votes.find((one) => one.voter === voter)
  return vote === undefined ? 'missing' : vote.granted ? 'acked' : 'down'
}

/**
 * Builds one tally per half of the voter configuration, as the counting member sees it. Returns none if some voters
 * cannot be shown.
 */
export function tallyEachHalf(
  world: World,
  facts: Pick<VoterTally, 'of' | 'by' | 'term' | 'index'>,
  state: (name: Name) => Pip['state'],
): readonly VoterTally[] {
  const member = world.members.find(({ name }) => name === facts.by)
  const sets = member === undefined ? clusterVoterSets(world) : memberVoterSets(member, world)
  if (member?.voterSets.some(({ isIncomplete }: VoterSet) => isIncomplete === true) === true) return []
  return countQuorum(sets, state)
    .filter(({ pips }) => pips.length > 0)
    .map((count) => ({ kind: 'count', ...facts, ...count }))
}

/** Tallies the votes that a candidate has received so far. */
export function tallyCurrentVotes({ name, ballots }: MemberView, world: World): readonly VoterTally[] {
  if (ballots === null) return []
  const { term, votes } = ballots
  return tallyEachHalf(world, { of: 'votes', by: name, term, index: 0 }, (voter) => voteStateOf(voter, votes))
}

/**
 * Tallies the voters that have an entry on disk. While a leader is still replicating it, acknowledged copies are
 * distinguished from those merely stored.
 */
export function tallyVotersWithEntry(
  { index, term, fate, leader, counted, holders }: EntryReplicationStatus,
  world: World,
): readonly VoterTally[] {
  const counts = leader !== null && !['committed', 'superseded', 'lost'].includes(fate)
  const acked = counts ? counted : holders
  return tallyEachHalf(world, { of: 'disks', by: counts ? leader : null, term, index }, (name) =>
    acked.includes(name)
      ? 'acked'
      : holders.includes(name)
        ? 'stored'
        : statusOf(world, name) === 'down'
          ? 'down'
          : 'missing',
  )
}

/** Tallies the voters whose process is running. */
export function tallyRunningVoters(world: World): readonly VoterTally[] {
  return tallyEachHalf(world, { of: 'processes', by: null, term: world.cluster.term, index: 0 }, (name) => {
    const status = statusOf(world, name)
    return status === 'running' ? 'acked' : status === 'unstarted' ? 'missing' : 'down'
  })
}

function statusOf(world: World, name: Name): 'running' | 'paused' | 'down' | 'unstarted' {
  const member = world.members.find((one) => one.name === name)
  return member?.unstarted === true ? 'unstarted' : (member?.status ?? 'down')
}
