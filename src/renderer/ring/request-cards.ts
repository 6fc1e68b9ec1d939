/** Lays out the cards of the user's latest requests in free play, each by its member. `clients.ts` draws them. */
import { easeCubicInOut } from 'd3'

import type { ClientRequestView } from '../../model/frames/world.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import {
  boxCenter,
  clamp,
  distanceToLine,
  lerpPoint,
  lineBetween,
  ORIGIN,
  pointToward,
  type Box,
  type Point,
} from '../graphics/geometry.ts'
import { NARROW_STAGE_WIDTH, WEIGHT } from '../graphics/measures.ts'
import { estimateTextWidth, truncateText, wrapText } from '../graphics/text-width.ts'
import { DISC_RADIUS } from '../layout/layout-constraints.ts'
import type { StageLayout } from '../layout/layout.ts'
import { countCornersAcross, outerRimPoint, type BoxRequest } from '../layout/place-box.ts'
import type { DrawInputs, PlacedCard } from '../shared/draw-context.ts'
import { lingerOpacity, type Linger } from '../shared/effects.ts'
import { isSpotlight } from '../shared/emphasis.ts'
import { placeBoxCached } from '../shared/placement.ts'
import { describeUserRequest, isSuccess, listCommandForms } from '../shared/request-text.ts'
import { findStarredRequest } from '../shared/stars.ts'
import { flagBox } from './badge-boxes.ts'

/** A card's line height and padding, the room for its star, and the size of its result, as multiples of the font size. */
export const CARD_EMS = { leading: 1.45, pad: 0.7, star: 1.3, result: 1.25 } as const
/** How long a card stays after a success. */
export const CARD_LINGER: Linger = { stayMs: 6000, fadeMs: 700 }
/** Reads and failures stay longer, to be compared with the next ones. */
const COMPARISON_LINGER: Linger = { stayMs: 30_000, fadeMs: 700 }
/** Playback milliseconds in which the cards make room for a new one. */
const SHIFT_MS = 400
/** The length of the line from a member to its card, in multiples of the font size. The request travels along it. */
const TETHER_EMS = 6

/** A card keeps its size while its text changes. `ems` is the width of that text, and `clearance` that of `placeBox`. */
interface CardSize {
  readonly ems: number
  readonly reasonLines: number
  readonly clearance?: number
}

/** The sizes to try, largest first. Only the latest request settles for one without a reason. */
const SIZES: readonly CardSize[] = [
  { ems: 16.5, reasonLines: 1 },
  { ems: 11.5, reasonLines: 2 },
  { ems: 9.5, reasonLines: 2, clearance: 2 },
  { ems: 8, reasonLines: 1, clearance: 0 },
  { ems: 7.5, reasonLines: 1, clearance: -5 },
  { ems: 14.5, reasonLines: 0, clearance: 0 },
  { ems: 7.5, reasonLines: 0, clearance: -5 },
  { ems: 6, reasonLines: 0, clearance: -5 },
]

type Obstacles = Pick<BoxRequest, 'taken' | 'avoided'>

interface Slot {
  readonly request: ClientRequestView
  readonly size: CardSize
  readonly box: Box
}

/** Returns the cards, latest first. When a request is sent, the earlier ones move aside, and the oldest fades. */
export function placeRequestCards(
  requests: readonly ClientRequestView[],
  obstacles: Obstacles,
  fontSize: number,
  layout: StageLayout,
  context: DrawInputs,
): readonly PlacedCard[] {
  const place = (sent: readonly ClientRequestView[]): readonly Slot[] =>
    placeSlots(pickRequests(sent, context), obstacles, fontSize, layout)
  const shift = easeCubicInOut(clamp(context.age(requests.at(-1)?.sentAt ?? 0) / SHIFT_MS))
  const [slots, before] = [place(requests), shift < 1 ? place(requests.slice(0, -1)) : []]
  const leaving = before.filter(({ request }) => slots.every((slot) => slot.request !== request))
  return [...slots, ...leaving].map((slot) => {
    const { request, box } = slot
    const start = before.find((one) => one.request === request)?.box ?? box
    return {
      client: USER_CLIENT_NAME,
      request,
      opacity: requestOpacity(request, context) * (leaving.includes(slot) ? 1 - shift : 1),
      box: { ...box, ...lerpPoint(start, box, shift) },
      lines: requestLines(slot, fontSize, layout, context),
      fontSize,
    }
  })
}

/** Returns the opacity of a request's card. It is there at once, to answer the click, and stays while it is pointed at. */
export function requestOpacity(request: ClientRequestView, context: DrawInputs): number {
  const { selection, hover, age } = context
  if ([selection, hover].some((target) => target?.kind === 'client' && target.client === USER_CLIENT_NAME))
    return 1
  const isClicked = !isSpotlight(context) && context.inside === undefined
  const opened = isClicked ? 1 : clamp(age(request.sentAt) / SHIFT_MS)
  return Math.min(opened, remainingOpacity(request, context))
}

/** Returns how much of a card has not faded yet. It comes back if its write turns out to be lost. */
function remainingOpacity(request: ClientRequestView, context: DrawInputs): number {
  const { doneAt, lostAt } = request
  if (doneAt === null || context.emphasis.requests !== undefined) return 1
  const linger = isSpotlight(context) || !isCompared(request, context) ? CARD_LINGER : COMPARISON_LINGER
  // A failure may be the only sign of why an action had no effect, so it stays until the user sends something else.
  const next = listUserRequests(context).find((one) => one.request > request.request)
  const since = isSuccess(request) || isSpotlight(context) ? doneAt : next?.sentAt
  if (since === undefined) return 1
  const opacity = lingerOpacity(Math.max(doneAt, since), linger, context)
  if (lostAt === undefined) return opacity
  return Math.max(
    opacity,
    clamp(context.age(lostAt) / SHIFT_MS) * lingerOpacity(lostAt, COMPARISON_LINGER, context),
  )
}

function listUserRequests({ world }: DrawInputs): readonly ClientRequestView[] {
  return world.clients.find(({ name }) => name === USER_CLIENT_NAME)?.requests ?? []
}

/** Returns false for a successful write, unless it follows a read or a failure, or another request joins it before it fades. */
function isCompared(request: ClientRequestView, context: DrawInputs): boolean {
  const { viewMs } = context
  const all = listUserRequests(context)
  const previous = all.findLast((one) => one.request < request.request)
  const next = all.find((one) => one.request > request.request)
  if ([previous ?? request, request].some((one) => one.what.verb === 'get' || !isSuccess(one))) return true
  return next !== undefined && viewMs(next.sentAt) - viewMs(request.doneAt ?? 0) < CARD_LINGER.stayMs
}

/** Returns the requests that have a card once the last one is sent, latest first. A series of writes to a member shares one. */
function pickRequests(
  requests: readonly ClientRequestView[],
  context: DrawInputs,
): readonly ClientRequestView[] {
  const then = { ...context, at: requests.at(-1)?.sentAt ?? 0 }
  return requests
    .filter((one, i) => {
      const next = requests[i + 1]
      const isRepeated =
        one.what.verb !== 'get' &&
        next?.what.verb === one.what.verb &&
        next.to === one.to &&
        (one.lostAt === undefined || next.lostAt !== undefined)
      return !isRepeated && remainingOpacity(one, then) > 0
    })
    .slice(context.size.width < NARROW_STAGE_WIDTH ? -2 : -3)
    .toReversed()
}

/** Gives each request the largest card that covers nothing, on its member's side of a partition if there is room. */
function placeSlots(
  requests: readonly ClientRequestView[],
  { taken, avoided = [] }: Obstacles,
  fontSize: number,
  layout: StageLayout,
): readonly Slot[] {
  const slots: Slot[] = []
  for (const request of requests) {
    const rim = outerRimPoint(layout, request.to)
    const center = layout.positions.get(request.to) ?? ORIGIN
    const later = slots.findLast((slot) => slot.request.to === request.to)?.box
    const badges = reserveBadgeBoxes(center, fontSize, layout)
    const options = SIZES.filter(({ reasonLines }) => reasonLines > 0 || slots.length === 0)
    let best: Slot | undefined
    let leastTrespass = Infinity
    for (const size of options.slice(layout.size.width < NARROW_STAGE_WIDTH ? 2 : 0)) {
      const width = Math.ceil((size.ems + 2 * CARD_EMS.pad) * fontSize)
      const height = Math.ceil(((2 + size.reasonLines) * CARD_EMS.leading + CARD_EMS.pad) * fontSize)
      const end = pointToward(rim, center, -TETHER_EMS * fontSize)
      const { box, isFree } = placeBoxCached(layout, {
        width,
        height,
        // The cards of one member are stacked, oldest on top.
        near:
          later === undefined
            ? { x: end.x + (Math.sign(end.x - center.x) * width) / 2, y: end.y }
            : { x: boxCenter(later).x, y: later.y },
        side: center,
        avoided,
        taken: [...taken, ...(size.reasonLines > 0 ? badges : []), ...slots.map((slot) => slot.box)],
        ...(size.clearance !== undefined && { clearance: size.clearance }),
      })
      // One corner over the line is no reason to say less.
      const trespass = isFree ? Math.max(0, countCornersAcross(layout, box, center) - 1) : Infinity
      if (trespass < leastTrespass) [best, leastTrespass] = [{ request, size, box }, trespass]
      if (trespass === 0) break
    }
    // An earlier card is left out if it would lie across the partition.
    if (best !== undefined && (slots.length === 0 || leastTrespass === 0)) slots.push(best)
  }
  return slots
}

/** Returns the room for the flag below a member, and on a narrow stage for its votes above it. */
function reserveBadgeBoxes({ x, y }: Point, fontSize: number, layout: StageLayout): readonly Box[] {
  const { k, size } = layout
  const radius = DISC_RADIUS * k
  const flag = flagBox({ x, y }, fontSize, layout)
  const votes = { ...flag, x: x - radius, y: y - radius - 1.3 * fontSize }
  return size.width < NARROW_STAGE_WIDTH ? [flag, votes] : [flag]
}

/** Returns false if a line from a card to `target` would pass behind another member, and so seem to end there. */
export function canTether(card: Box, target: Point, { positions, k }: StageLayout): boolean {
  const line = lineBetween(boxCenter(card), target)
  return [...positions.values()].every(
    (center) => center === target || distanceToLine(center, line) >= DISC_RADIUS * k,
  )
}

function requestLines(
  { request, size, box }: Slot,
  fontSize: number,
  layout: StageLayout,
  context: DrawInputs,
): PlacedCard['lines'] {
  const { reasons, isAlert, ...report } = describeUserRequest(request, context)
  // A loss is normally the reason, for which the smallest card has no line.
  const isLossUnsaid = size.reasonLines === 0 && request.lostAt !== undefined && context.hidesHints !== true
  const results = isLossUnsaid ? [context.t('writeLost'), context.t('writeLostBrief')] : report.results
  const hasStar = request === findStarredRequest(context)
  const fit = (texts: readonly string[], ems: number, isMono = false): string =>
    // Choose by the widest digits, so that a running clock does not switch between two texts.
    texts.find((text) => estimateTextWidth(text.replace(/\d/g, '0'), 1, WEIGHT.bold, isMono) <= ems) ??
    truncateText(texts.at(-1) ?? '', ems * fontSize, fontSize, isMono)
  const fitCommand = (forms: readonly string[]): string =>
    fit(forms.map(context.shorten), size.ems - (hasStar ? CARD_EMS.star : 0), true)
  const { what } = request
  const forms = listCommandForms(request)
  // If its flag does not fit, a serializable read keeps its key, and the reason names its consistency.
  const isFlagInReason =
    what.verb === 'get' &&
    what.serializable &&
    isSuccess(request) &&
    size.reasonLines > 0 &&
    fitCommand(forms) !== forms[0]
  const command = fitCommand(
    isFlagInReason ? listCommandForms({ what: { ...what, serializable: false } }) : forms,
  )
  const member = context.shorten(request.to)
  const isTethered = canTether(box, layout.positions.get(request.to) ?? ORIGIN, layout)
  const texts = [
    ...(isFlagInReason ? [context.t('serializableRead', request), context.t('serializableReadBrief')] : []),
    // Without a line, only the text says where the request went.
    ...reasons.map((text) => (isTethered || text.includes(member) ? text : `${member} · ${text}`)),
    ...(isTethered && !reasons.at(-1)?.includes(member) ? [] : [member]),
  ]
  const wrapped =
    size.reasonLines === 0
      ? []
      : texts.map((text) => wrapText(text, size.ems * fontSize, fontSize, size.reasonLines))
  const reason = wrapped.find((lines) => lines.at(-1)?.endsWith('…') !== true) ?? wrapped.at(-1) ?? []
  return [
    { text: command, style: hasStar ? 'starred' : 'command' },
    {
      text: fit(results, size.ems / CARD_EMS.result),
      style: isAlert ? 'alert' : 'answer',
      scale: CARD_EMS.result,
    },
    ...reason.map((text) => ({ text, style: 'state' as const })),
  ]
}
