import type { ClientView, ClientRequestView, World } from '../../model/protocol/view/world.ts'
import { WORKLOAD_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { Name } from '../../model/input/input.ts'
import { areMembersInColumn } from './braces.ts'
import {
  boxPath,
  segmentIntersection,
  circleOverlapDepth,
  inflateBox,
  isBoxInside,
  lineLengthInBox,
  linePath,
  overlapArea,
  polarToPoint,
  type Box,
  type Line,
  type Point,
} from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { shapeMark, textMark, type Mark } from './mark.ts'
import type { StageTexts } from './scene-texts.ts'
import { truncateMonospaceToWidth } from './key-list.ts'
import { estimateTextWidth } from './text-width.ts'
import type { StageDetailLevel, StageLayer } from '../../model/protocol/view/layers.ts'

/** Below this stage width, a simplified client card is small and may sit among the members. */
const NARROW_STAGE_WIDTH = 560
export const SMALL_CLIENT_CARD_SIZE = { width: 90, height: 60 }
/** Size of the smallest client card, in which the name and the request share a line. */
export const TINY_CLIENT_CARD_SIZE = { width: 78, height: 38 }
/** Depth in pixels to which a card's corner may lie under a member's disc. */
const MAX_DISC_OVERLAP = 8

/** Layers that use the space between the members or have nothing to do with clients. */
const CENTER_LAYERS: readonly (StageLayer | null)[] = ['timer', 'votes', 'crown', 'heartbeat', 'log']

/**
 * Returns the clients that get a card in the simplified view. Excludes the background workload, and all clients when a
 * narrow stage needs the room for a new layer. In a lesson, a finished card goes once another client sends a request or
 * its member fails.
 */
export function clientsWithSimpleCards(
  { clients, members }: World,
  { width }: StageLayout['size'],
  { layers, named, arrangement }: StageDetailLevel,
): readonly ClientView[] {
  if (width < NARROW_STAGE_WIDTH && CENTER_LAYERS.includes(named)) return []
  if (arrangement !== undefined && !layers.includes('client')) return []
  const active = clients.filter(({ name, requests }) => name !== WORKLOAD_CLIENT_NAME && requests.length > 0)
  const last = active.flatMap(({ requests }) => requests.slice(-1))
  const isOver = (one: ClientRequestView | undefined): boolean =>
    last.some((other) => isOutdated(one, other)) ||
    (one?.state === 'ok' && members.some(({ name, status }) => name === one.to && status === 'down'))
  return active.filter((_, i) => arrangement === undefined || !isOver(last[i]))
}

/**
 * Returns whether a finished request is superseded by a later one. Two writes to different members both stay, for
 * comparison.
 */
function isOutdated(one: ClientRequestView | undefined, by: ClientRequestView): boolean {
  if (one?.doneAt == null || one === by || one.doneAt > by.sentAt) return false
  return one.to === by.to || one.what.verb !== 'put' || by.what.verb !== 'put'
}

/**
 * Places simplified client cards: beside the members, else among them, else near the target member. Omits a card that
 * would lie under a member.
 */
export function placeSimpleClientCards(
  layout: StageLayout,
  clients: readonly ClientView[],
): readonly { readonly client: Name; readonly box: Box }[] {
  const { size, positions, k } = layout
  const scale = Math.min(1, Math.max(0.8, k / 1.45))
  const [width, height] =
    size.width < NARROW_STAGE_WIDTH
      ? [SMALL_CLIENT_CARD_SIZE.width, SMALL_CLIENT_CARD_SIZE.height]
      : [184 * scale, 76 * scale]
  const all = [...positions.values()]
  const lowest = Math.max(...all.map(({ y }) => y))
  const middle = { x: mean(all.map(({ x }) => x)), y: mean(all.map(({ y }) => y)) }
  const docked: { readonly client: Name; readonly box: Box }[] = []
  for (const client of clients) {
    const target = positions.get(client.requests.at(-1)?.to ?? '') ?? middle
    const boxAt = ({ x, y }: Point): Box => ({ x: x - width / 2, y: y - height / 2, width, height })
    const centers: readonly Point[] = [
      ...(size.arrangement === undefined ? [] : outerPositions(target, middle, boxAt, layout)),
      // Prefer a corner, since messages travel between the members.
      ...(size.arrangement === 'apart' || (size.arrangement === undefined && size.width < NARROW_STAGE_WIDTH)
        ? [{ x: width / 2 + 6, y: height / 2 + 8 }]
        : []),
      ...(clients.length > 1 ? [] : [{ x: size.width - width / 2 - size.width / 18, y: lowest }, middle]),
      { x: target.x, y: target.y - 80 * k - height },
      { x: target.x, y: target.y + 80 * k + height },
      { x: size.width - width / 2 - 10, y: target.y },
      { x: width / 2 + 10, y: target.y },
      { x: size.width - width / 2 - 10, y: size.height - height / 2 - 10 },
    ]
    const taken = docked.map((other) => other.box)
    const cost = (box: Box): number =>
      costOf(box, positions.get(client.requests.at(-1)?.to ?? ''), layout, taken)
    const boxes = centers.map(boxAt)
    const costs = boxes.map(cost)
    const least = Math.min(...costs)
    const box = least > 0 ? findNearestFreeBox(target, boxAt, layout.size, cost) : undefined
    const best = box ?? boxes[costs.indexOf(least)] ?? boxAt(middle)
    if (all.every((spot) => circleOverlapDepth(best, spot, 74 * k) <= MAX_DISC_OVERLAP))
      docked.push({ client: client.name, box: best })
  }
  return docked
}

/** Returns candidate card positions on the outer side of the target member, away from message routes, best first. */
function outerPositions(
  target: Point,
  middle: Point,
  boxAt: (at: Point) => Box,
  layout: StageLayout,
): readonly Point[] {
  const { k, positions, size } = layout
  const isLine = size.arrangement === 'abreast' && positions.size <= 3
  const away = (Math.atan2(target.x - middle.x, middle.y - target.y) * 180) / Math.PI
  const best = !isLine ? away : areMembersInColumn(layout) ? 270 : 0
  const gaps = [64, 40, 18, 6]
  const ways = isLine
    ? [0, target.x > middle.x ? 90 : -90].flatMap((turn) => gaps.map((gap) => ({ turn, gap })))
    : gaps.flatMap((gap) => [0, -30, 30, -60, 60, -80, 80, -90, 90].map((turn) => ({ turn, gap })))
  return ways.map(({ turn, gap }) => {
    for (let far = 74 * k; ; far += 3) {
      const { x, y } = polarToPoint(far, best + turn)
      const at = { x: target.x + x, y: target.y + y }
      if (circleOverlapDepth(boxAt(at), target, 74 * k + gap) <= 0) return at
    }
  })
}

/**
 * Returns the cost of a card position. It is 0 if the card covers nothing and is on its target member's side of any
 * partition.
 */
function costOf(
  box: Box,
  target: Point | undefined,
  { positions, partitionLines, size, k, reserved }: StageLayout,
  taken: readonly Box[],
): number {
  let cost = isBoxInside(box, size, 2) ? 0 : 1000
  for (const spot of positions.values()) cost += Math.max(0, circleOverlapDepth(box, spot, 74 * k + 3))
  for (const other of [...taken, ...reserved]) cost += overlapArea(inflateBox(box, 6), other)
  for (const divider of partitionLines) cost += lineLengthInBox(divider, inflateBox(box, 8))
  if (target === undefined) return cost
  const way = { x1: box.x + box.width / 2, y1: box.y + box.height / 2, x2: target.x, y2: target.y }
  return partitionLines.some((divider) => segmentIntersection(way, divider) !== null) ? cost + 5 : cost
}

/** Searches a grid for the zero-cost box closest to a point. */
export function findNearestFreeBox(
  to: Point,
  boxAt: (center: Point) => Box,
  { width, height }: StageLayout['size'],
  cost: (box: Box) => number,
  step = 12,
): Box | undefined {
  let [found, least]: [Box | undefined, number] = [undefined, Infinity]
  for (let x = step; x < width; x += step)
    for (let y = step; y < height; y += step) {
      const far = Math.hypot(x - to.x, y - to.y)
      if (far >= least) continue
      const box = boxAt({ x, y })
      if (cost(box) === 0) [found, least] = [box, far]
    }
  return found
}

function mean(numbers: readonly number[]): number {
  return numbers.reduce((sum, one) => sum + one, 0) / Math.max(1, numbers.length)
}

/**
 * Returns the short text for a request: the key or value it writes, or else the command. Shows both key and value if
 * that `fits`.
 */
function shortRequestText(
  request: ClientRequestView,
  layers: readonly StageLayer[],
  texts: Pick<StageTexts, 'request'>,
  fits: (words: string) => boolean,
): string {
  const { what } = request
  if (what.verb !== 'put') {
    const command = texts.request(request)
    // Drop whole words instead of truncating one. Skip a leading `member`, which alone says nothing.
    const essential = command.replace(/^member (?!list)/, '')
    return [command, ...[2, 1].map((words) => essential.split(' ', words).join(' '))].find(fits) ?? command
  }
  if (!layers.includes('value') || what.value === '') return what.key
  const both = `${what.key} ${what.value}`
  return fits(both) ? both : what.value
}

/**
 * Returns a card's title. `c1` alone means nothing to a beginner, so show "client", plus the name that captions use if
 * it fits.
 */
function cardName(name: Name, room: number, size: number, texts: StageTexts): string {
  if (!/^c\d+$/.test(name)) return texts.clientName(name)
  const long = `${texts.client} ${name}`
  return estimateTextWidth(long, size) <= room ? long : texts.client
}

/** Draws a simplified client card: the client's name, its latest request and the response. */
export function simpleClientCardMarks(
  box: Box,
  client: ClientView,
  layers: readonly StageLayer[],
  texts: StageTexts,
): readonly Mark[] {
  const id = `client:${client.name}`
  const request = client.requests.at(-1)
  if (box.height <= TINY_CLIENT_CARD_SIZE.height && request !== undefined)
    return tinyCardMarks(box, client.name, request, texts)
  const slim = box.width < 100
  const scale = box.width / 184
  const edge = slim ? 7 : 14 * scale
  const [left, right] = [box.x + edge, box.x + box.width - edge]
  const [high, low] = slim ? [box.y + 16, box.y + 35] : [box.y + 24 * scale, box.y + 58 * scale]
  const size = slim ? 14 : Math.max(14.5, 19 * scale)
  const small = slim ? 13.6 : Math.max(14, 15 * scale)
  const answer = request === undefined ? '' : fitted(texts.simpleState(request), box.width - edge, 14)
  const fits = (words: string): boolean => estimateTextWidth(words, size, 600, true) <= right - left
  const word = request === undefined ? '' : shortRequestText(request, layers, texts, fits)
  const beside = right - left - estimateTextWidth(answer, size, 700) - size * 0.6
  // A long request takes the whole row, and the response moves above it, or below it on a small card.
  const over = !slim && estimateTextWidth(word, size, 600, true) > beside
  const forName = right - left - (over ? estimateTextWidth(answer, 14, 560) + 6 : 0)
  const start = { x: left, anchor: 'start', z: 16 } as const
  return [
    shapeMark(id, boxPath(box, 6), { z: 15, fill: 'bg2', stroke: 'l2' }),
    textMark(`${id}:name`, cardName(client.name, forName, small, texts), {
      ...start,
      y: high,
      size: small,
      fill: 'i3',
    }),
    textMark(`${id}:word`, truncateMonospaceToWidth(word, right - left, size), {
      ...start,
      y: low,
      mono: true,
      size,
      weight: 600,
    }),
    textMark(`${id}:answer`, answer, {
      ...(slim ? { ...start, y: box.y + 53 } : { x: right, y: over ? high : low, anchor: 'end', z: 16 }),
      size: slim || over ? 14 : size,
      weight: request?.state === 'ok' ? 700 : 440,
    }),
  ]
}

/** Shortens proportional text only if it is wider than `room`. */
function fitted(words: string, room: number, size: number): string {
  return estimateTextWidth(words, size) <= room ? words : truncateMonospaceToWidth(words, room, size)
}

function tinyCardMarks(
  box: Box,
  client: Name,
  request: ClientRequestView,
  texts: StageTexts,
): readonly Mark[] {
  const id = `client:${client}`
  const name = texts.clientName(client)
  const room = box.width - 13 - estimateTextWidth(name, 13.6)
  const word = shortRequestText(
    request,
    ['value'],
    texts,
    (words) => estimateTextWidth(words, 13.6, 600, true) <= room,
  )
  const style = { x: box.x + 4, y: box.y + 15, anchor: 'start', size: 13.6, z: 16 } as const
  return [
    shapeMark(id, boxPath(box, 6), { z: 15, fill: 'bg2', stroke: 'l2' }),
    textMark(`${id}:name`, name, { ...style, fill: 'i3' }),
    textMark(`${id}:word`, truncateMonospaceToWidth(word, room, 13.6), {
      ...style,
      x: box.x + box.width - 4 - room,
      mono: true,
      weight: 600,
    }),
    textMark(`${id}:answer`, fitted(texts.simpleState(request), box.width - 4, 13.6), {
      ...style,
      y: box.y + 32,
      weight: request.state === 'ok' ? 700 : 440,
    }),
  ]
}

/** Returns the line from a client card to the edge of its target member, or null if they touch. */
export function clientToMemberLine(box: Box, to: Point, k: number): Line | null {
  const near = {
    x: Math.min(Math.max(to.x, box.x), box.x + box.width),
    y: Math.min(Math.max(to.y, box.y), box.y + box.height),
  }
  const far = Math.hypot(to.x - near.x, to.y - near.y)
  const reach = 79 * k
  if (far <= reach) return null
  const share = (far - reach) / far
  return {
    x1: near.x,
    y1: near.y,
    x2: near.x + (to.x - near.x) * share,
    y2: near.y + (to.y - near.y) * share,
  }
}

export function clientToMemberLineMark(client: Name, line: Line): Mark {
  return shapeMark(`client:${client}:asks`, linePath(line), { z: 10, stroke: 'l3', width: 2 })
}
