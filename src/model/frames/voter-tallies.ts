import { clusterVoterSets, type VoterSet } from './voter-sets.ts'
import type { MemberView, World } from './world.ts'
import type { VoterTally, EntryReplicationStatus } from '../claims/claim.ts'
import type { Name } from '../input/input.ts'

type Pip = VoterTally['pips'][number]

/**
 * Builds one tally per half of the voter configuration, as the counting member sees it. Returns none if some voters
 * cannot be shown.
 */
export function tallyEachHalf(
  world: World,
  facts: Pick<VoterTally, 'of' | 'by' | 'term' | 'index'>,
  state: (name: Name) => Pip['state'],
): readonly VoterTally[] {
  const own = world.members.find(({ name }) => name === facts.by)?.voterSets ?? []
  if (own.some(({ isIncomplete }: VoterSet) => isIncomplete === true)) return []
  return (own.length > 0 ? own : clusterVoterSets(world)).flatMap(
    ({ names, quorum }: VoterSet): readonly VoterTally[] =>
      names.length === 0
        ? []
        : [{ kind: 'count', ...facts, quorum, pips: names.map((name) => ({ name, state: state(name) })) }],
  )
}

/** Tallies the votes that a candidate has received so far. */
export function tallyCurrentVotes({ name, ballots }: MemberView, world: World): readonly VoterTally[] {
  if (ballots === null) return []
  const { term, votes } = ballots
  return tallyEachHalf(world, { of: 'votes', by: name, term, index: 0 }, (voter) => {
    const vote = votes.find((one) => one.voter === voter)
    return vote === undefined ? 'missing' : vote.granted ? 'acked' : 'down'
  })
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
