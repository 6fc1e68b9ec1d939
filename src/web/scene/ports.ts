import type { ClientView, RequestView } from '../../model/protocol/view/world.ts'
import { BACKGROUND_CLIENT, READER } from '../../model/input/client-name.ts'
import type { Name } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import {
  boxAround,
  boxPath,
  crossing,
  discDepth,
  distanceToLine,
  grown,
  inside,
  lineInBox,
  overlap,
  within,
  type Box,
  type Point,
} from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { shape, text, type Mark } from './mark.ts'
import type { MovingTexts, SceneTexts } from './scene-texts.ts'
import { SIGNS, type Sign } from '../../model/protocol/view/signs.ts'
import { textWidth } from './text-width.ts'
import { dockWords, LOW_CARD, nearestFree, SLIM_CARD, wordMarks } from './word-card.ts'

/** A request takes a row, and a line more once it is known what became of it after all. */
const CARD = { width: 150, head: 28, row: 40, line: 17 }
/** Heights of a card's rows: as many as there is room for. */
const ROOMS = [3 * CARD.row, 2 * CARD.row, CARD.row] as const
/** In a lecture hall a card tells of the last request, in large letters. */
const HALL = { width: 140, rooms: [CARD.row + CARD.line] } as const
const CHIP = { width: 62, height: 44 }

/** A client's place at the stage's edge: a card with what it waits for, or a chip where there is no room. */
export interface Port {
  readonly client: Name
  readonly box: Box
  readonly card: boolean
  /** How high a card's rows may be together. */
  readonly room: number
  /** A chip that covers something: it says no more than whose it is. */
  readonly tight?: true
  /** It says the client's last word, and what was answered. */
  readonly word?: true
}

/** Docks every client: the first spot along the edges that covers no dial, wall or button. */
export function dockPorts(layout: StageLayout, clients: readonly ClientView[]): readonly Port[] {
  if (layout.size.bare === true)
    return dockWords(layout, clients).map((dock) => ({ ...dock, card: false, room: 0, word: true }))
  const ports: Port[] = []
  for (const client of clients) {
    const { width, hall } = layout.size
    const asked = layout.spots.get(askedBy(client) ?? '') ?? null
    const card = hall === true ? HALL : { width: CARD.width, rooms: ROOMS }
    const cards = (width >= 560 ? card.rooms : []).map((room) => ({
      room,
      ...best(layout, ports, card.width, CARD.head + room, asked),
    }))
    const free = cards.find(({ hard }) => hard < 1)
    if (free !== undefined) {
      const { room } = free
      ports.push({ client: client.name, box: fitted(free.box, rowsHeight(client, room)), card: true, room })
      continue
    }
    // What a script's client asked and heard stands nowhere else on a phone.
    const isScripted = asked !== null && client.name !== READER && client.name !== BACKGROUND_CLIENT
    const said = isScripted ? wordPlace(layout, ports, asked) : undefined
    if (said !== undefined) {
      ports.push({ client: client.name, box: said, card: false, room: 0, word: true })
    } else {
      const { box, hard } = best(layout, ports, CHIP.width, CHIP.height, asked)
      ports.push({
        client: client.name,
        box,
        card: false,
        room: 0,
        ...(hard >= 1 && { tight: true as const }),
      })
    }
  }
  return ports
}

/** The largest card with word and answer that covers nothing, on the side of the member that was asked: at an edge, else near that member. */
function wordPlace(layout: StageLayout, ports: readonly Port[], asked: Point): Box | undefined {
  const cost = (box: Box): number =>
    !inside(box, layout.size, 2) || isBehindWall(box, asked, layout)
      ? Infinity
      : Math.floor(hardCost(box, layout, ports))
  const sizes = [SLIM_CARD, LOW_CARD]
  const docked = sizes.map(({ width, height }) => best(layout, ports, width, height, asked).box)
  const anywhere = ({ width, height }: typeof LOW_CARD): Box | undefined =>
    nearestFree(asked, (at) => boxAround(at, width, height), layout.size, cost, 4)
  return docked.find((box) => cost(box) === 0) ?? anywhere(LOW_CARD)
}

/** Whom a client asked last. */
function askedBy({ requests }: ClientView): Name | undefined {
  return requests.at(-1)?.to
}

/** All that the place and the size of a client's card depend on. */
export function portRoom(client: ClientView): readonly unknown[] {
  return [client.name, askedBy(client), ...[...ROOMS, ...HALL.rooms].map((room) => rowsHeight(client, room))]
}

/** A card no taller than its rows; it stays docked at the same middle. */
function fitted(dock: Box, rows: number): Box {
  const height = CARD.head + rows
  return { ...dock, y: dock.y + (dock.height - height) / 2, height }
}

function rowsHeight(client: ClientView, room: number): number {
  return Math.max(0.8 * CARD.row, sum(shownRequests(client, room).map(heightOf)))
}

function heightOf(request: RequestView): number {
  return CARD.row + (request.came === null ? 0 : CARD.line) + flagLine(request)
}

/** What a read may believe of one member alone is said in full, on a line of its own. */
function flagLine({ what }: RequestView): number {
  return what.verb === 'get' && what.serializable ? CARD.line : 0
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, one) => all + one, 0)
}

function best(
  layout: StageLayout,
  ports: readonly Port[],
  width: number,
  height: number,
  /** Where the member stands that the client asks. */
  asked: Point | null,
): { readonly box: Box; readonly hard: number } {
  const { size } = layout
  const edge = size.hall === true ? 4 : 10
  const [left, right] = [edge, size.width - width - edge]
  const [top, bottom] = [edge, size.height - height - edge]
  const mid = (size.height - height) / 2
  const places: readonly (readonly [number, number])[] = [
    [right, mid],
    [right, mid + height * 0.6],
    [right, mid - height * 0.6],
    [right, bottom],
    [left, bottom],
    [left, top],
    [left, mid],
    [right, top],
    [(left + right) / 2, bottom],
    ...[0.2, 0.3, 0.4, 0.6, 0.7, 0.8].flatMap((share): [number, number][] => [
      [right, top + (bottom - top) * share],
      [left, top + (bottom - top) * share],
      [left + (right - left) * share, bottom],
      [left + (right - left) * share, top],
    ]),
  ]
  const boxes = places.map(([x, y]) => within({ x, y, width, height }, size))
  // In a lecture hall a card keeps to its corner from sentence to sentence.
  const bears = size.hall === true ? 0 : 0.02
  const hard = boxes.map((box) => hardCost(box, layout, ports))
  const costs = boxes.map(
    (box, i) =>
      (hard[i] ?? 0) +
      (isBehindWall(box, asked, layout) ? BEHIND_WALL : 0) +
      behind(box, layout) * bears +
      onLinks(box, layout) * 0.02 +
      i * 0.01,
  )
  const least = costs.indexOf(Math.min(...costs))
  return { box: boxes[least] ?? { x: right, y: mid, width, height }, hard: hard[least] ?? Infinity }
}

/** On the other side of a wall a client would seem to have asked somebody else. */
const BEHIND_WALL = 5

function isBehindWall({ x, y, width, height }: Box, asked: Point | null, { walls }: StageLayout): boolean {
  if (asked === null) return false
  const way = { x1: x + width / 2, y1: y + height / 2, x2: asked.x, y2: asked.y }
  return walls.some((wall) => crossing(way, wall) !== null)
}

function hardCost(box: Box, layout: StageLayout, ports: readonly Port[]): number {
  const reach = layout.size.hall === true ? 78 * layout.k + 3 : 82 * layout.k + 6
  let cost = 0
  for (const spot of layout.spots.values()) cost += Math.max(0, discDepth(box, spot, reach)) * 50
  for (const wall of layout.walls) cost += lineInBox(wall, grown(box, 8)) * 20
  for (const other of layout.reserved) cost += overlap(grown(box, 6), other)
  for (const port of ports) cost += overlap(grown(box, 8), port.box) * 4
  return cost
}

/** Ways from here to a member that lead behind another one, as far as they matter: they are borne, not wanted. */
function behind(box: Box, { spots, k }: StageLayout): number {
  const [x1, y1] = [box.x + box.width / 2, box.y + box.height / 2]
  let ways = 0
  for (const [to, p] of spots)
    for (const [other, q] of spots)
      if (other !== to && distanceToLine(q, { x1, y1, x2: p.x, y2: p.y }) < 74 * k) ways += 1
  return Math.min(24, ways)
}

/** How far links run below a card. */
function onLinks(box: Box, { spots }: StageLayout): number {
  const all = [...spots.values()]
  const links = all.flatMap((p, i) => all.slice(i + 1).map((q) => ({ x1: p.x, y1: p.y, x2: q.x, y2: q.y })))
  return sum(links.map((link) => lineInBox(link, box)))
}

/** The requests that a card has room for, the latest last: the most telling ones, of equals the later. */
export function shownRequests(client: ClientView, room: number): readonly RequestView[] {
  if (isOneOf(HALL.rooms, room)) return client.requests.slice(-1)
  const shown: RequestView[] = []
  let left = room
  for (const request of [...client.requests].sort((a, b) => weight(b) - weight(a) || b.request - a.request)) {
    left -= heightOf(request)
    if (left < 0) break
    shown.push(request)
  }
  return shown.sort((a, b) => a.request - b.request)
}

function isOneOf(rooms: readonly number[], room: number): boolean {
  return rooms.includes(room)
}

/** How many requests of a client have no answer; a stream that was answered listens. */
export function waitingOf({ requests }: ClientView): number {
  return requests.filter(({ state, heard }) => state === 'waiting' && heard === 0).length
}

/** What the reader waits for, then how the reader's own went wrong, before what a workload waits for or gave up. */
function weight({ state, byReader, heard }: RequestView): number {
  if (state === 'ok') return 0
  return !byReader ? 1 : state === 'waiting' && heard === 0 ? 3 : 2
}

/** A port's still part: its frame, its name and the commands. */
export function portMarks(
  port: Port,
  client: ClientView,
  texts: SceneTexts,
  signs: readonly Sign[] = SIGNS,
): readonly Mark[] {
  if (port.word === true) return wordMarks(port.box, client, signs, texts)
  const id = `client:${client.name}`
  const { box } = port
  const frame = shape(id, boxPath(box, 6), { z: 15, fill: 'bg1', stroke: 'l2' })
  if (!port.card) {
    const waiting = waitingOf(client)
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2]
    const name = text(`${id}:name`, texts.clientName(client.name), {
      x,
      y: waiting === 0 ? y + 5 : y - 3,
      weight: 640,
      z: 16,
    })
    if (waiting === 0 || port.tight === true) return [frame, name]
    return [frame, name, text(`${id}:waits`, texts.waits(waiting), { x, y: y + 14, size: 14, z: 16 })]
  }
  const ruled = { x1: box.x, x2: box.x + box.width, y: box.y + CARD.head }
  return [
    frame,
    text(`${id}:name`, texts.clientName(client.name), {
      x: box.x + 12,
      y: box.y + 19,
      anchor: 'start',
      weight: 640,
      z: 16,
    }),
    text(`${id}:kind`, client.stalled === true ? texts.stalled : texts.client, {
      x: box.x + box.width - 12,
      y: box.y + 19,
      anchor: 'end',
      size: 14,
      fill: 'i3',
      z: 16,
    }),
    shape(`${id}:rule`, `M${ruled.x1} ${ruled.y}H${ruled.x2}`, { z: 16, stroke: 'l1' }),
    ...rowMarks(port, client, texts, id),
  ]
}

function rowMarks(port: Port, client: ClientView, texts: SceneTexts, id: string): readonly Mark[] {
  const rows = shownRequests(client, port.room)
  const tops = rowTops(rows, port)
  const { box } = port
  if (rows.length === 0) {
    return [
      text(`${id}:none`, texts.noRequests, {
        x: box.x + 12,
        y: box.y + CARD.head + 21,
        anchor: 'start',
        fill: 'i3',
        z: 16,
      }),
    ]
  }
  return rows.flatMap((request, i) => {
    const asked = text(
      `${id}:request:${request.request}`,
      cut(texts.request(request), box.width - 24, true),
      {
        x: box.x + 12,
        y: (tops[i] ?? 0) + 17,
        anchor: 'start',
        mono: true,
        size: 13.5,
        weight: 560,
        z: 16,
      },
    )
    const flag = text(`${id}:flag:${request.request}`, '--consistency=s', {
      x: box.x + 12,
      y: (tops[i] ?? 0) + 17 + CARD.line,
      anchor: 'start',
      mono: true,
      size: 12.5,
      weight: 560,
      z: 16,
    })
    const said = flagLine(request) > 0 ? [asked, flag] : [asked]
    if (request.state === 'waiting') return said
    const look = { ...stateView(port, request, tops[i] ?? 0), z: 16 }
    const stateId = `${id}:state:${request.request}`
    if (request.came === null)
      return [
        ...said,
        text(stateId, cut(texts.state(request, request.doneAt ?? request.deadline), box.width - 24), look),
      ]
    const [first, second] = texts.fate(request.came)
    return [
      ...said,
      text(stateId, first, look),
      text(`${id}:fate:${request.request}`, second, { ...look, y: look.y + CARD.line }),
    ]
  })
}

/** Where each row begins. */
function rowTops(rows: readonly RequestView[], { box }: Port): readonly number[] {
  return rows.map((_, i) => box.y + CARD.head + sum(rows.slice(0, i).map(heightOf)))
}

function stateView(port: Port, request: RequestView, top: number) {
  const { state, came } = request
  return {
    x: port.box.x + 12,
    y: top + 34 + flagLine(request),
    anchor: 'start',
    size: 13.5,
    fill: state === 'ok' || state === 'error' ? 'i2' : 'i1',
    // What nobody knows stands out.
    weight: (state === 'timeout' || state === 'lost') && came === null ? 620 : 420,
  } as const
}

/** The port's moving part: how long its requests wait. What became of the others stands with its card. */
export function waitMarks(
  port: Port,
  client: ClientView,
  at: SimMicros,
  texts: MovingTexts,
): readonly Mark[] {
  if (!port.card) return []
  const rows = shownRequests(client, port.room)
  const tops = rowTops(rows, port)
  return rows.flatMap((request, i) => {
    if (request.state !== 'waiting') return []
    const look = { ...stateView(port, request, tops[i] ?? 0), layer: 'moving', z: 46 } as const
    return [text(`client:${client.name}:wait:${request.request}`, texts.state(request, at), look)]
  })
}

function cut(words: string, width: number, mono = false): string {
  let shown = words
  while (shown.length > 1 && textWidth(shown, 13.5, mono ? 560 : 420, mono) > width)
    shown = shown.slice(0, -1)
  return shown === words ? words : `${shown.slice(0, -1)}…`
}
