import type { ClientView, ClientRequestView } from '../../model/protocol/view/world.ts'
import { WORKLOAD_CLIENT_NAME, USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { Name } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import {
  boxAround,
  boxPath,
  segmentIntersection,
  circleOverlapDepth,
  distanceToLine,
  inflateBox,
  isBoxInside,
  lineLengthInBox,
  overlapArea,
  clampBoxToStage,
  type Box,
  type Point,
} from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { shapeMark, textMark, type Mark } from './mark.ts'
import type { StageAnimationTexts, StageTexts } from './scene-texts.ts'
import { STAGE_LAYERS, type StageLayer } from '../../model/protocol/view/layers.ts'
import { estimateTextWidth } from './text-width.ts'
import {
  placeSimpleClientCards,
  TINY_CLIENT_CARD_SIZE,
  findNearestFreeBox,
  SMALL_CLIENT_CARD_SIZE,
  simpleClientCardMarks,
} from './simple-client-card.ts'

/** Client card dimensions in pixels. Each request takes a row, plus a line once its eventual outcome is known. */
const CARD = { width: 150, head: 28, row: 40, line: 17 }
/** Heights in pixels to try for a card's request area, largest first. */
const ROW_AREA_HEIGHTS = [3 * CARD.row, 2 * CARD.row, CARD.row] as const
/** Card dimensions in presentation mode, where a card shows only the latest request, in large text. */
const PRESENTATION_CARD = { width: 140, rooms: [CARD.row + CARD.line] } as const
const CHIP = { width: 62, height: 44 }

/**
 * A client's placement at the edge of the stage: a card that lists its requests, or a small chip if there is no room.
 */
export interface ClientCardPlacement {
  readonly client: Name
  readonly box: Box
  readonly isFullSize: boolean
  /** Height in pixels available for the card's request rows. */
  readonly rowsHeight: number
  /** Set if the chip overlaps something. It then shows only the client's name. */
  readonly tight?: true
  /** Set for a simplified card, which shows only the latest request and its response. */
  readonly isSimplified?: true
}

/**
 * Places each client's card at the best position along the stage edges that covers no member, partition line or button.
 */
export function placeClientCards(
  layout: StageLayout,
  clients: readonly ClientView[],
): readonly ClientCardPlacement[] {
  if (layout.size.isSimplified === true)
    return placeSimpleClientCards(layout, clients).map((dock) => ({
      ...dock,
      isFullSize: false,
      rowsHeight: 0,
      isSimplified: true,
    }))
  const cards: ClientCardPlacement[] = []
  for (const client of clients) {
    const { width, isPresenting } = layout.size
    const target = layout.positions.get(latestTarget(client) ?? '') ?? null
    const card = isPresenting === true ? PRESENTATION_CARD : { width: CARD.width, rooms: ROW_AREA_HEIGHTS }
    const candidates = (width >= 560 ? card.rooms : []).map((room) => ({
      room,
      ...findBestBox(layout, cards, card.width, CARD.head + room, target),
    }))
    const free = candidates.find(({ hard }) => hard < 1)
    if (free !== undefined) {
      const { room: rowsHeight } = free
      cards.push({
        client: client.name,
        box: fitted(free.box, measureRows(client, rowsHeight)),
        isFullSize: true,
        rowsHeight,
      })
      continue
    }
    // On a phone, this card is the only place that shows a scripted client's request and response.
    const isScripted =
      target !== null && client.name !== USER_CLIENT_NAME && client.name !== WORKLOAD_CLIENT_NAME
    const simpleBox = isScripted ? findSimpleCardBox(layout, cards, target) : undefined
    if (simpleBox !== undefined) {
      cards.push({
        client: client.name,
        box: simpleBox,
        isFullSize: false,
        rowsHeight: 0,
        isSimplified: true,
      })
    } else {
      const { box, hard } = findBestBox(layout, cards, CHIP.width, CHIP.height, target)
      cards.push({
        client: client.name,
        box,
        isFullSize: false,
        rowsHeight: 0,
        ...(hard >= 1 && { tight: true as const }),
      })
    }
  }
  return cards
}

/**
 * Finds a free position for the largest simplified card that fits on the target member's side: at an edge, or else near
 * that member.
 */
function findSimpleCardBox(
  layout: StageLayout,
  cards: readonly ClientCardPlacement[],
  target: Point,
): Box | undefined {
  const cost = (box: Box): number =>
    !isBoxInside(box, layout.size, 2) || isAcrossPartition(box, target, layout)
      ? Infinity
      : Math.floor(hardCost(box, layout, cards))
  const sizes = [SMALL_CLIENT_CARD_SIZE, TINY_CLIENT_CARD_SIZE]
  const docked = sizes.map(({ width, height }) => findBestBox(layout, cards, width, height, target).box)
  const anywhere = ({ width, height }: typeof TINY_CLIENT_CARD_SIZE): Box | undefined =>
    findNearestFreeBox(target, (at) => boxAround(at, width, height), layout.size, cost, 4)
  return docked.find((box) => cost(box) === 0) ?? anywhere(TINY_CLIENT_CARD_SIZE)
}

/** Returns the member that received a client's latest request. */
function latestTarget({ requests }: ClientView): Name | undefined {
  return requests.at(-1)?.to
}

/** Returns a cache key of everything that the position and size of a client card depend on. */
export function clientCardCacheKey(client: ClientView): readonly unknown[] {
  return [
    client.name,
    latestTarget(client),
    ...[...ROW_AREA_HEIGHTS, ...PRESENTATION_CARD.rooms].map((room) => measureRows(client, room)),
  ]
}

/** Shrinks a card to the height of its rows, keeping its vertical center. */
function fitted(dock: Box, rows: number): Box {
  const height = CARD.head + rows
  return { ...dock, y: dock.y + (dock.height - height) / 2, height }
}

function measureRows(client: ClientView, room: number): number {
  return Math.max(0.8 * CARD.row, sum(requestsShownOnClientCard(client, room).map(heightOf)))
}

function heightOf(request: ClientRequestView): number {
  return CARD.row + (request.outcome === null ? 0 : CARD.line) + flagLineHeight(request)
}

/** Returns the extra height for the line that flags a serializable read, or 0 for other requests. */
function flagLineHeight({ what }: ClientRequestView): number {
  return what.verb === 'get' && what.serializable ? CARD.line : 0
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, one) => all + one, 0)
}

function findBestBox(
  layout: StageLayout,
  cards: readonly ClientCardPlacement[],
  width: number,
  height: number,
  /** Position of the member that the client is talking to. */
  target: Point | null,
): { readonly box: Box; readonly hard: number } {
  const { size } = layout
  const edge = size.isPresenting === true ? 4 : 10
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
  const boxes = places.map(([x, y]) => clampBoxToStage({ x, y, width, height }, size))
  // In presentation mode, ignore obstructed routes so that a card stays in its corner from caption to caption.
  const obstructionWeight = size.isPresenting === true ? 0 : 0.02
  const hard = boxes.map((box) => hardCost(box, layout, cards))
  const costs = boxes.map(
    (box, i) =>
      (hard[i] ?? 0) +
      (isAcrossPartition(box, target, layout) ? ACROSS_PARTITION_PENALTY : 0) +
      countObstructedRoutes(box, layout) * obstructionWeight +
      linkLengthUnder(box, layout) * 0.02 +
      i * 0.01,
  )
  const least = costs.indexOf(Math.min(...costs))
  return { box: boxes[least] ?? { x: right, y: mid, width, height }, hard: hard[least] ?? Infinity }
}

/**
 * Penalty for placing a card across the partition from its target member, where it would seem to talk to another one.
 */
const ACROSS_PARTITION_PENALTY = 5

function isAcrossPartition(
  { x, y, width, height }: Box,
  target: Point | null,
  { partitionLines }: StageLayout,
): boolean {
  if (target === null) return false
  const way = { x1: x + width / 2, y1: y + height / 2, x2: target.x, y2: target.y }
  return partitionLines.some((divider) => segmentIntersection(way, divider) !== null)
}

function hardCost(box: Box, layout: StageLayout, cards: readonly ClientCardPlacement[]): number {
  const reach = layout.size.isPresenting === true ? 78 * layout.k + 3 : 82 * layout.k + 6
  let cost = 0
  for (const spot of layout.positions.values()) cost += Math.max(0, circleOverlapDepth(box, spot, reach)) * 50
  for (const divider of layout.partitionLines) cost += lineLengthInBox(divider, inflateBox(box, 8)) * 20
  for (const other of layout.reserved) cost += overlapArea(inflateBox(box, 6), other)
  for (const clientCard of cards) cost += overlapArea(inflateBox(box, 8), clientCard.box) * 4
  return cost
}

/** Counts the routes from a card to a member that pass behind another member, capped at 24. */
function countObstructedRoutes(box: Box, { positions, k }: StageLayout): number {
  const [x1, y1] = [box.x + box.width / 2, box.y + box.height / 2]
  let ways = 0
  for (const [to, p] of positions)
    for (const [other, q] of positions)
      if (other !== to && distanceToLine(q, { x1, y1, x2: p.x, y2: p.y }) < 74 * k) ways += 1
  return Math.min(24, ways)
}

/** Returns the total length of the links that run under a card. */
function linkLengthUnder(box: Box, { positions }: StageLayout): number {
  const all = [...positions.values()]
  const links = all.flatMap((p, i) => all.slice(i + 1).map((q) => ({ x1: p.x, y1: p.y, x2: q.x, y2: q.y })))
  return sum(links.map((link) => lineLengthInBox(link, box)))
}

/** Returns the requests that fit on a card, oldest first. Higher-priority requests win, then newer ones. */
export function requestsShownOnClientCard(client: ClientView, room: number): readonly ClientRequestView[] {
  if (isOneOf(PRESENTATION_CARD.rooms, room)) return client.requests.slice(-1)
  const shown: ClientRequestView[] = []
  let left = room
  for (const request of [...client.requests].sort(
    (a, b) => priority(b) - priority(a) || b.request - a.request,
  )) {
    left -= heightOf(request)
    if (left < 0) break
    shown.push(request)
  }
  return shown.sort((a, b) => a.request - b.request)
}

function isOneOf(rooms: readonly number[], room: number): boolean {
  return rooms.includes(room)
}

/** Counts a client's requests that have no response yet. An established stream does not count. */
export function countPendingRequests({ requests }: ClientView): number {
  return requests.filter(({ state, responseCount }) => state === 'waiting' && responseCount === 0).length
}

/**
 * Ranks requests for display: the user's pending ones, then the user's failed or streaming ones, then the workload's,
 * then successes.
 */
function priority({ state, byUser, responseCount }: ClientRequestView): number {
  if (state === 'ok') return 0
  return !byUser ? 1 : state === 'waiting' && responseCount === 0 ? 3 : 2
}

/** Draws the static part of a client card: its frame, name, requests and results. */
export function clientCardMarks(
  clientCard: ClientCardPlacement,
  client: ClientView,
  texts: StageTexts,
  layers: readonly StageLayer[] = STAGE_LAYERS,
): readonly Mark[] {
  if (clientCard.isSimplified === true) return simpleClientCardMarks(clientCard.box, client, layers, texts)
  const id = `client:${client.name}`
  const { box } = clientCard
  const frame = shapeMark(id, boxPath(box, 6), { z: 15, fill: 'bg1', stroke: 'l2' })
  if (!clientCard.isFullSize) {
    const waiting = countPendingRequests(client)
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2]
    const name = textMark(`${id}:name`, texts.clientName(client.name), {
      x,
      y: waiting === 0 ? y + 5 : y - 3,
      weight: 640,
      z: 16,
    })
    if (waiting === 0 || clientCard.tight === true) return [frame, name]
    return [frame, name, textMark(`${id}:waits`, texts.waits(waiting), { x, y: y + 14, size: 14, z: 16 })]
  }
  const ruled = { x1: box.x, x2: box.x + box.width, y: box.y + CARD.head }
  return [
    frame,
    textMark(`${id}:name`, texts.clientName(client.name), {
      x: box.x + 12,
      y: box.y + 19,
      anchor: 'start',
      weight: 640,
      z: 16,
    }),
    textMark(`${id}:kind`, client.stalled === true ? texts.stalled : texts.client, {
      x: box.x + box.width - 12,
      y: box.y + 19,
      anchor: 'end',
      size: 14,
      fill: 'i3',
      z: 16,
    }),
    shapeMark(`${id}:rule`, `M${ruled.x1} ${ruled.y}H${ruled.x2}`, { z: 16, stroke: 'l1' }),
    ...rowMarks(clientCard, client, texts, id),
  ]
}

function rowMarks(
  clientCard: ClientCardPlacement,
  client: ClientView,
  texts: StageTexts,
  id: string,
): readonly Mark[] {
  const rows = requestsShownOnClientCard(client, clientCard.rowsHeight)
  const tops = rowTops(rows, clientCard)
  const { box } = clientCard
  if (rows.length === 0) {
    return [
      textMark(`${id}:none`, texts.noRequests, {
        x: box.x + 12,
        y: box.y + CARD.head + 21,
        anchor: 'start',
        fill: 'i3',
        z: 16,
      }),
    ]
  }
  return rows.flatMap((request, i) => {
    const command = textMark(
      `${id}:request:${request.request}`,
      truncate(texts.request(request), box.width - 24, true),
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
    const flag = textMark(`${id}:flag:${request.request}`, '--consistency=s', {
      x: box.x + 12,
      y: (tops[i] ?? 0) + 17 + CARD.line,
      anchor: 'start',
      mono: true,
      size: 12.5,
      weight: 560,
      z: 16,
    })
    const commandLines = flagLineHeight(request) > 0 ? [command, flag] : [command]
    if (request.state === 'waiting') return commandLines
    const style = { ...stateView(clientCard, request, tops[i] ?? 0), z: 16 }
    const stateId = `${id}:state:${request.request}`
    if (request.outcome === null)
      return [
        ...commandLines,
        textMark(
          stateId,
          truncate(texts.state(request, request.doneAt ?? request.deadline), box.width - 24),
          style,
        ),
      ]
    const [first, second] = texts.writeOutcome(request.outcome)
    return [
      ...commandLines,
      textMark(stateId, first, style),
      textMark(`${id}:fate:${request.request}`, second, { ...style, y: style.y + CARD.line }),
    ]
  })
}

/** Returns the y coordinate of the top of each request row. */
function rowTops(rows: readonly ClientRequestView[], { box }: ClientCardPlacement): readonly number[] {
  return rows.map((_, i) => box.y + CARD.head + sum(rows.slice(0, i).map(heightOf)))
}

function stateView(clientCard: ClientCardPlacement, request: ClientRequestView, top: number) {
  const { state, outcome } = request
  return {
    x: clientCard.box.x + 12,
    y: top + 34 + flagLineHeight(request),
    anchor: 'start',
    size: 13.5,
    fill: state === 'ok' || state === 'error' ? 'i2' : 'i1',
    // Emphasize requests whose outcome is unknown.
    weight: (state === 'timeout' || state === 'lost') && outcome === null ? 620 : 420,
  } as const
}

/** Draws the moving part of a client card: the elapsed time of its pending requests. */
export function pendingRequestMarks(
  clientCard: ClientCardPlacement,
  client: ClientView,
  at: SimMicros,
  texts: StageAnimationTexts,
): readonly Mark[] {
  if (!clientCard.isFullSize) return []
  const rows = requestsShownOnClientCard(client, clientCard.rowsHeight)
  const tops = rowTops(rows, clientCard)
  return rows.flatMap((request, i) => {
    if (request.state !== 'waiting') return []
    const style = { ...stateView(clientCard, request, tops[i] ?? 0), layer: 'moving', z: 46 } as const
    return [textMark(`client:${client.name}:wait:${request.request}`, texts.state(request, at), style)]
  })
}

function truncate(content: string, width: number, mono = false): string {
  let shown = content
  while (shown.length > 1 && estimateTextWidth(shown, 13.5, mono ? 560 : 420, mono) > width)
    shown = shown.slice(0, -1)
  return shown === content ? content : `${shown.slice(0, -1)}…`
}
