/** How far a member's log is behind, as an observer sees it. */
import { reachableVoters } from './reachability.ts'
import { type MemberView, type World, termAtIndex } from './world.ts'

export interface LogLag {
  /** The index of the first committed entry that the member lacks. */
  readonly next: number
  /** Whether it has another entry at that index. */
  readonly hasDiverged: boolean
  /** The number of committed entries that it lacks. */
  readonly committed: number
  /** The number of entries that it lacks, committed or not, of the leader's log or else of the most up-to-date one. */
  readonly entries: number
}

/** Returns null unless a member lacks a committed entry that another member of its cluster still has. */
export function findLogLag(member: MemberView, world: World): LogLag | null {
  const matched = findLastCommittedMatch(member, world)
  if (matched === world.cluster.committed.last) return null
  const isLeader = ({ name }: MemberView): number => Number(name === world.cluster.leader)
  const [ahead] = world.members
    .filter(({ clusterId }) => clusterId === member.clusterId)
    .map((peer) => ({ peer, matched: findLastCommittedMatch(peer, world) }))
    .toSorted(
      (a, b) =>
        b.matched - a.matched ||
        isLeader(b.peer) - isLeader(a.peer) ||
        b.peer.last.term - a.peer.last.term ||
        b.peer.last.index - a.peer.last.index,
    )
  if (ahead === undefined || ahead.matched === matched) return null
  // With a rule off, the member may have committed entries of its own.
  let common = matched
  while (conflictsAt(member, ahead.peer, common)) common--
  return {
    next: common + 1,
    hasDiverged: member.last.index > common,
    committed: ahead.matched - common,
    entries: ahead.peer.last.index - common,
  }
}

/** Returns the index up to which a member's log agrees with the committed one. */
function findLastCommittedMatch(member: MemberView, { cluster: { committed } }: World): number {
  const log = { runs: committed.runs, firstIndex: 1, last: { index: committed.last, term: 0 } }
  let matched = Math.min(member.last.index, committed.last)
  while (matched > member.commit && conflictsAt(member, log, matched)) matched--
  return matched
}

type Log = Parameters<typeof termAtIndex>[0]

/** Returns whether both logs have an entry at `index`, and these differ. */
function conflictsAt(a: Log, b: Log, index: number): boolean {
  const [own, other] = [termAtIndex(a, index), termAtIndex(b, index)]
  return own !== other && own > 0 && other > 0
}

/** Returns the index of the entry that a member needs next, if the leader has compacted it and must send a snapshot. Otherwise null. */
export function findCompactedNeed(member: MemberView, world: World): number | null {
  const next = findLogLag(member, world)?.next ?? Infinity
  return world.members.some(({ name, firstIndex }) => name === world.cluster.leader && next < firstIndex)
    ? next
    : null
}

/** Returns whether a voter lacks committed entries that no leader is in a position to send it. */
export function isLeftBehind(member: MemberView, world: World): boolean {
  const { leader } = world.cluster
  if (!member.isVoter || member.unstarted || findLogLag(member, world) === null) return false
  return leader === null || !reachableVoters(leader, world).includes(member.name)
}
