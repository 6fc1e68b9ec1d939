import { least } from 'd3'

import type { AnnotatedPart } from '../../model/frames/layers.ts'
import { isRemovedMember, type MemberView } from '../../model/frames/world.ts'
import { crownBox } from '../layout/seat.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import {
  boxAround,
  boxCenter,
  boxPath,
  clamp,
  distance,
  inflateBox,
  lineBetween,
  linePath,
  nearestPointInBox,
  type Box,
  ORIGIN,
  arcPath,
  circlePath,
  type Point,
} from '../graphics/geometry.ts'
import {
  listDrawnItems,
  shapeMark,
  textBox,
  textMark,
  type DrawnItem,
  type Mark,
  termLineColor,
} from '../graphics/mark.ts'
import { placeBox } from '../layout/place-box.ts'
import { estimateTextWidth, BASELINE_EMS, truncateText } from '../graphics/text-width.ts'
import { FONT_SIZE, STROKE, WEIGHT, RADIUS } from '../graphics/measures.ts'
import { placeInColumn } from '../layout/homes.ts'
import type { Name } from '../../model/name.ts'
import { findSpareLine } from '../passes/requests.ts'

/** The catalog key of each annotation. The first line of its text is the term, and the rest explains it. */
const ANNOTATIONS = {
  list: 'explainList',
  crown: 'explainCrown',
  timer: 'explainTimer',
  votes: 'explainVotes',
  heartbeat: 'explainHeartbeat',
  term: 'explainTerm',
} as const satisfies Record<Exclude<AnnotatedPart, 'row'>, string>

/** A story's note: a term, a line that explains it, and the part of the picture that it names. */
interface Note {
  readonly title: string
  readonly explanation: string
  /** Whether it names a timer, of which its card then has a small copy. */
  readonly isAboutRim: boolean
  /** The part, on each member that has it. */
  readonly subjects: readonly { readonly member: Name; readonly box: Box }[]
}

/** Draws the note on the part of the picture that a story introduces. Empty if there is none. */
export function noteMarks(context: DrawContext, below: readonly Mark[]): readonly Mark[] {
  const { emphasis, glide, world, style, t } = context
  const target = style.notes.explainsResets ? 'timer' : emphasis.explains
  if (target === undefined || target === 'row' || glide.share < 1) return []
  const [title = '', explanation = ''] = t(ANNOTATIONS[target]).split('\n')
  const items = listDrawnItems(below)
  const subjects = world.members.flatMap((member) => {
    const isShown =
      member.status === 'running' && !isRemovedMember(member) && glide.to.positions.has(member.name)
    const box = isShown ? findSubject(target, member, context, items, below) : undefined
    return box === undefined ? [] : { member: member.name, box }
  })
  // Heartbeats come and go, and their note stays.
  if (subjects.length === 0 && target !== 'heartbeat') return []
  const note = { title, explanation, subjects, isAboutRim: target === 'timer' }
  const { card } = glide.to.homes
  if (card !== undefined) return homeMarks(note, card, context)
  const floating = style.notes.isResting && target !== 'heartbeat' ? floatingMarks(note, items, context) : []
  const line = findSpareLine(context)
  return floating.length > 0 || line === undefined ? floating : homeMarks(note, line, context)
}

/** Draws a note in the card place or in a line of the strip, and in a resting picture outlines the nearest part that it names. */
function homeMarks(
  { title, explanation, subjects, isAboutRim }: Note,
  home: Box,
  context: DrawContext,
): readonly Mark[] {
  const { homes, minFontSize } = context.glide.to
  const isCard = home === homes.card
  const size = isCard ? Math.max(FONT_SIZE.label, minFontSize) : Math.max(FONT_SIZE.note, minFontSize)
  const box = isCard ? placeInColumn(homes, home, home.width, 4.6 * size) : home
  const { x, y } = boxCenter(box)
  // In a moving picture, an outline would pull the eye from the motion.
  const subject = least(context.style.notes.isResting ? subjects : [], (one) =>
    distance(boxCenter(one.box), { x, y }),
  )?.box
  const frame = { stroke: 'i1', width: STROKE.regular } as const
  const line = truncateText(`${title}: ${explanation}`, (box.width - size) / 1.05, size)
  // A card's text is centered in the room that the copy of a timer leaves.
  const textX = isAboutRim ? x + 1.5 * size : x
  const texts = isCard
    ? [
        ...(isAboutRim ? rimMarks({ x: box.x + 2 * size, y }, 1.1 * size, context) : []),
        textMark('annotation:title', title, {
          x: textX,
          y: y - 0.25 * size,
          size: 1.25 * size,
          weight: WEIGHT.bold,
        }),
        textMark('annotation:text', explanation, { x: textX, y: y + 1.25 * size, size, fill: 'i2' }),
      ]
    : [textMark('annotation:title', line, { x, y: y + BASELINE_EMS * size, size, weight: WEIGHT.medium })]
  return [
    ...(subject === undefined
      ? []
      : [
          shapeMark(
            'annotation:subject',
            boxPath(inflateBox(subject, 4), subject.width === subject.height ? subject.width : RADIUS.card),
            {
              ...frame,
              width: STROKE.highlight,
            },
          ),
        ]),
    shapeMark('annotation', boxPath(box, isCard ? RADIUS.card : RADIUS.large), {
      ...frame,
      fill: 'bg2',
      roles: ['card'],
      item: { kind: 'annotation', text: `${title}\n${explanation}`, box },
    }),
    ...texts,
  ]
}

function rimMarks(center: Point, radius: number, { world, colorTerm }: DrawContext): readonly Mark[] {
  const paint = { ...center, width: 0.4 * radius }
  return [
    shapeMark('annotation:track', circlePath(radius), { ...paint, stroke: 'bg3' }),
    shapeMark('annotation:rim', arcPath(radius, 0, 250), {
      ...paint,
      stroke: termLineColor(colorTerm(world.cluster.term)),
    }),
  ]
}

/** Draws a note beside the part that it names, with a line to it. Empty if it would cover anything. */
function floatingMarks(
  { title, explanation, subjects }: Note,
  items: readonly DrawnItem[],
  { glide, disc, style }: DrawContext,
): readonly Mark[] {
  const size = clamp(13 * glide.to.k, 14, 20)
  const width = Math.ceil(
    Math.max(estimateTextWidth(title, size, WEIGHT.bold), estimateTextWidth(explanation, FONT_SIZE.body)),
  )
  const height = Math.ceil(1.3 * size + 18)
  const avoided = items.flatMap(({ kind, message, box }) =>
    kind === 'quorum' || (style.skipsTransitions && message !== undefined) ? box : [],
  )
  const places = subjects.flatMap(({ member, box: subject }) =>
    // A line from above or below would cross the member's name or its other rows.
    [-1, 1].flatMap((side) => {
      const { x, y } = boxCenter(subject)
      const near = { x: x + (side * (width + disc.radius)) / 2, y }
      const { box, isFree } = placeBox(glide.to, {
        width: width + 8,
        height: height + 4,
        near,
        spare: [member],
        avoided,
      })
      const center = boxCenter(box)
      const cost = distance(center, { x, y }) + 4 * Math.abs(center.y - y)
      return isFree && Math.abs(center.y - y) < Math.abs(center.x - x)
        ? { box: boxAround(center, width, height), subject, cost }
        : []
    }),
  )
  const best = least(places, ({ cost }) => cost)
  if (best === undefined) return []
  const { box, subject } = best
  const from = nearestPointInBox(inflateBox(box, 4), boxCenter(subject))
  const { x } = boxCenter(box)
  return [
    shapeMark('annotation', boxPath(box), {
      item: { kind: 'annotation', text: `${title}\n${explanation}`, box },
    }),
    shapeMark('annotation:line', linePath(lineBetween(from, nearestPointInBox(subject, from))), {
      stroke: 'i1',
      width: STROKE.regular,
      round: true,
    }),
    textMark('annotation:title', title, { x, y: box.y + size, size, weight: WEIGHT.bold, halo: 'bg0' }),
    textMark('annotation:text', explanation, { x, y: box.y + height - 4, fill: 'i2', halo: 'bg0' }),
  ]
}

/** Returns the box of the part of a member that an annotation points to, or undefined if the member does not show it. */
function findSubject(
  target: keyof typeof ANNOTATIONS,
  member: MemberView,
  { layout, disc, flights }: DrawContext,
  items: readonly DrawnItem[],
  below: readonly Mark[],
): Box | undefined {
  const { name, role } = member
  const center = layout.positions.get(name) ?? { x: 0, y: 0 }
  const onDisc = (box: Box): Box => ({ ...box, x: center.x + box.x, y: center.y + box.y })
  const own = items.filter((item) => item.member === name)
  const ring = onDisc(boxAround(ORIGIN, 2 * disc.radius, 2 * disc.radius))
  switch (target) {
    case 'list':
      return own.find(({ kind }) => kind === 'key' || kind === 'entry')?.box ?? onDisc(disc.log)
    case 'crown':
      return role === 'leader' ? onDisc(crownBox(disc.radius)) : undefined
    case 'timer':
      return role === 'follower' ? ring : undefined
    case 'votes':
      return own.find(({ kind }) => kind === 'quorum')?.box
    case 'heartbeat': {
      const heartbeat = flights.findLast(({ type, to }) => type === 'MsgHeartbeat' && to === name)
      return heartbeat && items.find(({ message }) => message === heartbeat.id)?.box
    }
    case 'term': {
      const status = below.find(
        (mark) => mark.roles.includes('status') && distance(mark, center) < disc.radius,
      )
      return status?.kind === 'text' && (role !== 'follower' || member.lead !== null)
        ? inflateBox(textBox(status), 2)
        : undefined
    }
  }
}
