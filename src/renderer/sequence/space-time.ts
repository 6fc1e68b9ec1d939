import { lerp, type Line } from '../graphics/geometry.ts'
import { flightEnd, type Flight } from '../../model/frames/world.ts'
import type { Name } from '../../model/name.ts'

const px = (value: number): string => String(Math.round(value * 10) / 10)

/** Returns a message's line from its sending to its arrival or loss, or null if one of its ends has no lane. */
export function flightLine(
  flight: Flight,
  x: (at: number) => number,
  laneY: (name: Name) => number | null,
): Line | null {
  const [y1, y2] = [laneY(flight.from), laneY(flight.to)]
  if (y1 === null || y2 === null) return null
  const end = flightEnd(flight)
  return { x1: x(flight.sent.at), y1, x2: x(end), y2: lerp(y1, y2, fractionTraveled(flight, end)) }
}

export function crossPath(x: number, y: number, r: number): string {
  return `M${px(x - r)} ${px(y - r)}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`
}

export function isReply({ type }: Flight): boolean {
  return type.endsWith('Resp') || type === 'ClientReply'
}

/** Classifies a message. Heartbeats, their responses and empty appends are beats, unless they confirm a read. */
export function flightStyle(flight: Flight): 'beat' | 'request' | 'reply' {
  const { type, reads, entries } = flight
  if (type.startsWith('MsgHeartbeat') ? !reads : type === 'MsgApp' && entries === 0) return 'beat'
  return isReply(flight) ? 'reply' : 'request'
}

/** Returns the fraction of its route that a message covered before it was dropped. */
function fractionTraveled(flight: Flight, at: number): number {
  const duration = flight.arrivesAt - flight.sent.at
  return duration <= 0 ? 1 : Math.min(1, Math.max(0, (at - flight.sent.at) / duration))
}
