import type { ClientView, RequestView, World } from '../../model/protocol/view/world.ts'
import { BACKGROUND_CLIENT } from '../../model/input/client-name.ts'
import type { Name } from '../../model/input/input.ts'
import { isColumn } from './braces.ts'
import {
  boxPath,
  crossing,
  discDepth,
  grown,
  inside,
  lineInBox,
  linePath,
  overlap,
  polar,
  type Box,
  type Line,
  type Point,
} from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { shape, text, type Mark } from './mark.ts'
import type { SceneTexts } from './scene-texts.ts'
import { cut } from './sheet.ts'
import { textWidth } from './text-width.ts'
import type { Shown, Sign } from '../../model/protocol/view/signs.ts'

/** On a narrower stage the card is a small one, in the middle of the servers. */
const SLIM = 560
export const SLIM_CARD = { width: 90, height: 60 }
/** Where even that has no room: name and word share a line. */
export const LOW_CARD = { width: 78, height: 38 }
/** So many px of a card's corner may lie under a disc. */
const GRAZE = 8

/** Signs that stand or fly between the servers, or have nothing to do with who wrote. */
const NEED_THE_MIDDLE: readonly (Sign | null)[] = ['timer', 'votes', 'crown', 'heartbeat', 'log']

/**
 * Who has a card among few signs. Whoever writes by itself is nobody whom a newcomer has met, and on a narrow stage the cards leave the
 * middle to the sign that is new. In a lesson a card goes once it has its answer and another client asks, or its server fails.
 */
export function spokenClients(
  { clients, members }: World,
  { width }: StageLayout['size'],
  { signs, named, stand }: Shown,
): readonly ClientView[] {
  if (width < SLIM && NEED_THE_MIDDLE.includes(named)) return []
  if (stand !== undefined && !signs.includes('client')) return []
  const asking = clients.filter(({ name, requests }) => name !== BACKGROUND_CLIENT && requests.length > 0)
  const last = asking.flatMap(({ requests }) => requests.slice(-1))
  const isOver = (one: RequestView | undefined): boolean =>
    last.some((other) => isOutdated(one, other)) ||
    (one?.state === 'ok' && members.some(({ name, status }) => name === one.to && status === 'down'))
  return asking.filter((_, i) => stand === undefined || !isOver(last[i]))
}

/** Two writes to two servers are there to be compared. */
function isOutdated(one: RequestView | undefined, by: RequestView): boolean {
  if (one?.doneAt == null || one === by || one.doneAt > by.sentAt) return false
  return one.to === by.to || one.what.verb !== 'put' || by.what.verb !== 'put'
}

/** Where a client's word stands: at the side of the servers, else among them, else at the one that it asks. Where it would lie under a server it is left out. */
export function dockWords(
  layout: StageLayout,
  clients: readonly ClientView[],
): readonly { readonly client: Name; readonly box: Box }[] {
  const { size, spots, k } = layout
  const scale = Math.min(1, Math.max(0.8, k / 1.45))
  const [width, height] = size.width < SLIM ? [SLIM_CARD.width, SLIM_CARD.height] : [184 * scale, 76 * scale]
  const all = [...spots.values()]
  const lowest = Math.max(...all.map(({ y }) => y))
  const middle = { x: mean(all.map(({ x }) => x)), y: mean(all.map(({ y }) => y)) }
  const docked: { readonly client: Name; readonly box: Box }[] = []
  for (const client of clients) {
    const asked = spots.get(client.requests.at(-1)?.to ?? '') ?? middle
    const boxAt = ({ x, y }: Point): Box => ({ x: x - width / 2, y: y - height / 2, width, height })
    const centres: readonly Point[] = [
      ...(size.stand === undefined ? [] : outside(asked, middle, boxAt, layout)),
      // Between the discs fly their words.
      ...(size.stand === 'apart' || (size.stand === undefined && size.width < SLIM)
        ? [{ x: width / 2 + 6, y: height / 2 + 8 }]
        : []),
      ...(clients.length > 1 ? [] : [{ x: size.width - width / 2 - size.width / 18, y: lowest }, middle]),
      { x: asked.x, y: asked.y - 80 * k - height },
      { x: asked.x, y: asked.y + 80 * k + height },
      { x: size.width - width / 2 - 10, y: asked.y },
      { x: width / 2 + 10, y: asked.y },
      { x: size.width - width / 2 - 10, y: size.height - height / 2 - 10 },
    ]
    const taken = docked.map((other) => other.box)
    const cost = (box: Box): number => costOf(box, spots.get(client.requests.at(-1)?.to ?? ''), layout, taken)
    const boxes = centres.map(boxAt)
    const costs = boxes.map(cost)
    const least = Math.min(...costs)
    const box = least > 0 ? nearestFree(asked, boxAt, layout.size, cost) : undefined
    const best = box ?? boxes[costs.indexOf(least)] ?? boxAt(middle)
    if (all.every((spot) => discDepth(best, spot, 74 * k) <= GRAZE))
      docked.push({ client: client.name, box: best })
  }
  return docked
}

/** Places beside the server that is asked, on its side away from the others, where nothing flies: the best first. */
function outside(
  asked: Point,
  middle: Point,
  boxAt: (at: Point) => Box,
  layout: StageLayout,
): readonly Point[] {
  const { k, spots, size } = layout
  const isLine = size.stand === 'abreast' && spots.size <= 3
  const away = (Math.atan2(asked.x - middle.x, middle.y - asked.y) * 180) / Math.PI
  const best = !isLine ? away : isColumn(layout) ? 270 : 0
  const gaps = [64, 40, 18, 6]
  const ways = isLine
    ? [0, asked.x > middle.x ? 90 : -90].flatMap((turn) => gaps.map((gap) => ({ turn, gap })))
    : gaps.flatMap((gap) => [0, -30, 30, -60, 60, -80, 80, -90, 90].map((turn) => ({ turn, gap })))
  return ways.map(({ turn, gap }) => {
    for (let far = 74 * k; ; far += 3) {
      const { x, y } = polar(far, best + turn)
      const at = { x: asked.x + x, y: asked.y + y }
      if (discDepth(boxAt(at), asked, 74 * k + gap) <= 0) return at
    }
  })
}

/** How much a card would cover; 0 where it stands free, on the side of the server that it asks. */
function costOf(
  box: Box,
  asked: Point | undefined,
  { spots, walls, size, k, reserved }: StageLayout,
  taken: readonly Box[],
): number {
  let cost = inside(box, size, 2) ? 0 : 1000
  for (const spot of spots.values()) cost += Math.max(0, discDepth(box, spot, 74 * k + 3))
  for (const other of [...taken, ...reserved]) cost += overlap(grown(box, 6), other)
  for (const wall of walls) cost += lineInBox(wall, grown(box, 8))
  if (asked === undefined) return cost
  const way = { x1: box.x + box.width / 2, y1: box.y + box.height / 2, x2: asked.x, y2: asked.y }
  return walls.some((wall) => crossing(way, wall) !== null) ? cost + 5 : cost
}

/** Of all places where a card covers nothing the one nearest to a point. */
export function nearestFree(
  to: Point,
  boxAt: (centre: Point) => Box,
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

/** The word that a request writes, or the request itself. A value has its key before it where that `fits`. */
function wordOf(
  request: RequestView,
  signs: readonly Sign[],
  texts: Pick<SceneTexts, 'request'>,
  fits: (words: string) => boolean,
): string {
  const { what } = request
  if (what.verb !== 'put') {
    const whole = texts.request(request)
    // Its first words say more than half of the next one; `member` alone says nothing.
    const telling = whole.replace(/^member (?!list)/, '')
    return [whole, ...[2, 1].map((words) => telling.split(' ', words).join(' '))].find(fits) ?? whole
  }
  if (!signs.includes('value') || what.value === '') return what.key
  const both = `${what.key} ${what.value}`
  return fits(both) ? both : what.value
}

/** `c1` says nothing to a newcomer, and a sentence may call it so. */
function cardName(name: Name, room: number, size: number, texts: SceneTexts): string {
  if (!/^c\d+$/.test(name)) return texts.clientName(name)
  const long = `${texts.client} ${name}`
  return textWidth(long, size) <= room ? long : texts.client
}

/** Who wrote, the word, and what was answered. */
export function wordMarks(
  box: Box,
  client: ClientView,
  signs: readonly Sign[],
  texts: SceneTexts,
): readonly Mark[] {
  const id = `client:${client.name}`
  const request = client.requests.at(-1)
  if (box.height <= LOW_CARD.height && request !== undefined)
    return lowMarks(box, client.name, request, texts)
  const slim = box.width < 100
  const scale = box.width / 184
  const edge = slim ? 7 : 14 * scale
  const [left, right] = [box.x + edge, box.x + box.width - edge]
  const [high, low] = slim ? [box.y + 16, box.y + 35] : [box.y + 24 * scale, box.y + 58 * scale]
  const size = slim ? 14 : Math.max(14.5, 19 * scale)
  const small = slim ? 13.6 : Math.max(14, 15 * scale)
  const answer = request === undefined ? '' : fitted(texts.answer(request), box.width - edge, 14)
  const fits = (words: string): boolean => textWidth(words, size, 600, true) <= right - left
  const word = request === undefined ? '' : wordOf(request, signs, texts, fits)
  const beside = right - left - textWidth(answer, size, 700) - size * 0.6
  // A long word has the whole row: the answer stands over it, or in a small card under it.
  const over = !slim && textWidth(word, size, 600, true) > beside
  const forName = right - left - (over ? textWidth(answer, 14, 560) + 6 : 0)
  const start = { x: left, anchor: 'start', z: 16 } as const
  return [
    shape(id, boxPath(box, 6), { z: 15, fill: 'bg2', stroke: 'l2' }),
    text(`${id}:name`, cardName(client.name, forName, small, texts), {
      ...start,
      y: high,
      size: small,
      fill: 'i3',
    }),
    text(`${id}:word`, cut(word, right - left, size), { ...start, y: low, mono: true, size, weight: 600 }),
    text(`${id}:answer`, answer, {
      ...(slim ? { ...start, y: box.y + 53 } : { x: right, y: over ? high : low, anchor: 'end', z: 16 }),
      size: slim || over ? 14 : size,
      weight: request?.state === 'ok' ? 700 : 440,
    }),
  ]
}

/** Shortens proportional text only if it is wider than `room`. */
function fitted(words: string, room: number, size: number): string {
  return textWidth(words, size) <= room ? words : cut(words, room, size)
}

function lowMarks(box: Box, client: Name, request: RequestView, texts: SceneTexts): readonly Mark[] {
  const id = `client:${client}`
  const name = texts.clientName(client)
  const room = box.width - 13 - textWidth(name, 13.6)
  const word = wordOf(request, ['value'], texts, (words) => textWidth(words, 13.6, 600, true) <= room)
  const look = { x: box.x + 4, y: box.y + 15, anchor: 'start', size: 13.6, z: 16 } as const
  return [
    shape(id, boxPath(box, 6), { z: 15, fill: 'bg2', stroke: 'l2' }),
    text(`${id}:name`, name, { ...look, fill: 'i3' }),
    text(`${id}:word`, cut(word, room, 13.6), {
      ...look,
      x: box.x + box.width - 4 - room,
      mono: true,
      weight: 600,
    }),
    text(`${id}:answer`, fitted(texts.answer(request), box.width - 4, 13.6), {
      ...look,
      y: box.y + 32,
      weight: request.state === 'ok' ? 700 : 440,
    }),
  ]
}

/** From the card to the server that was asked, while there is something to say between them. */
export function askedLine(box: Box, to: Point, k: number): Line | null {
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

export function askedMark(client: Name, line: Line): Mark {
  return shape(`client:${client}:asks`, linePath(line), { z: 10, stroke: 'l3', width: 2 })
}
