import { easeCubicInOut, easeCubicOut, easeQuadIn } from 'd3'

import { progressIn, type Interval } from '../graphics/animation.ts'
import type { Name } from '../../model/name.ts'
import { flightEnd, type Flight } from '../../model/frames/world.ts'
import { declutterMessages } from './declutter.ts'
import { DROP_MS, LANDING_MS } from '../shared/effects.ts'
import { type DrawContext, type DrawPass, oncePerDrawing } from '../shared/draw-context.ts'
import {
  boxCenter,
  clamp,
  distance,
  inflateBox,
  lerp,
  lerpPoint,
  lineBetween,
  linePath,
  overlapArea,
  pointOnCurve,
  pointToward,
  segmentIntersection,
  type Box,
  type Point,
} from '../graphics/geometry.ts'
import { isFlightRelevantToCaption, isFeatured, isOutlining, showsWritesOnly } from '../shared/emphasis.ts'
import { findEntrySlot } from './log-tail.ts'
import { coversRowDisc, findLineupPath, voteRequestGlyph } from '../logs/arcs.ts'
import { getLogGrid } from '../logs/grid.ts'
import { findSnapshotTransfers, transferMarks } from '../logs/transfers.ts'
import {
  withRole,
  listDrawnItems,
  shapeMark,
  textBox,
  transformMarks,
  type Mark,
  termFillColor,
} from '../graphics/mark.ts'
import { describeMessage, messageGlyph, type MessageStyle } from './message-glyph.ts'
import { cardAnchor } from './clients.ts'
import { findTallyCell } from './tallies.ts'
import type { StageLayout } from '../layout/layout.ts'
import { WORKLOAD_CLIENT_NAME } from '../../model/input/client-name.ts'
import { afterHold } from '../../model/playhead-time.ts'
import { STROKE } from '../graphics/measures.ts'

const LAUNCH_FADE_IN: Interval = { from: 0, to: 0.3 }
const DROP_FADE_OUT: Interval = { from: 0.6, to: 1 }
const LANDING_MOVE: Interval = { from: 0, to: 0.8 }
const LANDING_FADE_OUT: Interval = { from: 0.75, to: 1 }
/** In disc radii from a member's center. */
const RIM_FADE_IN: Interval = { from: 0.75, to: 1 }

const LAUNCH_OPACITY = 0.1
const BACKGROUND_OPACITY = 0.25

/** Playback milliseconds in which a message leaves its sender. */
const LAUNCH_MS = 260
/** In this many playback milliseconds, at most one lost heartbeat falls off a link. */
const LOSS_PERIOD_MS = 600
/** Beyond this many messages, the oldest are not drawn. */
const MAX_MESSAGES = 80

/** The messages that serve clients' requests. While one is picked, those of the others recede. */
const TRAFFIC_TYPES: ReadonlySet<Flight['type']> = new Set([
  'ClientRequest',
  'ClientReply',
  'MsgProp',
  'MsgApp',
  'MsgAppResp',
  'MsgReadIndex',
  'MsgReadIndexResp',
])

/** Colors the link under each message that is more than a dot. Discs are painted over it. */
export const routesPass: DrawPass = (context) => {
  const routes = new Map<string, Mark>()
  for (const { flight, style } of visibleMessages(context)) {
    const [from, to] = [flight.from, flight.to].map((end) => context.layout.positions.get(end))
    if (
      from === undefined ||
      to === undefined ||
      flight.dropped !== null ||
      context.at >= flightEnd(flight) ||
      context.at < afterHold(flight.sent.at) ||
      (style.shape === 'dot' && context.has('link'))
    )
      continue
    const id = `route:${[flight.from, flight.to].sort().join(':')}`
    routes.set(
      id,
      shapeMark(id, linePath(lineBetween(from, to)), {
        stroke: context.has('term') ? termFillColor(flight.term) : 'l2',
        width: STROKE.strong,
      }),
    )
  }
  return [...routes.values()]
}

/** Draws the messages in flight. A token leaves its row, crosses the link and lands as a row of the receiver's log. */
export const messagesPass: DrawPass = (context, below) => {
  const isResting = context.isStill && context.at === context.restedAt
  return withRole('message', (isResting ? stillMessageMarks : movingMessageMarks)(context, below))
}

function movingMessageMarks(context: DrawContext, below: readonly Mark[]): readonly Mark[] {
  const { callout } = context.motion
  const involved = callout?.others == null ? null : [callout.member, ...callout.others]
  // While a member joins, the background writes recede.
  const isJoining = context.world.members.some(
    ({ status, last, lead }) => status === 'running' && last.index === 0 && lead !== null,
  )
  const background = context.world.clients.find(({ name }) => name === WORKLOAD_CLIENT_NAME && isJoining)
  const messages = visibleMessages(context).map(({ flight, style }) => {
    const isBystander = involved !== null && !(involved.includes(flight.from) && involved.includes(flight.to))
    const isBackground =
      isBesidePicked(flight, context) ||
      background?.requests.some(({ request }) => request === flight.request) === true
    const opacity = isBackground ? BACKGROUND_OPACITY : isBystander ? 1 - (callout?.presence ?? 0) : 1
    const drawnAs = isBackground ? ({ shape: 'dot', isResponse: false } as const) : style
    return transformMarks(messageMarks(flight, drawnAs, context), { x: 0, y: 0, opacity })
  })
  // When a commit is featured, the write and its reply have to cross cells, and would be blank for most of their way.
  const obstacles = isFeatured(context, 'commit') || showsWritesOnly(context) ? [] : below
  return declutterMessages(messages, obstacles, context.inside !== undefined)
}

function isBesidePicked(
  { id, type, reads }: Flight,
  {
    world: {
      cluster: { picked },
    },
  }: DrawContext,
): boolean {
  return picked !== undefined && (reads || TRAFFIC_TYPES.has(type)) && !picked.messages.includes(id)
}

/** Draws the messages that travel along the Logs view's columns. A still picture leaves out those that would overlap. */
export const transfersPass: DrawPass = (context) => {
  const { callout } = context.motion
  const snapshots = findSnapshotTransfers(context)
  const taken: Box[] = []
  return visibleFlights(context).flatMap((flight) => {
    const marks = isBesidePicked(flight, context) ? [] : (transferMarks(flight, context) ?? [])
    const box = listDrawnItems(marks).at(-1)?.box
    if (box === undefined || (context.isStill && taken.some((other) => overlapArea(box, other) > 0)))
      return []
    taken.push(box)
    // A decision or a snapshot has the stage to itself.
    const hidden = Math.max(
      callout !== null && flight.to !== callout.member ? callout.presence : 0,
      ...(flight.type === 'MsgSnap' ? [] : snapshots.map(({ presence }) => presence)),
    )
    return transformMarks(withRole('message', marks), { x: 0, y: 0, opacity: 1 - hidden })
  })
}

/** Shifts along a track, as shares of its length, and across it, in pixels, at which to try a still message. */
const NUDGES = [0, -22, 22, -44, 44].flatMap((across) =>
  [0, 0.1, -0.1, 0.2, -0.2, 0.35, -0.35, 0.5, -0.5].map((along) => ({ along, across })),
)

/**
 * Draws the messages of a picture that is meant to be read, such as a story's step. Each is nudged until it covers no
 * text, or else loses its own. If even that fails, it is left out.
 */
function stillMessageMarks(context: DrawContext, below: readonly Mark[]): readonly Mark[] {
  const taken = below.flatMap((mark) => (mark.kind === 'text' ? inflateBox(textBox(mark), 2) : []))
  const named = namedMessages(context)
  const rank = ({ id, reject }: Flight): number => (named.includes(id) ? 2 : Number(reject))
  const messages = visibleMessages(context)
    .filter(({ flight }) => !isBesidePicked(flight, context))
    .toSorted((a, b) => rank(b.flight) - rank(a.flight) || b.flight.id - a.flight.id)
  return messages.flatMap(({ flight, style }) => {
    if (style.shape === 'dot' || style.shape === 'heart' || context.at >= flightEnd(flight))
      return messageMarks(flight, style, context)
    for (const variant of [style, withoutText(style)]) {
      const { marks, box } = voteRequestGlyph(flight, context) ?? messageGlyph(flight, variant, context)
      const track = findTrack(flight, variant, box, context)
      if (track === null) break
      const { start, end, destination } = track
      const heading = pointToward(start, destination, 1)
      const spots = NUDGES.flatMap(({ along, across }) => {
        const on = pointOnCurve(start, track.control, end, clamp(shareOf(flight, track, context) + along))
        const at = { x: on.x - (heading.y - start.y) * across, y: on.y + (heading.x - start.x) * across }
        const covered = { ...box, x: at.x + box.x, y: at.y + box.y }
        const isInside = overlapArea(covered, { ...context.size, x: 0, y: 0 }) > 0.99 * box.width * box.height
        return isInside && taken.every((other) => overlapArea(covered, other) === 0) ? { at, covered } : []
      })
      const spot = spots.find(({ covered }) => !coversRowDisc(covered, context)) ?? spots[0]
      if (spot === undefined) continue
      taken.push(spot.covered)
      return transformMarks(marks, spot.at)
    }
    return []
  })
}

function withoutText(style: Exclude<MessageStyle, { shape: 'dot' | 'heart' }>): MessageStyle {
  if (style.shape === 'tag')
    return { shape: 'tag', text: style.text.endsWith('?') || style.note !== undefined ? '?' : '' }
  return { ...style, text: '' }
}

/** Returns the numbers of the messages that are selected or highlighted. */
function namedMessages({ selection, emphasis }: DrawContext): readonly number[] {
  return [selection, ...emphasis.targets].flatMap((target) => (target?.kind === 'message' ? target.id : []))
}

/** Returns the messages to draw. A story's step leaves out those that its caption cannot be about. */
function visibleFlights(context: DrawContext): readonly Flight[] {
  const { flights, at, world, entryAt, age } = context
  const named = namedMessages(context)
  // A message sent at this exact moment may belong to the next caption.
  const namedTypes = flights.filter(({ id }) => named.includes(id)).map(({ type }) => type)
  const isShown = (flight: Flight): boolean => {
    const end = flightEnd(flight)
    // A step about a dropped message shows where it fell.
    if (named.includes(flight.id) && flight.dropped !== null && isOutlining(context)) return true
    if (at >= end && age(end) >= (flight.dropped === null ? LANDING_MS : DROP_MS)) return false
    if (at >= end && isRepeatedLoss(flight, context)) return false
    if (!isOutlining(context) || named.includes(flight.id) || !context.has('message')) return true
    return (
      (flight.sent.at < at || namedTypes.includes(flight.type)) &&
      isFlightRelevantToCaption(flight, at, world.members, entryAt)
    )
  }
  const picked = world.cluster.picked?.messages ?? []
  return flights
    .filter(isShown)
    .filter(({ id }, i, { length }) => i >= length - MAX_MESSAGES || picked.includes(id))
}

/** Returns whether a lost heartbeat would fall on top of the previous one, as happens while playback skips a wait. */
function isRepeatedLoss(flight: Flight, { flights, viewMs }: DrawContext): boolean {
  if (flight.type !== 'MsgHeartbeat' || flight.dropped === null) return false
  const periodOf = (one: Flight): number => Math.floor(viewMs(flightEnd(one)) / LOSS_PERIOD_MS)
  return flights.some(
    (other) =>
      other.id < flight.id &&
      other.type === flight.type &&
      other.dropped !== null &&
      other.from === flight.from &&
      other.to === flight.to &&
      periodOf(other) === periodOf(flight),
  )
}

/** Returns the visible messages that travel along links, with the dots first. */
const visibleMessages = oncePerDrawing(styleMessages)

function styleMessages(
  context: DrawContext,
): readonly { readonly flight: Flight; readonly style: MessageStyle }[] {
  return visibleFlights(context)
    .flatMap((flight) => {
      const style = transferMarks(flight, context) === null ? describeMessage(flight, context) : null
      // A picture with only some messages has no use for dots, or for tags with the commit index.
      const isNoise = style?.shape === 'dot' || (flight.type === 'MsgApp' && flight.entries === 0)
      return style === null || (isNoise && context.emphasis.messages !== null)
        ? []
        : { flight, style: fitBesideCloseUp(flight, style, context) }
    })
    .sort((a, b) => paintRank(a.style) - paintRank(b.style))
}

/** Beside a close-up, a message that is too large for the members' margin loses its text, or else becomes a dot. */
function fitBesideCloseUp(flight: Flight, style: MessageStyle, context: DrawContext): MessageStyle {
  const { lineup } = context.layout
  if (context.inside === undefined || lineup === undefined || style.shape === 'dot') return style
  const fits = (variant: MessageStyle): boolean =>
    messageGlyph(flight, variant, context).box[lineup.isRow ? 'height' : 'width'] <= lineup.arcRoom
  const variants = style.shape === 'heart' ? [style] : [style, withoutText(style)]
  return variants.find(fits) ?? { shape: 'dot', isResponse: style.shape === 'answer' }
}

/** Messages with text are painted over those without, and the most important last. */
function paintRank(style: MessageStyle): number {
  if (style.shape === 'dot') return 0
  if (style.shape === 'answer') return style.counts || style.text === '' ? 1 : 3
  return { heart: 1, tag: 2, token: 4, snapshot: 5 }[style.shape]
}

function messageMarks(flight: Flight, style: MessageStyle, context: DrawContext): readonly Mark[] {
  const { at, age, viewMs, layout } = context
  const { marks, box } = voteRequestGlyph(flight, context) ?? messageGlyph(flight, style, context)
  const track = findTrack(flight, style, box, context)
  if (track === null) return []
  const end = flightEnd(flight)
  const point = pointOnCurve(track.start, track.control, track.end, shareOf(flight, track, context))
  if (at < end) {
    // A message sent at a held instant leaves when the hold ends, so that it does not cover its sender meanwhile.
    const leavesAt = afterHold(flight.sent.at)
    const sinceMs = flight.sent.at === context.restedAt ? Infinity : at < leavesAt ? 0 : age(leavesAt)
    if (sinceMs <= 0) return []
    const launched = easeCubicOut(clamp(sinceMs / clamp(viewMs(end) - viewMs(leavesAt), 1, LAUNCH_MS)))
    const isCrowded = wasDiscCrowded(flight.from, flight.sent.at, context)
    const row =
      style.shape === 'token' && flight.type === 'MsgApp' && !isCrowded
        ? rowCenter(flight.from, style.index, context)
        : null
    const origin =
      row ?? (style.shape === 'dot' || style.shape === 'heart' || isCrowded ? point : track.origin)
    return transformMarks(marks, {
      ...lerpPoint(origin, point, launched),
      scale: row === null ? lerp(0.5, 1, launched) : 1,
      opacity: lerp(LAUNCH_OPACITY, 1, progressIn(LAUNCH_FADE_IN, launched)),
    })
  }
  if (flight.dropped !== null) {
    const fallen = Number.isFinite(age(end)) ? age(end) / DROP_MS : 0.5
    const opacity = 1 - progressIn(DROP_FADE_OUT, fallen)
    const drop = easeQuadIn(fallen)
    const cross = shapeMark(`message:${flight.id}:dropped`, 'M-5-5L5 5M5-5L-5 5', {
      ...point,
      stroke: 'bad',
      width: STROKE.highlight,
      round: true,
      opacity,
    })
    const pose = {
      x: point.x,
      y: point.y + 70 * layout.k * drop,
      rotate: (flight.id % 2 === 0 ? 40 : -40) * drop,
      opacity,
    }
    return [
      ...(style.shape === 'dot' && flight.dropped.why === 'down' ? [] : [cross]),
      ...transformMarks(marks, pose),
    ]
  }
  if (wasDiscCrowded(flight.to, end, context)) return []
  const progress = age(end) / LANDING_MS
  const row = style.shape === 'token' ? rowCenter(flight.to, style.index, context) : null
  const cell =
    style.shape === 'answer' && style.counts && layout.lineup === undefined
      ? findTallyCell(flight.to, flight.reject, context)
      : null
  const target =
    row ??
    cell ??
    (style.shape === 'snapshot' && context.inside === undefined
      ? track.destination
      : pointToward(point, track.destination, 12))
  const landed = easeCubicInOut(progressIn(LANDING_MOVE, progress))
  const opacity = clamp(
    row === null && cell === null ? 1 - progress : 1 - progressIn(LANDING_FADE_OUT, progress),
  )
  // A token can be wider than a cell at the stage's edge.
  const { width } = layout.size
  const x = row !== null && row.x < width ? Math.min(row.x, width - box.width / 2) : target.x
  const position = lerpPoint(point, { x, y: target.y }, landed)
  // On its way to the tally, a response passes through its receiver unseen, so that it covers no text.
  const radii = cell !== null ? distance(position, track.destination) / context.disc.radius : Infinity
  return transformMarks(marks, {
    ...position,
    scale: row === null ? lerp(1, 0.5, landed) : 1,
    opacity: opacity * progressIn(RIM_FADE_IN, radii),
  })
}

/**
 * Returns whether entries reached a member's disc so fast at the instant `at` that messages would cover its log if they
 * entered it. Later events have no say, so that a message never changes its course.
 */
function wasDiscCrowded(name: Name, at: number, { events, viewMs, layout }: DrawContext): boolean {
  if (layout.lineup !== undefined) return false
  const sinceMs = viewMs(at) - LANDING_MS - LAUNCH_MS
  let appends = 0
  for (let i = events.length - 1; i >= 0; i--) {
    const event = events[i]
    if (event?.kind !== 'appended' || event.member !== name || event.at > at) continue
    if (++appends === 2) return viewMs(event.at) > sinceMs
  }
  return false
}

/** Returns the center of an entry's row in a member's disc, or null if it has none. */
function rowCenter(name: Name, index: number | null, context: DrawContext): Point | null {
  // Beside a close-up, a token would cover the whole of a small disc.
  if (context.inside !== undefined) return null
  const cell = index === null ? null : getLogGrid(context)?.boxOf(name, index)
  if (cell != null) return boxCenter(cell)
  const member = context.world.members.find((one) => one.name === name)
  const center = context.layout.positions.get(name)
  const slot =
    member === undefined || index === null || context.disc.slots === 0
      ? null
      : findEntrySlot(member, index, context.disc, context)
  if (slot === null || center === undefined) return null
  const { x, y } = boxCenter(slot)
  return { x: center.x + x, y: center.y + y }
}

interface Track {
  /** The centers of the sender and the receiver. */
  readonly origin: Point
  readonly destination: Point
  /** The part between them on which the message covers neither. */
  readonly start: Point
  readonly end: Point
  /** The control point of the quadratic curve from `start` to `end`. */
  readonly control: Point
}

/** Returns a message's track, or null if its sender or receiver is not on the stage. */
function findTrack(flight: Flight, style: MessageStyle, glyph: Box, context: DrawContext): Track | null {
  const { layout, cards, world, disc } = context
  if (layout.lineup !== undefined) {
    const path = findLineupPath(flight, glyph, layout.lineup, context)
    return path && { ...path, origin: path.start, destination: layout.positions.get(flight.to) ?? path.end }
  }
  const [from, to] = [flight.from, flight.to].map((name) => {
    const center = layout.positions.get(name)
    if (center !== undefined) return { center, box: null }
    const client = world.clients.find((one) => one.name === name)
    const own = cards.filter((card) => card.client === name)
    const box = (own.find(({ request }) => request?.request === flight.request) ?? own[0])?.box
    // A client without a card sends from where its card would be.
    if (box === undefined)
      return client && { center: keepOnStage(cardAnchor(client, layout), layout.size), box: glyph }
    return { center: boxCenter(box), box }
  })
  if (from === undefined || to === undefined) return null
  const length = Math.max(1, distance(from.center, to.center))
  const [ux, uy] = [(to.center.x - from.center.x) / length, (to.center.y - from.center.y) / length]
  const halfOf = ({ width, height }: Box): number =>
    Math.min(width / 2 / Math.abs(ux), height / 2 / Math.abs(uy))
  const rimOf = ({ box }: typeof from): number => (box === null ? disc.radius : halfOf(box))
  // Members that swap seats may overlap on the way. The track then shrinks to a point, so that it can turn around.
  const squeeze = Math.min(1, length / (rimOf(from) + rimOf(to)))
  const [start, end] = [squeeze * rimOf(from), squeeze * rimOf(to)]
  // On a short link, the message overlaps the discs rather than standing still.
  const inset = Math.min(halfOf(glyph), 0.2 * Math.max(0, length - start - end))
  // Dots keep to their right, so that requests and responses pass each other.
  const side = style.shape === 'dot' ? 5 : 0
  const along = (by: number): Point => ({
    x: from.center.x + ux * by - uy * side,
    y: from.center.y + uy * by + ux * side,
  })
  return {
    origin: along(start - 10),
    destination: to.center,
    start: along(start + inset),
    end: along(length - end - inset),
    control: along((start + length - end) / 2),
  }
}

function keepOnStage(
  { x, y }: Point,
  { width, height }: { readonly width: number; readonly height: number },
): Point {
  return { x: clamp(x, 20, width - 20), y: clamp(y, 12, height - 12) }
}

/** Returns the share of its track that a message has covered. */
function shareOf(flight: Flight, track: Track, context: DrawContext): number {
  const { at } = flight.sent
  return clamp((context.at - at) / Math.max(1, flightEnd(flight) - at)) * reachOf(flight, track, context)
}

/** Returns the share of its track that a message covers in all. A partition or a cut link stops it on the way. */
function reachOf(
  { from, to, dropped, sent, arrivesAt }: Flight,
  { start, end }: Track,
  { glide, layout }: DrawContext,
): number {
  if (dropped === null) return 1
  const byTime = clamp((dropped.at - sent.at) / Math.max(1, arrivesAt - sent.at))
  if (dropped.why !== 'cut') return byTime
  const endsIn = ({ positions }: StageLayout) =>
    [positions.get(from) ?? start, positions.get(to) ?? end] as const
  const inset = (distance(...endsIn(layout)) - distance(start, end)) / 2
  // Each layout's lines are crossed by its own link, since a gliding one would start to cross them all of a sudden.
  const reachIn = (settled: StageLayout): number => {
    const ends = endsIn(settled)
    const crossings = settled.partitionLines.flatMap(
      (line) => segmentIntersection(lineBetween(...ends), line) ?? [],
    )
    if (crossings.length === 0) return byTime
    const length = distance(...ends)
    return clamp((Math.min(...crossings) * length - inset - 10) / Math.max(1, length - 2 * inset))
  }
  return lerp(reachIn(glide.from), reachIn(glide.to), glide.share)
}
