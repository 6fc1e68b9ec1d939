/** What is true of a world, worked out apart from the code that chooses the captions. */
import { isNetworkLinkUp, reachableVoters } from '../../../src/model/frames/reachability.ts'
import { isRemovedMember, type MemberView, type World } from '../../../src/model/frames/world.ts'

export const findMember = ({ members }: World, name: string): MemberView =>
  members.find((one) => one.name === name)!
export const isUp = ({ status }: MemberView): boolean => status !== 'down'
export const is = (member: MemberView, role: MemberView['role'], term = member.term): boolean =>
  isUp(member) && member.role === role && member.term === term
export const termAt = ({ runs, last }: MemberView, index: number): number | undefined =>
  index > last.index ? undefined : runs.findLast((run) => run.index <= index)?.term
/** Returns the last index that a leader knows a follower to have. */
export const matchOf = (follower: MemberView, leader: MemberView): number =>
  leader.progress?.find(({ peer }) => peer === follower.name)?.match ?? Infinity
/** A member that has applied its own removal drops every proposal, and is about to exit. */
const hasLeft = (member: MemberView): boolean =>
  isRemovedMember(member) && member.voterSets.every(({ names }) => !names.includes(member.name))
export const running = (world: World): readonly MemberView[] =>
  world.members.filter((one) => one.status === 'running' && !hasLeft(one))
export const hasNoLeader = (world: World): boolean => running(world).every(({ role }) => role !== 'leader')
/** Returns whether a member exchanges messages with a majority of each half of its own configuration. */
export const reachesMajority = (member: MemberView, world: World): boolean =>
  member.voterSets.every(
    ({ names, quorum }) =>
      reachableVoters(member.name, world, [{ names, quorum }]).filter(
        (name) => !world.members.some((one) => one.name === name && hasLeft(one)),
      ).length >= quorum,
  )
export const hasMajority = (world: World): boolean =>
  running(world).some(
    (one) =>
      one.isVoter && one.voterSets.some(({ names }) => names.length > 0) && reachesMajority(one, world),
  )
/** A voter that has moved on to a later term no longer follows a leader that it can reach. */
export const leadsMajority = (leader: MemberView, world: World): boolean =>
  leader.voterSets.every((set) => {
    const reached = reachableVoters(leader.name, world, [set])
    return (
      world.members.filter(({ name, term }) => reached.includes(name) && term <= leader.term).length >=
      set.quorum
    )
  })
export const hasNoMajorityLeader = (world: World): boolean =>
  !running(world).some((one) => one.role === 'leader' && leadsMajority(one, world))

export const listLeaders = (world: World): readonly MemberView[] =>
  running(world).filter(({ role }) => role === 'leader')
export const leadsLatestTerm = (world: World, name: string, term: number): boolean =>
  is(findMember(world, name), 'leader', term) && listLeaders(world).every((one) => one.term <= term)
export const areLinked = (a: string, b: string, { links }: World): boolean =>
  isNetworkLinkUp(links, a, b) && isNetworkLinkUp(links, b, a)
