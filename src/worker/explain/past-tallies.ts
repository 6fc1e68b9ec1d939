/** Tallies the voters behind a past decision, for its why-card. */
import type { VoterTally } from '../../model/claims/claim.ts'
import type { TraceEventOf } from '../../model/events/trace.ts'
import { tallyEachHalf, voteStateOf, type Pip } from '../../model/frames/voter-tallies.ts'
import type { Name } from '../../model/name.ts'
import type { WhyCardInputs } from './explain-context.ts'
import { matchIndexOf } from '../../model/frames/voter-sets.ts'

/** Tallies the votes that a candidate had received when its election was decided. */
export function tallyElectionVotes(
  { member, term, pre, id }: TraceEventOf<'election'>,
  { world, past }: WhyCardInputs,
): readonly VoterTally[] {
  const votes: TraceEventOf<'tally'>[] = []
  for (let i = id; i >= past.firstRetainedId; i--) {
    const event = past.at(i)
    if (event.kind === 'campaign' && event.member === member) break
    if (event.kind === 'tally' && event.member === member && event.term === term && event.pre === pre)
      votes.unshift(event)
  }
  return tallyEachHalf(world, { of: 'votes', by: member, term, index: 0 }, (name) => voteStateOf(name, votes))
}

/** Tallies the voters whose match index had reached an entry when the leader committed it. */
export function tallyAcksAtCommit(
  { member, term, to, voters }: TraceEventOf<'committed'>,
  { world }: WhyCardInputs,
): readonly VoterTally[] {
  const leader = world.members.find(({ name }) => name === member)
  if (leader?.progress == null || leader.term !== term) return []
  const counts = tallyEachHalf(world, { of: 'logs', by: member, term, index: to }, (name) =>
    matchIndexOf(leader, name) >= to ? 'acked' : 'missing',
  )
  // Other members may already have applied a membership change while the leader still counts the old voters.
  const isNewer = counts.length === 1 && counts[0]?.pips.length !== voters
  return isNewer ? [] : counts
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
