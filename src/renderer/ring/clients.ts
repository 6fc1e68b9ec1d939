import { easeCubicInOut } from 'd3'

import { isRemoteClientName, USER_CLIENT_NAME, WORKLOAD_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { Name } from '../../model/name.ts'
import type { ClientRequestView, ClientView } from '../../model/frames/world.ts'
import { lingerOpacity, type Linger } from '../shared/effects.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import { crownBoxes } from './badge-boxes.ts'
import { placeSideLabels } from './side-labels.ts'
import type { DrawContext, DrawInputs, DrawPass, PlacedCard } from '../shared/draw-context.ts'
import {
  boxCenter,
  boxPath,
  clamp,
  lerp,
  lerpPoint,
  lineBetween,
  lineLengthInBox,
  linePath,
  pointToward,
  type Point,
} from '../graphics/geometry.ts'
import { findStripArea, placeClientStrips } from './client-strip.ts'
import type { StageLayout } from '../layout/layout.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { outerRimPoint } from '../layout/place-box.ts'
import { placeBoxCached } from '../shared/placement.ts'
import { formatRequestState, hasFailed, isSuccess, listCommandForms } from '../shared/request-text.ts'
import {
  BASELINE_EMS,
  estimateTextWidth,
  MONO_CHAR_EMS,
  truncateText,
  wrapText,
} from '../graphics/text-width.ts'
import { canTether, CARD_EMS, CARD_LINGER, placeRequestCards } from './request-cards.ts'
import { lineAxis } from './network.ts'
import { isSpotlight, outcomeScale } from '../shared/emphasis.ts'
import { RADIUS, WEIGHT, NARROW_STAGE_WIDTH } from '../graphics/measures.ts'
import { findStarredRequest, starMark } from '../shared/stars.ts'

const { leading: LEADING, pad: PAD, star: STAR_EMS } = CARD_EMS
const LINE_COLORS = {
  name: 'i3',
  command: 'i1',
  starred: 'i1',
  state: 'i2',
  answer: 'i1',
  alert: 'bad',
} as const

const NARROW_COLUMNS = 15
/** The background client's card goes this many simulated microseconds after its last write. */
const WORKLOAD_CARD_MICROS = 1_500_000

const WORKLOAD_LINGER: Linger = { stayMs: 700, fadeMs: 700 }
/** Playback milliseconds in which a card opens for a new request. */
const OPEN_MS = 250
/** A card first unfolds, and then its requests fade in. */
const CARD_UNFOLD: Interval = { from: 0, to: 0.5 }
const REQUESTS_FADE_IN: Interval = { from: 0.5, to: 1 }

/** How much a card shows. `columns` is its maximum width in characters. A tight card may touch the discs. */
interface CardSize {
  readonly requests: number
  readonly columns: number
  readonly commandLines: number
  readonly isTight?: true
}

/** The sizes to try, largest first. */
const CARD_SIZES: readonly CardSize[] = [
  ...[3, 2, 1].map((requests) => ({ requests, columns: 34, commandLines: 4 })),
  { requests: 1, columns: NARROW_COLUMNS, commandLines: 4 },
  { requests: 1, columns: NARROW_COLUMNS, commandLines: 2, isTight: true },
  { requests: 1, columns: 9, commandLines: 2, isTight: true },
  { requests: 1, columns: 9, commandLines: 1, isTight: true },
  { requests: 1, columns: 7, commandLines: 0, isTight: true },
  { requests: 0, columns: 7, commandLines: 0, isTight: true },
]

/** Draws the clients' cards, with the latest request on top. Discs are painted over their lines. */
export const clientsPass: DrawPass = (context) => {
  const opennessOf = (card: PlacedCard): number => card.opacity ?? cardOpenness(card.client, context)
  const cards = context.cards.toSorted((a, b) => (a.request?.request ?? 0) - (b.request?.request ?? 0))
  return [
    ...cards.flatMap((card) => tetherMarks(card, opennessOf(card), context)),
    ...cards.flatMap((card) => cardMarks(card, opennessOf(card), context)),
  ]
}

function cardId({ client, request }: PlacedCard): string {
  return request === undefined ? `client:${client}` : `client:${client}:${request.request}`
}

/** Ties a request's card to its member, and a client's card to the member that it is waiting for. */
function tetherMarks(card: PlacedCard, opacity: number, { world, layout }: DrawContext): readonly Mark[] {
  const latest = world.clients.find(({ name }) => name === card.client)?.requests.at(-1)
  const request = card.request ?? (latest?.state === 'waiting' ? latest : undefined)
  const target = layout.positions.get(request?.to ?? '')
  if (
    target === undefined ||
    opacity === 0 ||
    card.client === WORKLOAD_CLIENT_NAME ||
    layout.lineup !== undefined
  )
    return []
  const line = lineBetween(boxCenter(card.box), target)
  if (!canTether(card.box, target, layout)) return []
  const edge = pointToward(boxCenter(card.box), target, lineLengthInBox(line, card.box))
  return [shapeMark(`${cardId(card)}:line`, linePath(lineBetween(edge, target)), { stroke: 'l3', opacity })]
}

/**
 * Returns how far a card is open, from 0 to 1. It closes a while after its requests have succeeded, and opens again while
 * it is hovered or selected. In a story, whose captions may be about a response, cards stay open.
 */
function cardOpenness(name: Name, context: DrawContext): number {
  const { world, isFreePlay, selection, hover, age, viewMs } = context
  const client = world.clients.find((one) => one.name === name)
  const isPointedAt = [selection, hover].some((target) => target?.kind === 'client' && target.client === name)
  if (client === undefined) return 1
  if (!isFreePlay || isPointedAt || context.emphasis.requests !== undefined) return 1
  const isWorkload = name === WORKLOAD_CLIENT_NAME
  // A card that opened again for each request of a busy client would never be readable.
  const [previous, latest] = client.requests.slice(-2).map(({ sentAt }) => viewMs(sentAt))
  const isBusy = isRemoteClientName(name) && (latest ?? Infinity) - (previous ?? 0) < CARD_LINGER.stayMs
  return Math.max(
    ...client.requests.slice(isSpotlight(context) ? -1 : 0).map((request, i, all) => {
      const { state, sentAt, doneAt } = request
      const opened = isBusy ? 1 : clamp(age(sentAt) / OPEN_MS)
      // A failure stays until a later request is done.
      const endedAt =
        state === 'waiting' || isSuccess(request) || isSpotlight(context)
          ? doneAt
          : (all[i + 1]?.doneAt ?? null)
      if (endedAt === null) return opened
      return Math.min(opened, lingerOpacity(endedAt, isWorkload ? WORKLOAD_LINGER : CARD_LINGER, context))
    }),
  )
}

/** Draws a card. A closed one is just the client's name, which still leads to its form. The user's and the background client's disappear, as do all in the Logs view and in a spotlight. */
function cardMarks(card: PlacedCard, openness: number, { layout, emphasis }: DrawContext): readonly Mark[] {
  const { client, request, box: full, lines: all, fontSize: size } = card
  const id = cardId(card)
  const isQuiet = client === WORKLOAD_CLIENT_NAME
  const isAlert = !isQuiet && all.slice(request === undefined ? -1 : 0).some(({ style }) => style === 'alert')
  const disappears =
    isQuiet || client === USER_CLIENT_NAME || layout.lineup !== undefined || emphasis.mode === 'spotlight'
  const unfolded = disappears ? 1 : easeCubicInOut(progressIn(CARD_UNFOLD, openness))
  const requestsOpacity = disappears ? 1 : progressIn(REQUESTS_FADE_IN, openness)
  const lines = requestsOpacity > 0 ? all : all.slice(0, 1)
  const box = {
    ...full,
    width: lerp(estimateTextWidth(all[0]?.text ?? '', size) + 2 * PAD * size, full.width, unfolded),
    height: all[0]?.indent === undefined ? lerp((LEADING + PAD) * size, full.height, unfolded) : full.height,
  }
  const item = { kind: 'client', client, text: lines.map(({ text }) => text).join('\n'), box } as const
  const marks = [
    shapeMark(id, boxPath(box, RADIUS.large), {
      fill: isQuiet ? 'bg0' : isAlert ? 'bad-fill' : 'bg2',
      stroke: isQuiet ? 'l1' : isAlert ? 'bad' : 'l2',
      item,
    }),
    ...lines.map(({ text, style, indent, scale = 1 }, i) =>
      textMark(`${id}:${style}:${i}`, text, {
        x: box.x + (PAD + (style === 'starred' ? STAR_EMS : 0)) * size + (indent ?? 0),
        y:
          box.y +
          BASELINE_EMS * size * scale +
          (indent === undefined ? (PAD / 2 + LEADING * (i + 0.5)) * size : box.height / 2),
        anchor: 'start',
        size: size * scale,
        mono: style === 'command' || style === 'starred',
        weight: style === 'name' || style === 'state' || isQuiet ? WEIGHT.regular : WEIGHT.bold,
        fill: isQuiet ? 'i3' : LINE_COLORS[style],
        opacity: i === 0 ? 1 : requestsOpacity,
      }),
    ),
    ...lines.flatMap(({ style }, i) =>
      style === 'starred'
        ? starMark(
            `${id}:star`,
            { x: box.x + (PAD + 0.45) * size, y: box.y + (PAD / 2 + LEADING * (i + 0.5)) * size },
            0.55 * size,
          )
        : [],
    ),
  ]
  return transformMarks(marks, { x: 0, y: 0, opacity: disappears ? openness : 1 })
}

/** Lays out the clients' cards at both ends of a glide, and returns them at their positions in this frame. */
export function layoutClientCards(
  context: DrawInputs,
  { from, to, share }: DrawContext['glide'],
  reuse: DrawContext['reuse'],
): readonly PlacedCard[] {
  const clients = clientsWithCards(context)
  const place = (): readonly PlacedCard[] => placeClientCards(context, to)
  // Only a waiting request shows the time, and only the cards of requests move.
  const isChanging = clients.some(
    ({ name, requests }) =>
      (context.isFreePlay && name === USER_CLIENT_NAME) || requests.some(({ state }) => state === 'waiting'),
  )
  const cards = isChanging ? place() : reuse(`cards ${clients.map(({ name }) => name).join()}`, place)
  const before = from === to ? [] : placeClientCards(context, from)
  return cards.map((card) => {
    const start = before.find((one) => cardId(one) === cardId(card))?.box
    return start === undefined
      ? card
      : { ...card, box: { ...card.box, ...lerpPoint(start, card.box, share) } }
  })
}

/** Gives each client the largest card that covers nothing. The background client's card is left out if there is no room. */
export function placeClientCards(context: DrawInputs, layout: StageLayout): readonly PlacedCard[] {
  const strips = findStripArea(layout, context)
  if (strips !== null) return placeClientStrips(clientsWithCards(context), strips, context)
  const isNarrow = layout.size.width < NARROW_STAGE_WIDTH
  const fontSize = clamp(10.5 * layout.k * outcomeScale(context), layout.minFontSize, 17)
  const cards: PlacedCard[] = []
  const avoided = placeSideLabels(context, layout).map(({ box }) => box)
  for (const client of clientsWithCards(context)) {
    const isScripted = client.name !== USER_CLIENT_NAME && client.name !== WORKLOAD_CLIENT_NAME
    const taken = [...crownBoxes(context, layout), ...cards.map(({ box }) => box)]
    if (context.isFreePlay && client.name === USER_CLIENT_NAME) {
      cards.push(...placeRequestCards(client.requests, { taken, avoided }, fontSize, layout, context))
      continue
    }
    const near = cardAnchor(client, layout)
    const most =
      isNarrow || !context.has('index') || layout.size.isPresenting === true ? 1 : isScripted ? 3 : 2
    const sizes = CARD_SIZES.filter(
      ({ requests, columns, isTight }) =>
        requests <= most &&
        (!isNarrow || columns <= NARROW_COLUMNS) &&
        (isTight !== true || client.name !== WORKLOAD_CLIENT_NAME),
    )
    for (const size of sizes) {
      const maxWidth = MONO_CHAR_EMS * fontSize * size.columns + 1
      const lines = cardLines(client, size, maxWidth, fontSize, context)
      const widths = lines.map(
        ({ text, style }) =>
          estimateTextWidth(
            text,
            fontSize,
            style === 'alert' ? WEIGHT.bold : WEIGHT.regular,
            style === 'command' || style === 'starred',
          ) + (style === 'starred' ? STAR_EMS * fontSize : 0),
      )
      // Most requests fit the minimum width, so that the card keeps its size.
      const minWidth = size.isTight === true ? 0 : Math.min(maxWidth, 10 * fontSize)
      const width = Math.ceil(Math.max(minWidth, ...widths) + 2 * PAD * fontSize)
      const height = Math.ceil((lines.length * LEADING + PAD) * fontSize)
      const { box, isFree } = placeBoxCached(layout, {
        width,
        height,
        near,
        taken,
        avoided,
        ...(size.isTight && { clearance: -7 }),
      })
      if (!isFree) continue
      cards.push({ client: client.name, box, lines, fontSize })
      break
    }
  }
  return cards
}

/**
 * Returns the point that a client's card is placed near. The user and the background client stay in their corners, and
 * a story's clients stand by the member that they talk to.
 */
export function cardAnchor({ name, requests }: ClientView, layout: StageLayout): Point {
  const { positions, k, size } = layout
  const member = requests.at(-1)?.to ?? ''
  const target = positions.get(member)
  const hasCorner =
    (name === USER_CLIENT_NAME && size.arrangement === undefined) || name === WORKLOAD_CLIENT_NAME
  if (target !== undefined && !hasCorner) {
    const axis = lineAxis(layout)
    if (axis === null) return outerRimPoint(layout, member)
    // Braces take the other side of a row or column.
    return axis === 'x' ? { x: target.x, y: target.y - 130 * k } : { x: target.x - 130 * k, y: target.y }
  }
  const [xs, ys] = [[...positions.values()].map(({ x }) => x), [...positions.values()].map(({ y }) => y)]
  // A ring of five has a gap at its top left, through which a request reaches the others without crossing a member.
  const inset = positions.size === 5 ? 60 : -90
  return name === WORKLOAD_CLIENT_NAME
    ? { x: Math.min(...xs) - 110 * k, y: Math.max(...ys) + 40 * k }
    : { x: Math.min(...xs) + inset * k, y: Math.min(...ys) - 40 * k }
}

/**
 * Returns the clients that get a card, most important first. In a lesson, a finished card goes once another client sends
 * a request or its member fails. A spotlight shows the requests that it names, or else the user's latest.
 */
function clientsWithCards({
  world,
  has,
  emphasis,
  size,
  at,
  inside,
  logs,
  draws,
}: DrawInputs): readonly ClientView[] {
  if (!has('client') || !draws('ClientRequest')) return []
  const chosen = emphasis.requests
  if (chosen !== undefined)
    return world.clients.flatMap((client) => {
      const requests = client.requests.filter(
        ({ request, doneAt }) => doneAt === null || chosen.includes(request),
      )
      return client.name === WORKLOAD_CLIENT_NAME || requests.length === 0 ? [] : { ...client, requests }
    })
  if (emphasis.messages !== null)
    return world.clients.flatMap((client) =>
      client.name === USER_CLIENT_NAME && client.requests.length > 0
        ? { ...client, requests: client.requests.slice(-1) }
        : [],
    )
  const active = world.clients.filter(({ name, requests }) =>
    name === WORKLOAD_CLIENT_NAME
      ? has('message') &&
        inside === undefined &&
        logs === undefined &&
        size.width >= NARROW_STAGE_WIDTH &&
        requests.some(({ sentAt }) => at - sentAt < WORKLOAD_CARD_MICROS)
      : requests.length > 0,
  )
  const latest = active.flatMap(({ requests }) => requests.slice(-1))
  const isDown = (member: Name): boolean =>
    world.members.some(({ name, status }) => name === member && status === 'down')
  const isOver = (one: ClientRequestView | undefined): boolean =>
    one !== undefined &&
    (latest.some((other) => isSuperseded(one, other)) || (one.state === 'ok' && isDown(one.to)))
  return active
    .filter(({ requests }) => emphasis.arrangement === undefined || !isOver(requests.at(-1)))
    .toSorted((a, b) => Number(a.name === WORKLOAD_CLIENT_NAME) - Number(b.name === WORKLOAD_CLIENT_NAME))
}

/** Returns whether a later request supersedes a finished one. Two writes to different members both stay, for comparison. */
function isSuperseded(one: ClientRequestView, by: ClientRequestView): boolean {
  if (one.doneAt === null || one === by || one.doneAt > by.sentAt) return false
  return one.to === by.to || one.what.verb !== 'put' || by.what.verb !== 'put'
}

function cardLines(
  client: ClientView,
  { requests: count, commandLines, isTight }: CardSize,
  width: number,
  size: number,
  context: DrawInputs,
): PlacedCard['lines'] {
  const { t, has, at } = context
  const titles = [t('clientTitle', { name: client.name, isStalled: client.stalled === true }), client.name]
  const name =
    titles.find((text) => estimateTextWidth(text, size) <= width) ?? truncateText(client.name, width, size)
  const requests = requestsToShow(client, count).flatMap((request) => {
    const { what } = request
    const forms =
      what.verb === 'put' && !has('value')
        ? [`put ${what.key}`]
        : listCommandForms(request).map(context.shorten)
    const wrapped =
      commandLines === 0 ? [] : forms.map((form) => wrapText(form, width, size, commandLines, true))
    const command = wrapped.find((lines) => lines.at(-1)?.endsWith('…') !== true) ?? wrapped[0] ?? []
    const states = [
      ...(has('index') ? [formatRequestState(request, at, t)] : []),
      formatRequestState(request, at, t, 'brief'),
    ]
    const style: 'answer' | 'state' = context.emphasis.arrangement && isSuccess(request) ? 'answer' : 'state'
    // Choose by the widest digits, so that a running clock does not switch between the two.
    const fitting =
      states.find((text) => estimateTextWidth(text.replace(/\d/g, '0'), size, WEIGHT.bold) <= width) ??
      states.at(-1)
    return [
      ...command.map((text, i) => ({
        text,
        style:
          i === 0 && request.request === findStarredRequest(context)?.request
            ? ('starred' as const)
            : ('command' as const),
      })),
      ...wrapText(fitting ?? '', width, size, isTight === true ? 1 : 2).map((text) => ({
        text,
        style: hasFailed(request) ? ('alert' as const) : style,
      })),
    ]
  })
  return [{ text: name, style: 'name' }, ...requests]
}

/** Picks up to `count` requests, oldest first. Open ones come before failed ones, and newer before older. */
function requestsToShow({ name, requests }: ClientView, count: number): readonly ClientRequestView[] {
  if (name === WORKLOAD_CLIENT_NAME || count === 1) return requests.slice(-1).slice(0, count)
  const rank = ({ state }: ClientRequestView): number => (state === 'waiting' ? 2 : state === 'ok' ? 0 : 1)
  const earlier = requests
    .slice(0, -1)
    .filter((request, i) => name !== USER_CLIENT_NAME || rank(request) > (i < requests.length - 2 ? 1 : 0))
    .toSorted((a, b) => rank(b) - rank(a) || b.request - a.request)
  return [...requests.slice(-1), ...earlier].slice(0, count).sort((a, b) => a.request - b.request)
}
