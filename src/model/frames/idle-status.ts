import { clusterVoterSets } from './voter-sets.ts'
import { largestConnectedGroup } from './reachability.ts'
import type { MemberView, World } from './world.ts'
import type { IdleClusterStatus } from '../claims/claim.ts'
import type { Name } from '../name.ts'

/** Returns the cluster's status for when there is no event to narrate: which member is leader, or why there is none. */
export function getIdleClusterStatus(world: World): IdleClusterStatus {
  const running = world.members.filter(({ status }) => status === 'running')
  const down = findShortfall(world, (names) => running.filter(({ name }) => names.includes(name)).length)
  if (down !== null) {
    const { counted, ...rest } = down
    return { kind: 'idle', state: 'no-quorum', running: counted, ...rest }
  }
  const { leader } = world.cluster
  // Use the leader's own term, since another member may have moved to a later one.
  const leading = world.members.find(({ name }) => name === leader)
  const term = leading?.term ?? 0
  if (leader !== null) {
    // A member that has just voted for the leader supports it, even though it has not heard of the win yet.
    const followers = running.filter(
      (one) =>
        one.term === term &&
        (one.lead === leader || (one.vote === leader && one.role === 'follower' && one.last.term < term)),
    )
    const alone = findShortfall(world, (names) => followers.filter(({ name }) => names.includes(name)).length)
    if (alone !== null) {
      const { counted, ...rest } = alone
      return { kind: 'idle', state: 'isolated-leader', leader, term, followers: counted, ...rest }
    }
  }
  const voters = running.filter(({ isVoter }) => isVoter)
  const isShort = ({ voterSets: [own, outgoing] }: MemberView): boolean =>
    own !== undefined &&
    outgoing === undefined &&
    own.isIncomplete !== true &&
    own.names.length > 0 &&
    running.filter(({ name }) => own.names.includes(name)).length < own.quorum
  const [first] = voters
  const [own] = first?.voterSets ?? []
  if (leader === null && first !== undefined && own !== undefined && voters.every(isShort))
    return {
      kind: 'idle',
      state: 'outdated-list',
      member: first.name,
      voters: own.names.length,
      quorum: own.quorum,
    }
  const apart = findShortfall(world, (names) => largestConnectedGroup(names, world).length)
  if (apart !== null) {
    const { counted, ...rest } = apart
    return { kind: 'idle', state: 'apart', together: counted, ...rest }
  }
  if (leader !== null) {
    if (leading !== undefined && isBlockedOnFsync(leading))
      return { kind: 'idle', state: 'stuck', leader, term }
    const staleLeaders = world.members.filter((one) => one.believesItLeads && one !== leading)
    return {
      kind: 'idle',
      state: 'led',
      leader,
      term,
      staleLeaders: staleLeaders.map(({ name }) => name),
    }
  }
  const candidates = running.filter(({ ballots }) => ballots !== null).map(({ name }) => name)
  return candidates.length > 0
    ? { kind: 'idle', state: 'asked', candidates }
    : { kind: 'idle', state: 'waiting', stuck: running.filter(isBlockedOnFsync).map(({ name }) => name) }
}

/** Returns whether a member's Raft loop is blocked on an fsync that takes longer than a tick. */
export function isBlockedOnFsync({ disk: { sync }, tickMicros }: MemberView): boolean {
  return sync !== null && sync.doneAt - sync.startedAt > tickMicros
}

/** Returns the first half of the voter configuration whose count falls short of its quorum, or null if none does. */
function findShortfall(world: World, count: (names: readonly Name[]) => number) {
  for (const { names, quorum } of clusterVoterSets(world)) {
    const counted = count(names)
    if (counted < quorum) return { counted, voters: names.length, quorum }
  }
  return null
}
