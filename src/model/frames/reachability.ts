import type { Name } from '../name.ts'
import { clusterVoterSets, memberVoterSets, type VoterSet } from './voter-sets.ts'
import { type MemberView, type NetworkLinksView, type World, termAtIndex } from './world.ts'

/** Returns whether messages from `from` can reach `to`. A member that is in no partition group reaches everyone. */
export function isNetworkLinkUp(links: NetworkLinksView, from: Name, to: Name): boolean {
  if (links.cuts.some((cut) => cut.from === from && cut.to === to)) return false
  const group = (name: Name): number => links.groups?.findIndex((names) => names.includes(name)) ?? -1
  const [here, there] = [group(from), group(to)]
  return here === there || here < 0 || there < 0
}

/**
 * Returns the running voters that a member can exchange messages with, including itself. A leader can count on only
 * these.
 */
export function reachableVoters(
  name: Name,
  world: World,
  voterSets: readonly VoterSet[] = clusterVoterSets(world),
): readonly Name[] {
  const { members, links } = world
  const clusterId = members.find((one) => one.name === name)?.clusterId
  const voters = voterSets.flatMap((half) => half.names)
  const reached = members.filter(
    (other) =>
      voters.includes(other.name) &&
      other.status === 'running' &&
      // Members of different clusters reject each other's messages.
      other.clusterId === clusterId &&
      (other.name === name ||
        (isNetworkLinkUp(links, name, other.name) && isNetworkLinkUp(links, other.name, name))),
  )
  return reached.map((one) => one.name)
}

/** Returns whether a member is a running leader that cannot reach a quorum of its own configuration. */
export function isLeaderCutOff(member: MemberView, world: World): boolean {
  if (member.role !== 'leader' || member.status !== 'running') return false
  const voterSets = memberVoterSets(member, world)
  const reached = reachableVoters(member.name, world, voterSets)
  return voterSets.some(({ names, quorum }) => names.filter((name) => reached.includes(name)).length < quorum)
}

/**
 * Returns the largest subset of `names` that any one voter can reach, including itself. This bounds the votes and
 * acknowledgments a leader can get.
 */
export function largestConnectedGroup(names: readonly Name[], world: World): readonly Name[] {
  return reaches(world)
    .map((reach) => names.filter((name) => reach.names.includes(name)))
    .reduce((largest, reached) => (reached.length > largest.length ? reached : largest), [])
}

/**
 * Returns how many more voters can fail, in the worst case, while the cluster can still commit. -1 if it already
 * cannot.
 */
export function remainingFailureTolerance(world: World): number {
  const [{ names, quorum }] = clusterVoterSets(world)
  if (names.length === 0) return 0
  // Which voters fail matters only when individual links are cut.
  if (world.links.cuts.length === 0) return Math.max(-1, largestConnectedGroup(names, world).length - quorum)
  return searchTolerance(reaches(world), quorum, 0)
}

interface Reach {
  readonly of: Name
  readonly names: readonly Name[]
}

function reaches(world: World): readonly Reach[] {
  const voters = clusterVoterSets(world).flatMap((half) => half.names)
  return world.members
    .filter(({ name, status }) => status === 'running' && voters.includes(name))
    .map(({ name }) => ({ of: name, names: reachableVoters(name, world) }))
}

/** Computes the failure tolerance by trying every set of failed voters once. Voters before index `from` stay up. */
function searchTolerance(reached: readonly Reach[], quorum: number, from: number): number {
  if (!reached.some(({ names }) => names.length >= quorum)) return -1
  const after = reached.slice(from).map((gone, i) => {
    const left = reached
      .filter((one) => one !== gone)
      .map(({ of, names }) => ({ of, names: names.filter((name) => name !== gone.of) }))
    return searchTolerance(left, quorum, from + i)
  })
  return 1 + Math.min(...after)
}

/** Returns the side of a partition that has a quorum of running voters, if any. */
export function findQuorumSide(
  sides: readonly (readonly Name[])[],
  world: World,
): readonly Name[] | undefined {
  const running = world.members.filter(({ status }) => status === 'running')
  return sides.find((side) => {
    const here = running.filter(({ name }) => side.includes(name))
    // Members may disagree about the configuration, so each one counts by its own.
    return here.some((member) =>
      memberVoterSets(member, world).every(
        ({ names, quorum }) => here.filter(({ name }) => names.includes(name)).length >= quorum,
      ),
    )
  })
}

/** Returns how many committed entries a member lacks. Those that conflict with the committed log do not count as present. */
export function countEntriesBehind(member: MemberView, { cluster: { committed } }: World): number {
  const log = { runs: committed.runs, firstIndex: 1, last: { index: committed.last, term: 0 } }
  let matched = Math.min(member.last.index, committed.last)
  const differs = (index: number): boolean =>
    ![0, termAtIndex(member, index)].includes(termAtIndex(log, index))
  while (matched > member.commit && matched >= member.firstIndex && differs(matched)) matched--
  return committed.last - matched
}

/** Returns the index of the entry that a member needs next, if the leader has compacted it and must send a snapshot. Otherwise null. */
export function findCompactedNeed(member: MemberView, world: World): number | null {
  const { leader, committed } = world.cluster
  const behind = countEntriesBehind(member, world)
  const next = committed.last - behind + 1
  return behind > 0 && world.members.some(({ name, firstIndex }) => name === leader && next < firstIndex)
    ? next
    : null
}

/** Returns whether a voter lacks committed entries that no leader is in a position to send it. */
export function isLeftBehind(member: MemberView, world: World): boolean {
  const { leader } = world.cluster
  if (!member.isVoter || member.unstarted || countEntriesBehind(member, world) === 0) return false
  return leader === null || !reachableVoters(leader, world).includes(member.name)
}
