/** The ways between the clients and the members in the cluster view. */
import { least, mean, range, sum } from 'd3'

import type { Flight } from '../../model/frames/world.ts'
import { isUserRequest } from '../../model/input/client-name.ts'
import type { Name } from '../../model/name.ts'
import {
  boxAround,
  boxCenter,
  circleOverlapDepth,
  curvePath,
  distance,
  inflateBox,
  lerpPoint,
  measureReach,
  nearestPointInBox,
  ORIGIN,
  overlaps,
  pointOnCurve,
  pointToward,
  sliceCurve,
  type Box,
  type Point,
} from '../graphics/geometry.ts'
import { shapeMark } from '../graphics/mark.ts'
import { DASH, STROKE } from '../graphics/measures.ts'
import { findClientBend } from '../layout/client-bends.ts'
import { findRequestBox } from '../passes/requests.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import type { Track } from '../shared/message-style.ts'
import { findPlaceIndex, isAwaited } from './clients.ts'

/** The shares of a route at which a message may begin or end. */
const SHARES = range(0, 1, 1 / 80)

/** Draws a dotted line from a laptop to each member that the user waits for. */
export const clientRoutesPass: DrawPass = (context) =>
  context.style.clients === 'none'
    ? []
    : context.reuse('client routes', () =>
        context.world.clients.flatMap(({ name, requests }) => {
          const awaited = requests.filter(
            (one) => isAwaited(one) && isUserRequest({ client: name, byUser: one.byUser }),
          )
          return [...new Set(awaited.map(({ to }) => to))].flatMap((to) => {
            const route = findRoute(name, to, boxAround(ORIGIN, 1, 1), context)
            if (route === null) return []
            const { start, control, end } = route
            return shapeMark(`client-route:${name}:${to}`, curvePath(start, control, end), {
              stroke: 'i2',
              width: STROKE.regular,
              dash: DASH.dotted,
              round: true,
            })
          })
        }),
      )

/** Returns the track of a request or a reply: between its member and its client's laptop, or in a story its row. */
export function findClientTrack(flight: Flight, glyph: Box, context: DrawContext): Track | null {
  const isReply = flight.type === 'ClientReply'
  const [client, member] = isReply ? [flight.to, flight.from] : [flight.from, flight.to]
  const route = findRoute(client, member, glyph, context) ?? findRowRoute(flight, member, glyph, context)
  if (route === null || !isReply) return route
  const { start, control, end, destination } = route
  return {
    origin: pointToward(destination, control, context.disc.radius - 10),
    start: end,
    control,
    end: start,
    destination: route.client,
  }
}

/** A request's track, and the point toward which its reply lands. */
interface Route extends Track {
  readonly client: Point
}

/** Returns the part of the curve from a laptop to a member on which a glyph covers neither. The curve is the same for all glyphs. */
function findRoute(client: Name, to: Name, glyph: Box, context: DrawContext): Route | null {
  const index = findPlaceIndex(client, context)
  const [place, member] = [context.layout.clients?.at(index), context.layout.positions.get(to)]
  if (place === undefined || member === undefined) return null
  const from = boxCenter(place)
  // While the members glide, the curve keeps the bend that it will have.
  const control = findClientBend(context.glide.to, index, to) ?? lerpPoint(from, member, 0.5)
  const glyphAt = (share: number): Box =>
    boxAround(pointOnCurve(from, control, member, share), glyph.width, glyph.height)
  const first = SHARES.find((share) => !overlaps(glyphAt(share), place)) ?? 0
  const last =
    SHARES.findLast((share) => circleOverlapDepth(glyphAt(share), member, context.disc.radius) <= 0) ?? 1
  // To a member next to the laptop, a message overlaps the disc rather than standing still.
  const curve = sliceCurve(from, control, member, first, Math.max(last, (3 * first + 1) / 4))
  return { ...curve, origin: curve.start, client: from, destination: member }
}

function findRowRoute(flight: Flight, to: Name, glyph: Box, context: DrawContext): Route | null {
  const [row, member] = [findRequestBox(flight, context), context.layout.positions.get(to)]
  if (row === undefined || member === undefined) return null
  const origin = findRowOrigin(row, member)
  const control = findDetour(origin, member, glyph, context)
  return {
    origin,
    start: pointToward(origin, control, row.height / 4 + measureReach(glyph, origin, control)),
    control,
    end: pointToward(member, control, context.disc.radius + measureReach(glyph, member, control)),
    destination: member,
    client: origin,
  }
}

/** Returns the point of a row's command, which is at its left, that is nearest to a member. */
function findRowOrigin(row: Box, member: Point): Point {
  return nearestPointInBox(inflateBox({ ...row, width: row.width / 2 }, -row.height / 4), member)
}

/**
 * Returns the control point of a curve from a request's row to a member that passes the other members, straight if it can.
 * All rows take the same kind of detour, so that a message stays on its side when a new request pushes its row up.
 */
function findDetour(origin: Point, to: Point, glyph: Box, { layout, disc }: DrawContext): Point {
  const centers = [...layout.positions.values()]
  const hub = { x: mean(centers, ({ x }) => x) ?? 0, y: mean(centers, ({ y }) => y) ?? 0 }
  const straight = (from: Point): Point => lerpPoint(from, to, 0.5)
  const origins = layout.homes.requests.map((row) => findRowOrigin(row, to))
  const detours = [
    (): Point => hub,
    (from: Point): Point => lerpPoint(straight(from), hub, 2),
    (from: Point): Point => ({ x: to.x, y: from.y }),
    (from: Point): Point => ({ x: from.x, y: to.y }),
  ].filter((detour) => origins.every((from) => distance(detour(from), to) > disc.radius + glyph.width))
  const measureIntrusion = (from: Point, control: Point): number =>
    sum(range(0.1, 1, 0.1), (share) => {
      const box = boxAround(pointOnCurve(from, control, to, share), glyph.width, glyph.height)
      return sum(centers, (center) =>
        center === to ? 0 : Math.max(0, circleOverlapDepth(box, center, disc.radius)),
      )
    })
  const best = least([straight, ...detours], (detour) =>
    sum(origins, (from) => measureIntrusion(from, detour(from))),
  )
  return (best ?? straight)(origin)
}
