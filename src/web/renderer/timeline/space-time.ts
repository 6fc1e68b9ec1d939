import { lerp, type Line } from '../geometry.ts'
import { flightEnd, type Flight } from '../../../model/protocol/view/world.ts'
import type { Name } from '../../../model/input/input.ts'

/** All messages of one style and term, merged into one SVG path because a 30 s strip has hundreds of heartbeats. */
export interface MergedFlightPath {
  readonly key: string
  readonly term: number
  readonly style: 'beat' | 'request' | 'reply'
  readonly lines: string
  readonly count: number
  /** SVG paths of the arrival markers: dots, and crosses for rejections. */
  readonly arrivals: string
  readonly rejections: string
}

export interface SpaceTimeDiagram {
  readonly bundles: readonly MergedFlightPath[]
  /** Points where messages were dropped. */
  readonly drops: readonly { readonly x: number; readonly y: number; readonly beat: boolean }[]
  readonly labels: readonly { readonly x: number; readonly y: number; readonly flight: Flight }[]
}

/**
 * Builds a space-time diagram with a slanted line per message between lanes. Skips messages for which `laneY` returns
 * null.
 */
export function buildSpaceTimeDiagram(
  flights: Iterable<Flight>,
  x: (at: number) => number,
  laneY: (name: Name) => number | null,
  width: number,
): SpaceTimeDiagram {
  const bundles = new Map<
    string,
    {
      term: number
      style: MergedFlightPath['style']
      lines: string
      count: number
      arrivals: string
      rejections: string
    }
  >()
  const drops: { x: number; y: number; beat: boolean }[] = []
  /** Labels already used, so that a round of vote requests is labeled only once. */
  const labeled = new Set<string>()
  const labels: { x: number; y: number; flight: Flight }[] = []
  for (const flight of flights) {
    const line = flightLine(flight, x, laneY)
    if (line === null || line.x2 < -200 || line.x1 > width) continue
    const { x1, y1, x2: endX, y2: endY } = line
    const term = flight.type === 'MsgApp' && flight.entries > 0 ? flight.entriesTerm : flight.term
    const style = flightStyle(flight)
    const key = `${style}:${term}`
    const bundle = bundles.get(key) ?? { term, style, lines: '', count: 0, arrivals: '', rejections: '' }
    bundles.set(key, bundle)
    bundle.count += 1
    bundle.lines += `M${px(x1)} ${px(y1)}L${px(endX)} ${px(endY)}`
    if (flight.dropped !== null) drops.push({ x: endX, y: endY, beat: style === 'beat' })
    else if (flight.reject) bundle.rejections += crossPath(endX, endY, 3)
    else if (style !== 'beat') bundle.arrivals += dot(endX, endY, style === 'reply' ? 2.6 : 3)
    const labelKey = `${flight.type}:${flight.from}:${flight.term}`
    if (hasLabel(flight) && !labeled.has(labelKey))
      labels.push({ x: (x1 + endX) / 2, y: (y1 + endY) / 2, flight })
    if (hasLabel(flight)) labeled.add(labelKey)
  }
  return {
    bundles: [...bundles].map(([key, bundle]) => ({ key, ...bundle })),
    drops,
    labels: dropOverlapping(labels),
  }
}

const px = (value: number): string => String(Math.round(value * 10) / 10)

function dot(x: number, y: number, r: number): string {
  return `M${px(x - r)} ${px(y)}a${r} ${r} 0 1 1 ${2 * r} 0a${r} ${r} 0 1 1 ${-2 * r} 0Z`
}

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
export function flightStyle(flight: Flight): MergedFlightPath['style'] {
  const { type, reads, entries } = flight
  if (type.startsWith('MsgHeartbeat') ? !reads : type === 'MsgApp' && entries === 0) return 'beat'
  return isReply(flight) ? 'reply' : 'request'
}

/** Returns whether a message gets a label. Only vote requests and rejected votes do. */
function hasLabel(flight: Flight): boolean {
  return (
    flight.type === 'MsgVote' ||
    flight.type === 'MsgPreVote' ||
    (flight.type === 'MsgVoteResp' && flight.reject)
  )
}

/** Returns the fraction of its route that a message covered before it was dropped. */
function fractionTraveled(flight: Flight, at: number): number {
  const duration = flight.arrivesAt - flight.sent.at
  return duration <= 0 ? 1 : Math.min(1, Math.max(0, (at - flight.sent.at) / duration))
}

/** Removes labels that would overlap an earlier one. */
function dropOverlapping<L extends { readonly x: number; readonly y: number }>(
  labels: readonly L[],
): readonly L[] {
  const kept: L[] = []
  for (const label of labels) {
    if (kept.every((other) => Math.abs(other.x - label.x) > 64 || Math.abs(other.y - label.y) > 14))
      kept.push(label)
  }
  return kept
}
