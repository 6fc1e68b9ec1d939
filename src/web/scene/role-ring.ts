import { quorumSize } from '../../base/quorum.ts'
import type { ElectionVotesView, MemberView } from '../../model/protocol/view/world.ts'
import type { SimMicros } from '../../model/position.ts'
import {
  arcPath,
  boxPath,
  circlePath,
  polarToPoint,
  sectorPath,
  radialLinePath,
  type Box,
  type Point,
} from './geometry.ts'
import type { GlyphSizeClass } from './layout.ts'
import { termColorIfShown, termLineColor, shapeMark, textMark, type Mark, type ColorToken } from './mark.ts'
import { isFullDetail, STAGE_LAYERS, type StageLayer } from '../../model/protocol/view/layers.ts'

/** SVG path of the leader icon (a crown), with its base at the origin. */
const LEADER_ICON = 'M-11 0V-12L-5.5-5.5L0-14L5.5-5.5L11-12V0Z'

/** Returns the box of the leader icon for a member at the given position. Labels must not cover it. */
export function leaderIconBox({ x, y }: Point, k: number): Box {
  return { x: x - 11 * k, y: y - 89 * k, width: 22 * k, height: 14 * k }
}

/** Radius in pixels of the election timer arc and the CheckQuorum arc. */
const TIMER_RADIUS = 65

/** Draws the static part of the ring that shows a member's role, centered on the origin at scale 1. */
export function roleRingMarks(
  member: MemberView,
  k: number,
  sizeClass: GlyphSizeClass,
  layers: readonly StageLayer[] = STAGE_LAYERS,
): readonly Mark[] {
  const id = `member:${member.name}:ring`
  if (!isFullDetail({ layers })) return member.status === 'down' ? [] : simpleRingMarks(member, layers, id)
  const paused = member.status === 'paused' ? pauseBadge(id) : []
  if (member.status === 'down')
    return [shapeMark(id, circlePath(TIMER_RADIUS), { z: 22, stroke: 'l2', width: 1.5 })]
  return [...roleMarks(member, k, sizeClass, id), ...paused]
}

/** Draws the dotted ring of a removed member, whether or not its process is running. */
export function removedMemberRingMarks({ name }: MemberView): readonly Mark[] {
  const dotted = { dash: [0.1, 6], round: true } as const
  return [
    shapeMark(`member:${name}:ring`, circlePath(TIMER_RADIUS), {
      z: 22,
      stroke: 'i3',
      width: 2.5,
      ...dotted,
    }),
  ]
}

/** Draws the role ring in the simplified view, with only the layers introduced so far: timer, votes and leader icon. */
function simpleRingMarks(member: MemberView, layers: readonly StageLayer[], id: string): readonly Mark[] {
  const hue = termColorIfShown(layers, member.term)
  if (member.role === 'leader')
    return layers.includes('crown')
      ? [shapeMark(`${id}:crown`, LEADER_ICON, { z: 29, y: -75, fill: hue })]
      : []
  const { ballots } = member
  if (member.role !== 'follower' && ballots !== null && layers.includes('votes')) {
    const { inner, outer } = ONE_RING
    // Always show the candidate's own vote, although Raft counts it only once it is on disk.
    const others = ballots.votes.filter(({ voter }) => voter !== member.name)
    const votes = [{ voter: member.name, granted: true }, ...others]
    return layoutVoteSectors({ ...ballots, votes }).map(({ voter, state, from, to }) =>
      shapeMark(`${id}:ballot:${voter}`, sectorPath(inner + 1.5, outer, from + 2, to - 2), {
        z: 23,
        fill: state === 'granted' ? hue : 'bg3',
      }),
    )
  }
  if (!layers.includes('timer')) return []
  const track = shapeMark(`${id}:track`, circlePath(TIMER_RADIUS), { z: 22, stroke: 'bg3', width: 6 })
  // The candidate's timer has expired.
  return member.role === 'follower' ? [track] : [track, ...beadMarks(`${id}:timer`, 0, hue, 1)]
}

function roleMarks(member: MemberView, k: number, sizeClass: GlyphSizeClass, id: string): readonly Mark[] {
  const hue = termLineColor(member.term)
  if (member.isLearner) {
    return [
      shapeMark(id, arcPath(71, 0, 180), { z: 22, stroke: hue, width: 2.5, round: true }),
      ticks(id, sizeClass),
    ]
  }
  switch (member.role) {
    case 'leader':
      return [
        shapeMark(`${id}:outer`, circlePath(71), { z: 22, stroke: hue, width: 2.5 }),
        shapeMark(`${id}:inner`, circlePath(60), { z: 22, stroke: hue, width: 2.5 }),
        shapeMark(`${id}:crown`, LEADER_ICON, { z: 29, y: -75, fill: hue }),
      ]
    case 'candidate':
      return [
        shapeMark(id, circlePath(candidateRadius(member)), { z: 22, stroke: hue, width: 2.5, dash: [7, 5] }),
        ...ballotMarks(member, k, sizeClass, id),
      ]
    case 'pre-candidate':
      return [
        shapeMark(id, circlePath(candidateRadius(member)), {
          z: 22,
          stroke: hue,
          width: 3,
          dash: [0.1, 7],
          round: true,
        }),
        ...ballotMarks(member, k, sizeClass, id),
      ]
    case 'follower':
      return [ticks(id, sizeClass)]
  }
}

/** Draws the timer's tick marks: at full size, twenty per circle of two election timeouts, with every fifth longer. */
function ticks(id: string, sizeClass: GlyphSizeClass): Mark {
  const every = sizeClass === 'full' ? 18 : sizeClass === 'plain' ? 45 : 90
  const d: string[] = []
  for (let angle = 0; angle < 360; angle += every) {
    d.push(
      angle % 90 === 0
        ? radialLinePath(TIMER_RADIUS - 4, TIMER_RADIUS + 4, angle)
        : radialLinePath(TIMER_RADIUS - 2, TIMER_RADIUS + 2, angle),
    )
  }
  return shapeMark(`${id}:ticks`, d.join(''), { z: 22, stroke: 'l3', width: 1.2 })
}

/**
 * One voter's sector of the vote ring, in degrees. Granted votes run clockwise from 12 o'clock, rejected ones
 * counterclockwise, and pending ones lie between.
 */
export interface VoteRingSector {
  readonly voter: string
  readonly state: 'granted' | 'refused' | 'open'
  readonly from: number
  readonly to: number
}

export function layoutVoteSectors(
  ballots: Pick<ElectionVotesView, 'voters' | 'votes'>,
): readonly VoteRingSector[] {
  const { voters } = ballots
  const wide = 360 / Math.max(1, voters.length)
  const votes = ballots.votes.filter((vote) => voters.includes(vote.voter))
  const granted = votes.filter((vote) => vote.granted).map((vote) => vote.voter)
  const rejected = votes.filter((vote) => !vote.granted).map((vote) => vote.voter)
  const open = voters.filter((voter) => !votes.some((vote) => vote.voter === voter))
  const seats = [...granted, ...open, ...[...rejected].reverse()]
  return seats.map((voter, i) => ({
    voter,
    state: granted.includes(voter) ? 'granted' : rejected.includes(voter) ? 'refused' : 'open',
    from: i * wide,
    to: (i + 1) * wide,
  }))
}

/** Radii of a vote ring, its quorum notch and the notch's arrowhead. */
interface BallotRing {
  readonly inner: number
  readonly outer: number
  readonly notch: readonly [number, number]
  /** Radii of the arrowhead's tip and base. */
  readonly head: readonly [number, number]
}

const ONE_RING: BallotRing = { inner: 57.5, outer: 68.5, notch: [54, 81], head: [80, 90] }
/**
 * Vote rings of a joint configuration: incoming voters outside, outgoing voters inside with an arrow that points
 * outward from the core.
 */
const INCOMING_RING: BallotRing = { inner: 69, outer: 79.5, notch: [68, 90], head: [89, 99] }
const OUTGOING_RING: BallotRing = { inner: 56.5, outer: 67, notch: [53, 68], head: [54, 44] }
/** Radius in pixels of the dashed circle around a candidate's vote ring. */
const CANDIDATE_RADIUS = 72.5
const JOINT_CANDIDATE_RADIUS = 83

function candidateRadius({ ballots }: MemberView): number {
  return ballots !== null && ballots.outgoing.length > 0 ? JOINT_CANDIDATE_RADIUS : CANDIDATE_RADIUS
}

function ballotMarks(member: MemberView, k: number, sizeClass: GlyphSizeClass, id: string): readonly Mark[] {
  const { ballots } = member
  if (ballots === null) return []
  const { outgoing, quorum } = ballots
  const style = { k, sizeClass, hue: termLineColor(ballots.term) }
  if (outgoing.length === 0) return ballotRing(ballots, quorum, ONE_RING, style, id)
  const old = { ...ballots, voters: outgoing }
  return [
    ...ballotRing(ballots, quorum, INCOMING_RING, style, id),
    ...ballotRing(old, quorumSize(outgoing.length), OUTGOING_RING, style, `${id}:outgoing`),
  ]
}

function ballotRing(
  ballots: Pick<ElectionVotesView, 'voters' | 'votes'>,
  quorum: number,
  ring: BallotRing,
  { k, sizeClass, hue }: { readonly k: number; readonly sizeClass: GlyphSizeClass; readonly hue: ColorToken },
  id: string,
): readonly Mark[] {
  const notch = (360 * quorum) / Math.max(1, ballots.voters.length)
  const marks = layoutVoteSectors(ballots).flatMap((ballot) => {
    const name = `${id}:ballot:${ballot.voter}`
    const path = sectorPath(ring.inner, ring.outer, ballot.from + 2.5, ballot.to - 2.5)
    const paint =
      ballot.state === 'granted'
        ? ({ fill: hue } as const)
        : ballot.state === 'refused'
          ? ({ stroke: hue, width: 1.5, fill: 'bg1' } as const)
          : ({ stroke: 'l3', width: 1.2, dash: [3, 3] } as const)
    const at = polarToPoint((ring.inner + ring.outer) / 2, (ballot.from + ballot.to) / 2)
    const number = textMark(`${name}:id`, ballot.voter.replace(/^n/, ''), {
      x: at.x + (ballot.state === 'refused' ? 5 : 0),
      y: at.y + 4.2,
      size: Math.max(12, 11.2 / k),
      weight: 680,
      fill: ballot.state === 'granted' ? 'on-term' : 'i3',
      z: 24,
    })
    const cross = shapeMark(`${name}:cross`, 'M-3-3L3 3M3-3L-3 3', {
      x: at.x - (sizeClass === 'full' ? 5 : 0),
      y: at.y,
      stroke: hue,
      width: 2,
      z: 24,
    })
    return [
      shapeMark(name, path, { ...paint, z: 23 }),
      ...(sizeClass === 'full' ? [number] : []),
      ...(ballot.state === 'refused' ? [cross] : []),
    ]
  })
  return [...marks, ...notchMarks(notch, ring, id)]
}

/** Draws the quorum notch: a line across the vote ring with an arrowhead. */
function notchMarks(angle: number, { notch, head }: BallotRing, id: string): readonly Mark[] {
  const [tip, foot] = head
  const wide = 360 / foot
  const [left, right] = [polarToPoint(foot, angle - wide), polarToPoint(foot, angle + wide)]
  const { x, y } = polarToPoint(tip, angle)
  const d = `M${x} ${y}L${left.x} ${left.y}L${right.x} ${right.y}Z`
  return [
    shapeMark(`${id}:notch`, radialLinePath(notch[0], notch[1], angle), { z: 28, stroke: 'i1', width: 3 }),
    shapeMark(`${id}:notch-head`, d, { z: 28, fill: 'i1' }),
  ]
}

function pauseBadge(id: string): readonly Mark[] {
  return [
    shapeMark(`${id}:badge`, boxPath({ x: -13, y: -13, width: 26, height: 26 }, 4), {
      x: -60,
      y: -60,
      z: 29,
      fill: 'bg0',
      stroke: 'i1',
      width: 2,
    }),
    shapeMark(`${id}:bars`, 'M-5.5-6h4v12h-4ZM1.5-6h4v12h-4Z', { x: -60, y: -60, z: 29, fill: 'i1' }),
  ]
}

/** The fields of a member that the moving part of its glyph depends on. */
export type MemberTimerState = Pick<
  MemberView,
  'name' | 'status' | 'isVoter' | 'isLearner' | 'role' | 'term' | 'timer' | 'quorumCheck' | 'commit'
>

/**
 * Draws the moving part of the role ring: a follower's election timer, or the time until CheckQuorum makes a leader
 * step down. A full circle is twice the election timeout, so arcs are comparable across members.
 */
export function electionTimerMarks(
  member: MemberTimerState,
  at: SimMicros,
  electionMicros: SimMicros,
  layers: readonly StageLayer[] = STAGE_LAYERS,
): readonly Mark[] {
  const id = `member:${member.name}:timer`
  if (member.status === 'down' || !layers.includes('timer')) return []
  const opacity = member.status === 'paused' ? 0.45 : 1
  const degrees = (left: SimMicros): number =>
    Math.min(359.9, (360 * Math.max(0, left)) / (2 * electionMicros))
  if (member.role === 'leader')
    return isFullDetail({ layers }) ? checkQuorumMarks(member, at, degrees, id) : []
  if (member.timer === null || member.role !== 'follower') return []
  const to = degrees(member.timer.firesAt - at)
  const hue = termColorIfShown(layers, member.term)
  return [
    shapeMark(id, arcPath(TIMER_RADIUS, 0, Math.max(0.1, to)), {
      layer: 'moving',
      z: 30,
      stroke: hue,
      width: 6,
      opacity,
    }),
    ...beadMarks(id, to, hue, opacity).map((mark) => ({ ...mark, layer: 'moving' as const })),
  ]
}

function beadMarks(id: string, degrees: number, hue: ColorToken, opacity: number): readonly Mark[] {
  const paint = {
    z: 31,
    ...polarToPoint(TIMER_RADIUS, degrees),
    fill: 'bg1',
    stroke: hue,
    width: 2.5,
    opacity,
  } as const
  return [shapeMark(`${id}:bead`, circlePath(4.5), paint)]
}

/** Returns whether a leader has heard from no majority for over a quarter of its CheckQuorum period. */
export function isLosingQuorum({ quorumCheck: check }: MemberTimerState, at: SimMicros): boolean {
  if (check === null) return false
  return check.active.length < check.quorum && at - check.startedAt > (check.checksAt - check.startedAt) / 4
}

function checkQuorumMarks(
  member: MemberTimerState,
  at: SimMicros,
  degrees: (left: SimMicros) => number,
  id: string,
): readonly Mark[] {
  const check = member.quorumCheck
  if (check === null) return []
  if (!isLosingQuorum(member, at)) {
    return [
      shapeMark(id, circlePath(65.5), {
        layer: 'moving',
        z: 30,
        stroke: 'l3',
        width: 1.5,
        dash: [0.1, 6],
        round: true,
      }),
    ]
  }
  const to = Math.max(0.1, degrees(check.checksAt - at))
  return [shapeMark(id, arcPath(65.5, 0, to), { layer: 'moving', z: 30, stroke: 'i2', width: 4 })]
}
