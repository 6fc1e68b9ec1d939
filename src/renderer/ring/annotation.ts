import type { AnnotatedPart, CalloutTarget } from '../../model/frames/layers.ts'
import { isRemovedMember, type MemberView } from '../../model/frames/world.ts'
import { isNarrowStage, isFeatured } from '../shared/emphasis.ts'
import { crownBox } from '../layout/disc.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import {
  boxAround,
  boxCenter,
  boxPath,
  clamp,
  distance,
  inflateBox,
  lerpPoint,
  lineBetween,
  linePath,
  nearestPointInBox,
  pointToward,
  polarToPoint,
  type Box,
} from '../graphics/geometry.ts'
import { listDrawnItems, shapeMark, textBox, textMark, type DrawnItem, type Mark } from '../graphics/mark.ts'
import { outerRimPoint } from '../layout/place-box.ts'
import { placeBoxCached } from '../shared/placement.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import { isLosingQuorum } from './timers.ts'
import { takenBoxes } from './overlays.ts'
import { FONT_SIZE, STROKE, WEIGHT } from '../graphics/measures.ts'

/** The catalog key of each annotation. The first line of its text is the term, and the rest explains it. */
const ANNOTATIONS = {
  list: 'explainList',
  crown: 'explainCrown',
  log: 'explainLog',
  memory: 'explainMemory',
  disk: 'explainDisk',
  commit: 'explainCommit',
  timer: 'explainTimer',
  votes: 'explainVotes',
  heartbeat: 'explainHeartbeat',
  term: 'explainTerm',
  snapshot: 'explainSnapshot',
  check: 'explainCheck',
} as const satisfies Record<Exclude<AnnotatedPart, 'row'>, string>

/** Points at the part of the picture that a story introduces, and names it. Left out if there is no room. */
export const annotationPass: DrawPass = (context, below) => {
  const { emphasis, glide, world, t } = context
  // On a narrow stage, the label would lie in the heartbeats' way.
  const explainsReset =
    isFeatured(context, 'timer-resets') && context.draws('MsgHeartbeat') && !isNarrowStage(context)
  const target = explainsReset ? 'timer' : (emphasis.explains ?? emphasis.named)
  if (target === null || !(target in ANNOTATIONS) || glide.share < 1) return []
  const [title = '', explanation = ''] = t(ANNOTATIONS[target as keyof typeof ANNOTATIONS]).split('\n')
  const items = listDrawnItems(below)
  const messages = items.flatMap(({ kind, box }) =>
    context.isStill && (kind === 'token' || kind === 'message') ? box : [],
  )
  const taken = [...takenBoxes(context, below), ...messages]
  const size = clamp(13 * glide.to.k, 14, 20)
  const members = world.members.filter((one) => one.status === 'running' && !isRemovedMember(one))
  const variants =
    emphasis.explains === undefined && !explainsReset ? [[title]] : [[title, explanation], [title]]
  for (const lines of variants) {
    const width = Math.ceil(
      Math.max(
        estimateTextWidth(title, size, WEIGHT.bold),
        estimateTextWidth(lines[1] ?? '', FONT_SIZE.body),
      ),
    )
    const height = Math.ceil(1.3 * size + 18 * (lines.length - 1))
    const places = members.flatMap((member) => {
      const center = context.layout.positions.get(member.name)
      const subject = center && findSubject(target, member, context, items, below)
      if (center === undefined || subject === undefined) return []
      const rim = outerRimPoint(glide.to, member.name)
      const reach = context.disc.radius + 0.45 * width + 24
      const { x, y } = boxCenter(subject)
      const isInside = target !== 'heartbeat' && distance({ x, y }, center) < 0.8 * context.disc.radius
      const sides = isInside ? [-1, 1].map((side) => ({ x: center.x + side * reach, y })) : []
      // A heartbeat moves, so its annotation stays by the middle of its link.
      const midway = lerpPoint(center, context.layout.positions.get(member.lead ?? '') ?? center, 0.5)
      const anchor = target === 'heartbeat' ? midway : { x, y }
      const isOutside = target === 'votes' || target === 'crown' || target === 'heartbeat'
      return [isOutside ? anchor : pointToward(center, rim, reach), ...sides].flatMap((near) => {
        const { box, isFree } = placeBoxCached(glide.to, { width, height, near, taken })
        const length = distance(boxCenter(box), anchor)
        // A line from above or below would cross the member's name or its other rows.
        const slant = isInside ? 4 * Math.abs(boxCenter(box).y - y) : 0
        return isFree ? { box, subject, cost: length + slant } : []
      })
    })
    const [best] = places.sort((a, b) => a.cost - b.cost)
    if (best === undefined) continue
    const { box, subject } = best
    const from = nearestPointInBox(inflateBox(box, 4), boxCenter(subject))
    const { x } = boxCenter(box)
    return [
      shapeMark('annotation', boxPath(box), { item: { kind: 'annotation', text: lines.join('\n'), box } }),
      shapeMark('annotation:line', linePath(lineBetween(from, nearestPointInBox(subject, from))), {
        stroke: 'i1',
        width: STROKE.regular,
        round: true,
      }),
      textMark('annotation:title', title, { x, y: box.y + size, size, weight: WEIGHT.bold, halo: 'bg0' }),
      ...lines
        .slice(1)
        .map((line) =>
          textMark('annotation:text', line, { x, y: box.y + height - 4, fill: 'i2', halo: 'bg0' }),
        ),
    ]
  }
  return []
}

/** Returns the box of the part of a member that an annotation points to, or undefined if the member does not show it. */
function findSubject(
  target: CalloutTarget,
  member: MemberView,
  { layout, disc, at, flights }: DrawContext,
  items: readonly DrawnItem[],
  below: readonly Mark[],
): Box | undefined {
  const { name, role, commit, durable } = member
  const center = layout.positions.get(name) ?? { x: 0, y: 0 }
  const onDisc = (box: Box): Box => ({ ...box, x: center.x + box.x, y: center.y + box.y })
  const own = items.filter((item) => item.member === name)
  const lastEntry = (after: number, upTo: number): Box | undefined =>
    own.findLast(
      ({ kind, entry }) =>
        kind === 'entry' && entry !== undefined && entry.index > after && entry.index <= upTo,
    )?.box
  const ring = onDisc(boxAround(polarToPoint(disc.timer.radius, 50), 4, 4))
  switch (target) {
    case 'list':
    case 'log':
      return own.find(({ kind }) => kind === 'key' || kind === 'entry')?.box ?? onDisc(disc.log)
    case 'crown':
      return role === 'leader' ? onDisc(crownBox(disc.radius)) : undefined
    case 'timer':
      return role === 'follower' ? ring : undefined
    case 'check':
      return isLosingQuorum(member, at) ? ring : undefined
    case 'votes':
      return own.find(({ kind }) => kind === 'quorum')?.box
    case 'heartbeat': {
      const heartbeat = flights.findLast(({ type, to }) => type === 'MsgHeartbeat' && to === name)
      return heartbeat && items.find(({ message }) => message === heartbeat.id)?.box
    }
    case 'memory':
      return lastEntry(durable, Infinity)
    case 'disk':
      return lastEntry(commit, durable)
    case 'commit':
      return lastEntry(0, commit)
    case 'snapshot':
      return own.find(({ kind }) => kind === 'snapshot')?.box
    case 'term': {
      const status = below.find(
        (mark) => mark.roles.includes('status') && distance(mark, center) < disc.radius,
      )
      return status?.kind === 'text' && (role !== 'follower' || member.lead !== null)
        ? inflateBox(textBox(status), 4)
        : undefined
    }
    default:
      return undefined
  }
}
