import { memberVoterSets } from '../../model/protocol/view/voter-sets.ts'
import { reachableVoters } from '../../model/protocol/view/reachability.ts'
import type { MemberView, World } from '../../model/protocol/view/world.ts'
import { commitNeedleAngle } from './member-glyph.ts'
import { boxAround, boxPath, type Point } from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { shapeMark, type Mark } from './mark.ts'
import { highestLogIndex, isRemovedMember } from './member-marks.ts'
import type { MemberLabelText } from './member-labels.ts'
import type { StageTexts } from './scene-texts.ts'

/**
 * Returns whether a member is a running leader that cannot exchange messages with a quorum of its own configuration.
 */
export function isLeaderCutOff(member: MemberView, world: World): boolean {
  if (member.role !== 'leader' || member.status !== 'running') return false
  const voterSets = memberVoterSets(member, world)
  const reached = reachableVoters(member.name, world, voterSets)
  return voterSets.some(({ names, quorum }) => names.filter((name) => reached.includes(name)).length < quorum)
}

export function memberLabelTexts(
  world: World,
  layout: StageLayout,
  texts: StageTexts,
): readonly MemberLabelText[] {
  if (layout.sizeClass === 'small') return []
  const hi = highestLogIndex(world)
  return world.members.flatMap((member) => {
    if (isRemovedMember(member))
      return [{ member: member.name, role: texts.role(member, false), details: '', tall: false }]
    const cutOff = isLeaderCutOff(member, world)
    const voterSets = memberVoterSets(member, world)
    const [{ names, quorum }] = voterSets
    const quorumInfo = { leader: world.cluster.leader, voters: names.length, quorum }
    const details = texts.details(member, reachableVoters(member.name, world, voterSets).length, quorumInfo)
    const tall = member.role !== 'follower' && member.status !== 'down'
    const role = texts.role(member, cutOff)
    if (layout.sizeClass === 'full' && layout.size.isPresenting !== true) {
      const unseen = member.commit > 0 && commitNeedleAngle(member.commit, hi) === null
      const all = unseen ? `${details} · ${texts.commit(member.commit)}` : details
      return [{ member: member.name, role, details: all, tall }]
    }
    const plain = member.role === 'follower' && member.status === 'running' && !member.isLearner
    const isCampaigning = member.ballots !== null && details !== ''
    if (plain) return []
    // On a phone, use two lines: a single long one would cross the routes of the vote messages.
    if (isCampaigning && layout.size.isPresenting !== true)
      return [{ member: member.name, role, details, tall }]
    return [{ member: member.name, role: isCampaigning ? `${role} · ${details}` : role, details: '', tall }]
  })
}

/** Returns a point on the minority side of a two-way partition. Empty if both sides or neither have a quorum. */
export function minoritySidePoints(
  world: World,
  layout: StageLayout,
  planned: World['links']['groups'],
): readonly Point[] {
  const groups = planned ?? world.links.groups
  if (groups?.length !== 2) return []
  const voters = new Set(world.members.filter((member) => member.isVoter).map((member) => member.name))
  const weak = groups.filter(
    (group) => group.filter((name) => voters.has(name)).length < world.cluster.quorum,
  )
  if (weak.length === 2) return []
  return weak.flatMap((group) => {
    const spot = group.map((name) => layout.positions.get(name)).find((one) => one !== undefined)
    return spot === undefined ? [] : [spot]
  })
}

/**
 * Draws a crossed square on each member involved in an invariant violation. Nothing else on the stage uses this color.
 */
export function violationMarks(world: World, layout: StageLayout): readonly Mark[] {
  const names = new Set(world.violations.flatMap((violation) => violation.members))
  return [...names].flatMap((name) => {
    const spot = layout.positions.get(name)
    if (spot === undefined) return []
    const side = 13 * Math.max(0.7, layout.k)
    const at = { x: spot.x + 58 * layout.k, y: spot.y - 58 * layout.k }
    const box = boxPath(boxAround({ x: 0, y: 0 }, 2 * side, 2 * side))
    const cross = `M${-side / 2} ${-side / 2}L${side / 2} ${side / 2}M${side / 2} ${-side / 2}L${-side / 2} ${side / 2}`
    return [
      shapeMark(`violation:${name}`, box, { ...at, z: 72, fill: 'bad', stroke: 'bg0', width: 2 }),
      shapeMark(`violation:${name}:cross`, cross, { ...at, z: 73, stroke: 'bg0', width: 3 }),
    ]
  })
}
