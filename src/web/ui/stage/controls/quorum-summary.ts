import type { Name } from '../../../../model/name.ts'
import { largestConnectedGroup } from '../../../../model/frames/reachability.ts'
import { clusterVoterSets, memberVoterSets } from '../../../../model/frames/voter-sets.ts'
import type { MemberView, World } from '../../../../model/frames/world.ts'
import { countPips, countQuorum, type QuorumCount } from '../../../../model/frames/voter-tallies.ts'

interface VoterCount extends QuorumCount {
  /** Voters that are running. A paused member does not count. */
  readonly up: number
  readonly voters: number
}

export interface QuorumSummary {
  /** One count, or the incoming and the outgoing one of a joint configuration. */
  readonly sets: readonly [VoterCount, ...VoterCount[]]
  /** The member whose list is counted, or null if all members that have one agree. */
  readonly countedBy: Name | null
  /** The most running voters that one voter can reach, including itself. */
  readonly connected: number
}

/** Counts the running voters by the leader's member list or, without a leader, by that of the live member that has applied the most. */
export function summarizeQuorum(world: World): QuorumSummary {
  const informed = world.members
    .filter(({ voterSets }) => voterSets.some(({ names }) => names.length > 0))
    .toSorted((a, b) => Number(a.status === 'down') - Number(b.status === 'down') || b.applied - a.applied)
  const source = informed.find(({ name }) => name === world.cluster.leader) ?? informed[0]
  const sets = source === undefined ? clusterVoterSets(world) : memberVoterSets(source, world)
  const [first, ...rest] = countQuorum(sets, (voter) =>
    world.members.some(({ name, status }) => name === voter && status === 'running') ? 'acked' : 'down',
  )
  const count = (one: QuorumCount): VoterCount => ({ ...one, up: countPips(one), voters: one.pips.length })
  const isDisputed = new Set(informed.map(memberListKey)).size > 1
  const isSplit = world.links.groups !== null || world.links.cuts.length > 0
  return {
    sets: [count(first), ...rest.map(count)],
    countedBy: isDisputed ? (source?.name ?? null) : null,
    connected: isSplit ? largestConnectedGroup(sets[0].names, world).length : count(first).up,
  }
}

/** Returns the number of lines that the quorum display shows below its count. */
export function countQuorumNotes(world: World): number {
  const { sets, countedBy, connected } = summarizeQuorum(world)
  const notes = [sets.length > 1, countedBy !== null, connected < sets[0].up, world.violations.length > 0]
  return notes.filter(Boolean).length
}

function memberListKey({ voterSets }: MemberView): string {
  return voterSets.map(({ names }) => names.toSorted().join()).join(' ')
}
