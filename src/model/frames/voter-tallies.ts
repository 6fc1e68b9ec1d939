import { clusterVoterSets, type VoterSet } from './voter-sets.ts'
import type { MemberView, World } from './world.ts'
import type { VoterTally, EntryReplicationStatus } from '../claims/claim.ts'
import type { Name } from '../input/input.ts'
import type { TraceEventOf } from '../events/trace.ts'
import type { WhyCardInputs } from '../../worker/explain/explain-context.ts'

type Pip = VoterTally['pips'][number]

/**
 * Builds one tally per half of the voter configuration, as the counting member sees it. Returns none if some voters
 * cannot be shown.
 */
function tallyEachHalf(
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

/** Tallies the votes that a candidate had received when its election was decided. */
export function tallyElectionVotes(
  { member, term, pre, id }: TraceEventOf<'election'>,
  { world, past }: WhyCardInputs,
): readonly VoterTally[] {
  const votes = new Map<Name, boolean>()
  for (let i = id; i >= past.firstRetainedId; i--) {
    const event = past.at(i)
    if (event.kind === 'campaign' && event.member === member) break
    if (event.kind === 'tally' && event.member === member && event.term === term && event.pre === pre)
      votes.set(event.voter, event.granted)
  }
  return tallyEachHalf(world, { of: 'votes', by: member, term, index: 0 }, (name) => {
    const granted = votes.get(name)
    return granted === undefined ? 'missing' : granted ? 'acked' : 'down'
  })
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

/** Tallies the voters whose match index had reached an entry when the leader committed it. */
export function tallyAcksAtCommit(
  { member, term, to, voters }: TraceEventOf<'committed'>,
  { world }: WhyCardInputs,
): readonly VoterTally[] {
  const leader = world.members.find(({ name }) => name === member)
  if (leader?.progress == null || leader.term !== term) return []
  const known = new Map([
    [member, leader.durable],
    ...leader.progress.map(({ peer, match }) => [peer, match] as const),
  ])
  const counts = tallyEachHalf(world, { of: 'logs', by: member, term, index: to }, (name) =>
    (known.get(name) ?? 0) >= to ? 'acked' : 'missing',
  )
  // Other members may already have applied a membership change while the leader still counts the old voters.
  const isNewer = counts.length === 1 && counts[0]?.pips.length !== voters
  return isNewer ? [] : counts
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

/**
 * Tallies which voters would be connected to the requested member after a rejected membership change. A new voter comes
 * last.
 */
export function tallyVotersForRejectedReconfig(
  event: TraceEventOf<'member-change-rejected'>,
  { world }: WhyCardInputs,
): readonly VoterTally[] {
  const { member, what, subject, connected, missing, quorum } = event
  const leaves = what.verb === 'member-remove' ? subject : null
  const pips = world.cluster.memberships
    .filter(({ name }) => name !== leaves && (connected.includes(name) || missing.includes(name)))
    .map(({ name, unstarted }): Pip => ({
      name,
      state: connected.includes(name) ? 'acked' : unstarted ? 'missing' : 'down',
    }))
  const joins = (what.verb === 'member-add' && !what.learner) || what.verb === 'member-promote'
  if (joins && !pips.some(({ name }) => name === subject)) pips.push({ name: subject, state: 'missing' })
  return [{ kind: 'count', of: 'connections', by: member, pips, quorum, term: world.cluster.term, index: 0 }]
}

function statusOf(world: World, name: Name): 'running' | 'paused' | 'down' | 'unstarted' {
  const member = world.members.find((one) => one.name === name)
  return member?.unstarted === true ? 'unstarted' : (member?.status ?? 'down')
}
