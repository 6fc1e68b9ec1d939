import { flightEnd, isRemovedMember, type Flight } from '../../model/frames/world.ts'
import { messageScale, isFeatured, showsWritesOnly } from '../shared/emphasis.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import {
  boxAround,
  boxCenter,
  boxPath,
  clamp,
  curvePath,
  distance,
  lerpPoint,
  linePath,
  ORIGIN,
  type Box,
  type Point,
} from '../graphics/geometry.ts'
import { cutMark } from '../shared/glyphs.ts'
import { shapeMark, termFillColor, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { ballotPath } from '../shared/quorum-bar.ts'
import { BASELINE_EMS, estimateTextWidth } from '../graphics/text-width.ts'
import { measureTicks } from './bracket.ts'
import { arcBetween, type Arc, type Lineup } from '../layout/lineup.ts'
import { getLogGrid } from './grid.ts'
import { DASH, STROKE, WEIGHT } from '../graphics/measures.ts'
import { measureCloseUpPresence } from '../layout/close-up-layout.ts'
import { measureTopBar } from '../layout/layout-constraints.ts'
import { formatPartitionLabel } from '../shared/selection.ts'

/** Draws the arcs of each leader and candidate, and those that carry a message, are cut or link a decision's members. */
export const arcsPass: DrawPass = (context) => {
  const { world, flights, at, disc, layout } = context
  const { lineup } = layout
  if (lineup === undefined) return []
  const { callout } = context.motion
  const rows = world.members
    .filter(
      (member) => layout.positions.has(member.name) && (!isRemovedMember(member) || member.status !== 'down'),
    )
    .map((member) => ({ member, presence: layout.presence?.get(member.name) ?? 1 }))
  const marks = rows.flatMap(({ member: a, presence }, i) =>
    rows.slice(i + 1).flatMap(({ member: b, presence: otherPresence }) => {
      const joins = (one: string, other: string): boolean =>
        (one === a.name && other === b.name) || (one === b.name && other === a.name)
      const [from = ORIGIN, to = ORIGIN] = [a, b].map(({ name }) => layout.positions.get(name))
      const cuts = world.links.cuts.filter((cut) => joins(cut.from, cut.to))
      const isDeciding = callout?.others?.some((other) => joins(callout.member, other)) === true
      const isActive = [a, b].some(({ role, status }) => role !== 'follower' && status !== 'down')
      if (showsWritesOnly(context) && !context.has('link') && cuts.length === 0) return []
      if (
        !isActive &&
        !isDeciding &&
        cuts.length === 0 &&
        !flights.some((one) => joins(one.from, one.to) && at < flightEnd(one))
      )
        return []
      const isSplit =
        world.links.groups?.some((group) => group.includes(a.name) !== group.includes(b.name)) === true
      // Across a partition, a whole side of candidates would only add clutter.
      if (isSplit && a.role !== 'leader' && b.role !== 'leader') return []
      const { start, control, end } = arcBetween(lineup, disc.radius, from, to)
      const id = `link:${a.name}:${b.name}`
      return [
        shapeMark(id, curvePath(start, control, end), {
          stroke: isDeciding ? 'i1' : 'l2',
          width: isDeciding ? 2 : 1.2,
          dash: isSplit || cuts.length > 0 ? DASH.dotted : [],
          opacity: Math.min(presence, otherPresence),
        }),
        ...cuts.map((cut) =>
          cut.from === a.name
            ? cutMark(`${id}:cut`, start, control, end)
            : cutMark(`${id}:cut-back`, end, control, start),
        ),
      ]
    }),
  )
  const opacity = Math.max(getLogGrid(context)?.opacity ?? 0, measureCloseUpPresence(layout.closeUps))
  return transformMarks(marks, { ...ORIGIN, opacity })
}

/** Draws a partition as a line between its sides, which fades in and out as they glide. */
export const partitionLinesPass: DrawPass = (context) => {
  const { from, to, share } = context.glide
  const isHealed = to.partitionLines.length === 0 || to.lineup === undefined
  const { partitionLines, lineup, logs } = isHealed ? from : to
  if (lineup === undefined) return []
  const text = formatPartitionLabel(context)
  const size = context.layout.minFontSize + 0.5
  const marks = partitionLines.flatMap((line, i) => {
    const hasLabel = logs !== undefined && 1.3 * logs.rowPitch - logs.cellHeight >= size + 6
    const width = hasLabel ? estimateTextWidth(text, size, WEIGHT.medium) + 14 : 18
    const box = boxAround(
      { x: logs === undefined ? line.x1 : logs.cells.x + 8 + width / 2, y: line.y1 },
      width,
      size + 2,
    )
    const item = i === 0 && !isHealed ? ({ kind: 'partition', text, box } as const) : undefined
    const { x, y } = boxCenter(box)
    return [
      shapeMark(`partition:${i}`, linePath(line), {
        stroke: 'bad',
        width: STROKE.heavy,
        roles: ['partition'],
      }),
      shapeMark(i === 0 ? 'partition' : `partition:${i}:gap`, boxPath(box), {
        fill: hasLabel ? 'bg0' : null,
        item,
      }),
      ...(hasLabel
        ? [
            textMark(`partition:${i}:label`, text, {
              x,
              y: y + BASELINE_EMS * size,
              size,
              weight: WEIGHT.medium,
              fill: 'bad',
            }),
          ]
        : []),
    ]
  })
  const isSame = from.partitionLines.length === to.partitionLines.length && from.lineup !== undefined
  return transformMarks(marks, { ...ORIGIN, opacity: isHealed ? 1 - share : isSame ? 1 : share })
}

/**
 * Returns the path of a message that does not travel along a column, or null if one of its ends is not on the stage.
 * Raft's messages take the arcs. A client's, and a proposal, travel beyond the ends of the rows, or to the side of a
 * close-up's members.
 */
export function findLineupPath(flight: Flight, glyph: Box, lineup: Lineup, context: DrawContext): Arc | null {
  const grid = getLogGrid(context)
  const { layout, cards, disc, size } = context
  const [from, to] = [flight.from, flight.to].map((name) => layout.positions.get(name))
  const keepOnStage = ({ x, y }: Point): Point => ({
    x: clamp(x, glyph.width / 2 + 2, size.width - glyph.width / 2 - 2),
    y,
  })
  const cell = grid?.boxOf(flight.from, flight.index)
  // When a commit is featured, an ack swings from its entry toward the leader's row, and into its place in the leader's tally.
  if (
    (isFeatured(context, 'commit') || (showsWritesOnly(context) && context.has('quorum'))) &&
    flight.type === 'MsgAppResp' &&
    grid !== null &&
    cell != null &&
    to !== undefined
  ) {
    const { x, y } = boxCenter(cell)
    const end = { x: measureTicks(grid).x, y }
    const start = { x, y: y + (Math.sign(to.y - y) * cell.height) / 2 }
    return { start, end, control: { x: end.x, y: y + Math.sign(to.y - y) * 0.8 * grid.layout.rowPitch } }
  }
  if (from !== undefined && to !== undefined && (flight.type !== 'MsgProp' || grid === null)) {
    const arc = arcBetween(lineup, disc.radius, from, to)
    const lift = ({ x, y }: Point): Point => ({ x, y: y - glyph.height / 4 })
    if (lineup.isRow) return { ...arc, start: lift(arc.start), end: lift(arc.end) }
    const shift = (point: Point): Point => keepOnStage({ x: point.x - glyph.width / 2, y: point.y })
    const [start, end] = [shift(arc.start), shift(arc.end)]
    // A quadratic curve reaches halfway to its control point.
    const apex = keepOnStage(lerpPoint(arc.control, lerpPoint(arc.start, arc.end, 0.5), 0.5))
    return { start, end, control: { x: 2 * Math.min(apex.x, start.x) - start.x, y: arc.control.y } }
  }
  const member = from ?? to
  if (member === undefined || (flight.type === 'MsgProp' && (from === undefined || to === undefined)))
    return null
  if (grid === null) {
    const [near, far] = lineup.isRow
      ? [
          { x: member.x, y: member.y - disc.radius - glyph.height / 2 },
          { x: member.x < size.width / 2 ? size.width : 0, y: member.y - disc.radius - glyph.height / 2 },
        ]
      : [
          { x: member.x - disc.radius - glyph.width / 2, y: member.y },
          { x: 0, y: measureTopBar(context.reserved) + glyph.height },
        ]
    const [start, end] = [
      keepOnStage(from === undefined ? far : near),
      keepOnStage(from === undefined ? near : far),
    ]
    return { start, end, control: lerpPoint(start, end, 0.5) }
  }
  const pointOf = (name: string, center: Point | undefined): Point => {
    if (center !== undefined) return keepOnStage({ x: grid.right + glyph.width / 2 + 4, y: center.y })
    const card = cards.find(({ client }) => client === name)
    return keepOnStage(
      card === undefined
        ? { x: size.width, y: member.y }
        : { x: boxCenter(card.box).x, y: card.box.y - glyph.height / 2 },
    )
  }
  const [start, end] = [pointOf(flight.from, from), pointOf(flight.to, to)]
  return {
    start,
    end,
    control: { x: Math.max(start.x, end.x), y: flight.type === 'MsgProp' ? (start.y + end.y) / 2 : member.y },
  }
}

/** Returns whether a box touches a member's disc in the Logs view, where a message can be wider than the room for the arcs. */
export function coversRowDisc({ x, y, width, height }: Box, { layout, disc }: DrawContext): boolean {
  if (layout.logs === undefined) return false
  return [...layout.positions.values()].some((center) => {
    const nearest = { x: clamp(center.x, x, x + width), y: clamp(center.y, y, y + height) }
    return distance(center, nearest) < disc.radius + STROKE.highlight
  })
}

/**
 * Draws a vote request around the origin, as a ballot in the color of the candidate's last term. If there is room, it
 * says where the candidate's log ends. Returns null for any other message, in a list of writes, in the ring and beside a close-up.
 */
export function voteRequestGlyph(
  { id, type, index, logTerm }: Flight,
  context: DrawContext,
): { readonly marks: readonly Mark[]; readonly box: Box } | null {
  const { layout, t } = context
  if (
    layout.lineup === undefined ||
    context.inside !== undefined ||
    showsWritesOnly(context) ||
    (type !== 'MsgVote' && type !== 'MsgPreVote')
  )
    return null
  const size = messageScale(context) * layout.minFontSize
  const isPreVote = type === 'MsgPreVote'
  const [text, note] = [t(isPreVote ? 'askPreVote' : 'askVote'), t('logEndsBrief', { index })]
  const noteWidth = estimateTextWidth(note, layout.minFontSize, WEIGHT.medium)
  const hasNote = layout.logs !== undefined && noteWidth <= layout.lineup.arcRoom
  const width = Math.max(estimateTextWidth(text, size, WEIGHT.bold), hasNote ? noteWidth : 0)
  const box = boxAround(ORIGIN, width + 0.8 * size, (hasNote ? 3.3 : 1.9) * size)
  const item = {
    kind: 'message',
    message: id,
    text: `${text} ${t('logEndsAt', { index })}`,
    box,
  } as const
  const paint = {
    fill: termFillColor(logTerm),
    stroke: 'i1',
    width: STROKE.regular,
    dash: isPreVote ? DASH.short : [],
    item,
  } as const
  return {
    box,
    marks: [
      shapeMark(`message:${id}`, ballotPath(box, 7), paint),
      textMark(`message:${id}:text`, text, {
        y: (BASELINE_EMS - (hasNote ? 0.8 : 0)) * size,
        size,
        weight: WEIGHT.bold,
      }),
      ...(hasNote
        ? [
            textMark(`message:${id}:note`, note, {
              y: 0.85 * size + BASELINE_EMS * layout.minFontSize,
              size: layout.minFontSize,
              weight: WEIGHT.medium,
            }),
          ]
        : []),
    ],
  }
}
