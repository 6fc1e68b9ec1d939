import type { Name } from '../../model/name.ts'
import {
  isRemovedMember,
  type MemberView,
  type NetworkLinksView,
  type World,
} from '../../model/frames/world.ts'
import { boxCenter, lerp, lerpPoint, type Point } from '../graphics/geometry.ts'
import { DISC_RADIUS } from '../layout/layout-constraints.ts'
import type { StageOptions } from './input.ts'
import { layoutInside, layoutLogs, layoutStage, type StageLayout } from '../layout/layout.ts'
import { MemoCache } from '../graphics/memo-cache.ts'
import { blendCloseUps } from '../layout/close-up-layout.ts'
import { blendCutaways } from '../layout/cutaway.ts'
import { blendLogsLayouts } from '../layout/logs-layout.ts'

/** The members in clockwise order, and their partition groups. Determines the layout. */
export interface Seating {
  readonly members: readonly Name[]
  readonly groups: NetworkLinksView['groups']
  /** The members that were removed and have stopped. They keep their seats in the ring, but have no row in the Logs view. */
  readonly gone: readonly Name[]
}

/** Seats the members in order. A removed member keeps its seat until a newcomer takes it, so that no one else moves. */
export function seatMembers({ members, links }: World): Seating {
  const isGone = (member: MemberView): boolean => isRemovedMember(member) && member.status === 'down'
  const seats: MemberView[] = []
  for (const member of members) {
    const vacant = seats.findIndex((seat) => seat.name === member.replaces && isGone(seat))
    seats[vacant < 0 ? seats.length : vacant] = member
  }
  return {
    members: seats.map(({ name }) => name),
    groups: links.groups,
    gone: members.filter(isGone).map(({ name }) => name),
  }
}

const layouts = new MemoCache<StageLayout>(32)

/** Returns the layout of a seating. Equal arguments give the same object, as long as it is cached. */
export function layoutSeating(
  { gone, ...seating }: Seating,
  {
    size,
    reserved,
    emphasis: { arrangement },
    inside,
    logs,
    rulesOff,
  }: Pick<StageOptions, 'size' | 'reserved' | 'emphasis' | 'inside' | 'logs' | 'rulesOff'>,
): StageLayout {
  if (logs !== undefined) {
    const members = seating.members.filter((name) => !gone.includes(name))
    const rows = {
      ...seating,
      members,
      size,
      reserved,
      notation: logs.notation,
      hasNote: rulesOff.length > 0,
    }
    return layouts.getOrCompute(JSON.stringify(rows), () => layoutLogs(rows))
  }
  const params = { ...seating, size: { ...size, ...(arrangement && { arrangement }) }, reserved }
  if (inside !== undefined) {
    const { member, focus } = inside
    // Beneath a close-up, a narrow overview shows the half that it enlarges.
    const half = focus === null ? inside.half : focus === 'wal' ? 'log' : 'store'
    return layouts.getOrCompute(JSON.stringify([params, member, focus, half]), () =>
      layoutInside(params, inside, half),
    )
  }
  return layouts.getOrCompute(JSON.stringify(params), () => layoutStage(params))
}

/** A layout in the middle of a glide. Members that are arriving or leaving have a `presence` between 0 and 1. */
export interface GlidingLayout extends StageLayout {
  readonly presence?: ReadonlyMap<Name, number>
}

/** The radius in pixels of the Add member button's circle, and how far it is above the center of its reserved box. */
const ADD_SEAT = { radius: 34, lift: 12 }

/** Returns the center of the Add member seat, which is the reserved box in the bottom right corner, if there is one. */
function findAddSeat({ reserved, size }: StageLayout): Point | undefined {
  const box = reserved.find(({ x, y }) => x > size.width / 2 && y > size.height / 2)
  return box && { x: boxCenter(box).x, y: boxCenter(box).y - ADD_SEAT.lift }
}

/** Interpolates between two layouts. In the ring, a new member grows out of the Add member seat. `share` runs from 0 to 1. */
export function blendLayouts(from: GlidingLayout, to: GlidingLayout, share: number): GlidingLayout {
  if (share >= 1 || from === to) return to
  const presenceIn = ({ positions, presence }: GlidingLayout, name: Name): number =>
    presence?.get(name) ?? Number(positions.has(name))
  const all = [...new Map([...from.positions, ...to.positions])]
  const seat = to.logs === undefined ? findAddSeat(to) : undefined
  // It fills the seat at once, and stays that small while it passes the others.
  const seated = Math.min(1, ADD_SEAT.radius / (DISC_RADIUS * to.k))
  const grown = seat === undefined ? share : lerp(seated * Math.min(1, 40 * share), 1, share ** 6)
  return {
    ...to,
    k: lerp(from.k, to.k, share),
    cutaways: blendCutaways(from, to, share),
    closeUps: blendCloseUps(from.closeUps, to.closeUps, share),
    logs: blendLogsLayouts(from.logs, to.logs, share),
    positions: new Map(
      all.map(([name, end]) => [name, lerpPoint(from.positions.get(name) ?? seat ?? end, end, share)]),
    ),
    presence: new Map(
      all.map(([name]) => [
        name,
        lerp(presenceIn(from, name), presenceIn(to, name), from.positions.has(name) ? share : grown),
      ]),
    ),
  }
}
