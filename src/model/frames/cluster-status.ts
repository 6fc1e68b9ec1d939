/** The state of the cluster as an observer sees it, which its members may not know yet. */
import type { Name } from '../name.ts'
import { isNetworkLinkUp, reachableVoters } from './reachability.ts'
import { clusterVoterSets, memberVoterSets, type VoterSet } from './voter-sets.ts'
import { isRemovedMember, type MemberView, type World } from './world.ts'

/**
 * The first of these that applies:
 * - `no-quorum`: no running voter exchanges messages with a majority of the voters.
 * - `electing`: that majority has no leader, and one of its members campaigns.
 * - `no-leader`: it has no leader.
 * - `split`: a running member is cut off from the leader.
 * - `healthy`: none of the above. Members may be down.
 */
type ClusterStatus = 'no-quorum' | 'electing' | 'no-leader' | 'split' | 'healthy'

interface VoterCount extends VoterSet {
  /** The voters that are running. A paused member does not count. */
  readonly up: readonly Name[]
  /** The running voters that the leader reaches or, without one, the voter that reaches the most. */
  readonly connected: readonly Name[]
}

export interface ClusterSummary {
  readonly status: ClusterStatus
  /** The leader of the connected majority, or null. A leader that is cut off does not count. */
  readonly leader: Name | null
  /** Without such a leader, the member that still acts as one, or null. One that has removed itself knows better. */
  readonly unaware: Name | null
  /** Whether `unaware` is running, but reaches no majority, while another member does. */
  readonly isAwaitingStepDown: boolean
  /** One count, or the incoming and the outgoing one of a joint configuration. */
  readonly sets: readonly [VoterCount, ...VoterCount[]]
  /** The member whose list is counted, or null if all members that have one agree. */
  readonly countedBy: Name | null
}

const summaries = new WeakMap<World, ClusterSummary>()

/**
 * Summarizes the cluster by the leader's member list or, without a leader, by that of the live member that has applied the most.
 * It is cached, because a caption is checked against hundreds of worlds, and asks about each several times.
 */
export function summarizeCluster(world: World): ClusterSummary {
  const known = summaries.get(world) ?? buildSummary(world)
  summaries.set(world, known)
  return known
}

function buildSummary(world: World): ClusterSummary {
  const informed = world.members
    .filter(({ voterSets }) => voterSets.some(({ names }) => names.length > 0))
    .toSorted((a, b) => Number(a.status === 'down') - Number(b.status === 'down') || b.applied - a.applied)
  const source = informed.find(({ name }) => name === world.cluster.leader) ?? informed[0]
  const sets = source === undefined ? clusterVoterSets(world) : memberVoterSets(source, world)
  const running = world.members.filter(({ status }) => status === 'running')
  const isMajority = (group: readonly MemberView[]): boolean =>
    sets.every(({ names, quorum }) => namesIn(group, names).length >= quorum)
  const rankByReach = (members: readonly MemberView[]) =>
    members
      .filter(({ name }) => sets.some(({ names }) => names.includes(name)))
      .map((member) => {
        const names = reachableVoters(member.name, world, sets)
        return { member, group: running.filter(({ name }) => names.includes(name)) }
      })
      .toSorted((a, b) => b.group.length - a.group.length)
  // A member of a later term no longer follows a leader.
  const led = rankByReach(running.filter(({ role }) => role === 'leader')).find(({ member, group }) =>
    isMajority(group.filter(({ term }) => term <= member.term)),
  )
  // Captions summarize every loaded frame, and most of those have a leader.
  const reaches = led === undefined ? rankByReach(running) : [led]
  const majorities = reaches.filter(({ group }) => isMajority(group))

  const findStatus = (): ClusterStatus => {
    if (majorities.length === 0) return 'no-quorum'
    if (led !== undefined)
      return running.some((one) => isCutOffFrom(one, led.member, world)) ? 'split' : 'healthy'
    return majorities.some(({ member }) => member.ballots !== null) ? 'electing' : 'no-leader'
  }
  const { group = [] } = majorities[0] ?? reaches[0] ?? {}
  const count = (set: VoterSet): VoterCount => ({
    ...set,
    up: namesIn(running, set.names),
    connected: namesIn(group, set.names),
  })
  const [first, ...rest] = sets
  const status = findStatus()
  const unaware =
    led === undefined
      ? (sets.flatMap(({ names }) => names).find((name) => name === world.cluster.leader) ?? null)
      : null
  const counted = count(first)
  const isInMajority = (name: Name): boolean => majorities.some(({ member }) => member.name === name)
  return {
    status,
    leader: led?.member.name ?? null,
    unaware,
    isAwaitingStepDown:
      status === 'no-leader' && counted.up.some((name) => name === unaware && !isInMajority(name)),
    sets: [counted, ...rest.map(count)],
    countedBy: new Set(informed.map(memberListKey)).size > 1 ? (source?.name ?? null) : null,
  }
}

function namesIn(members: readonly MemberView[], names: readonly Name[]): readonly Name[] {
  return names.filter((name) => members.some((member) => member.name === name))
}

/** Returns whether messages between a current member and a leader are lost in either direction. */
export function isCutOffFrom(member: MemberView, { name: leader }: MemberView, { links }: World): boolean {
  const isLinked = isNetworkLinkUp(links, leader, member.name) && isNetworkLinkUp(links, member.name, leader)
  return !isLinked && !isRemovedMember(member)
}

function memberListKey({ voterSets }: MemberView): string {
  return voterSets.map(({ names }) => names.toSorted().join()).join(' ')
}

/** Returns whether any member will start an election by itself. None does in a run with `manualElections`. */
export function hasElectionTimers({ members }: World): boolean {
  return members.some(({ timer }) => timer !== null)
}
