import type { Flight, World } from '../../model/protocol/view/world.ts'
import type { Name } from '../../model/input/input.ts'
import type { FlightDrawParams } from './flights.ts'
import {
  boxAround,
  boxPath,
  circlePath,
  circleOverlapDepth,
  overlapArea,
  type Box,
  type Line,
  type Point,
} from './geometry.ts'
import { termColorIfShown, transformMarks, shapeMark, textMark, type Mark } from './mark.ts'
import type { EntryLookup } from './entry-lookup.ts'
import type { StageDetailLevel } from '../../model/protocol/view/layers.ts'
import { truncateMonospaceToWidth } from './key-list.ts'
import { estimateTextWidth } from './text-width.ts'
import {
  flightPositionOnTrack,
  isPointHiddenByMember,
  visibleMessageTrackPath,
  getMessageTrack,
} from './tracks.ts'

/** Minimum stage width in pixels for text labels on messages. */
const MIN_WIDTH_FOR_LABELS = 560
/** Maximum width of a message's text, in characters. */
const MAX_LABEL_CHARS = 9

/** Minimum distance in pixels between messages on the same route. */
const MIN_SPACING = 36
/** Overlap, in square pixels, at which a message counts as covered. */
const MAX_OVERLAP = 40
/** Overlap, in square pixels, tolerated between a request and its own client's card. */
const MAX_OWN_CARD_OVERLAP = 480

/** Meaning of a message in the simplified view. */
type SimpleMessage =
  | { readonly kind: 'word'; readonly word: string }
  | { readonly kind: 'vote'; readonly answer: 'yes' | 'no' | null }
  | { readonly kind: 'stored'; readonly word: string }
  | { readonly kind: 'heartbeat' }

export interface SimpleFlightDrawParams extends FlightDrawParams {
  readonly detail: StageDetailLevel
  readonly clients: World['clients']
  /** Members that are down. Messages to them are not drawn. */
  readonly down: readonly Name[]
  /** Members that are still collecting votes. */
  readonly candidates: readonly Name[]
  readonly entryAt: EntryLookup
  readonly partitionLabel: Box | null
}

/** Draws messages for the simplified view, showing only writes, acknowledgments, votes and heartbeats. */
export function simpleFlightMarks(
  flights: readonly Flight[],
  input: SimpleFlightDrawParams,
): readonly Mark[] {
  const all = flights.flatMap((flight) => {
    const message = simplifyMessage(flight, input)
    const track = message === null || !isInTransit(flight, input) ? null : getMessageTrack(flight, input)
    if (message === null || track === null) return []
    const length = Math.hypot(track.x2 - track.x1, track.y2 - track.y1)
    return [
      {
        id: flight.id,
        way: `${flight.from} ${flight.to}`,
        from: flight.from,
        message,
        length,
        ...drawFlight(flight, message, track, input),
      },
    ]
  })
  // Drop a message that a later one overlaps, since neither would be readable.
  const drawn = all.filter(
    ({ way, from, point, box }, i) =>
      !coversText(from, box, input) &&
      all.slice(i + 1).every((next) => {
        const far = Math.hypot(next.point.x - point.x, next.point.y - point.y)
        return overlapArea(box, next.box) < MAX_OVERLAP && (next.way !== way || far >= MIN_SPACING)
      }),
  )
  // A lesson pauses on the heartbeat, so it is labeled even on a narrow stage.
  const isNamed =
    input.detail.named === 'heartbeat' &&
    (input.size.width >= MIN_WIDTH_FOR_LABELS || input.detail.arrangement !== undefined)
  // Label the heartbeat on the longest route, where the label is least ambiguous.
  const names = (isNamed ? drawn : [])
    .filter(({ message }) => message.kind === 'heartbeat')
    .sort((a, b) => b.length - a.length)
    .flatMap(({ id, point }) => heartbeatLabelMark(`message:${id}`, point, input) ?? [])
  return [...drawn.flatMap(({ marks }) => marks), ...names.slice(0, 1)]
}

/**
 * Returns whether a message would cover a client card, a member's name or the partition label in a lesson, where
 * playback pauses for long. A request may overlap the empty right edge of its own card.
 */
function coversText(
  from: Name,
  box: Box,
  { detail, cards, positions, partitionLabel }: SimpleFlightDrawParams,
): boolean {
  if (detail.arrangement === undefined) return false
  const onCard = [...cards].some(
    ([client, card]) =>
      overlapArea(box, card) >=
      (client === from && box.x > card.x + card.width / 2 ? MAX_OWN_CARD_OVERLAP : MAX_OVERLAP),
  )
  const onName = [...positions.values()].some((spot) => circleOverlapDepth(box, spot, 9) > 0)
  return onCard || onName || (partitionLabel !== null && overlapArea(box, partitionLabel) > 0)
}

function isInTransit({ sent, arrivesAt, dropped }: Flight, { at }: SimpleFlightDrawParams): boolean {
  return sent.at <= at && at < Math.min(arrivesAt, dropped?.at ?? Infinity)
}

function simplifyMessage(
  flight: Flight,
  { detail, clients, down, candidates, entryAt }: SimpleFlightDrawParams,
): SimpleMessage | null {
  const { layers, named } = detail
  if (down.includes(flight.to) || (down.includes(flight.from) && layers.includes('value'))) return null
  const votes = layers.includes('votes') || layers.includes('ballot')
  const wordOf = ({ key, value }: { readonly key: string; readonly value: string }): string =>
    layers.includes('value') && value !== '' ? value : key
  switch (flight.type) {
    case 'ClientRequest': {
      const pending = clients
        .find(({ name }) => name === flight.from)
        ?.requests.find(({ request }) => request === flight.request)
      return pending?.what.verb === 'put' && layers.includes('client')
        ? { kind: 'word', word: wordOf(pending.what) }
        : null
    }
    case 'MsgProp': {
      const pending = clients
        .flatMap(({ requests }) => requests)
        .findLast(
          ({ to, state, sentAt }) => to === flight.from && state === 'waiting' && sentAt <= flight.sent.at,
        )
      return pending?.what.verb === 'put' && layers.includes('value')
        ? { kind: 'word', word: wordOf(pending.what) }
        : null
    }
    case 'MsgAppResp': {
      // Acknowledgments teach how a write commits, so they are hidden once the commit layer is introduced.
      const entry = entryAt(flight.index, flight.term)
      return entry?.kind === 'put' && !flight.reject && layers.includes('disk') && !layers.includes('commit')
        ? { kind: 'stored', word: wordOf(entry) }
        : null
    }
    case 'MsgApp': {
      const words = Array.from({ length: flight.entries }, (_, i) =>
        entryAt(flight.index + 1 + i, flight.entriesTerm),
      ).flatMap((entry) => (entry?.kind === 'put' ? [wordOf(entry)] : []))
      const last = words.at(-1)
      if (last === undefined || !layers.includes('list')) return null
      return { kind: 'word', word: words.length > 1 ? `${last} + ${words.length - 1}` : last }
    }
    case 'MsgPreVote':
    case 'MsgVote':
      return votes && candidates.includes(flight.from) ? { kind: 'vote', answer: null } : null
    case 'MsgPreVoteResp':
    case 'MsgVoteResp':
      // A vote response that arrives after the election would be mistaken for the next concept.
      if (!candidates.includes(flight.to)) return null
      return votes ? { kind: 'vote', answer: flight.reject ? 'no' : 'yes' } : null
    case 'MsgHeartbeat':
      // Heartbeats would pass through the entry labels.
      if (named === 'log' || named === 'term') return null
      return layers.includes('heartbeat') && !flight.reads ? { kind: 'heartbeat' } : null
    default:
      return null
  }
}

function drawFlight(
  flight: Flight,
  message: SimpleMessage,
  track: Line,
  input: SimpleFlightDrawParams,
): { readonly point: Point; readonly box: Box; readonly marks: readonly Mark[] } {
  const id = `message:${flight.id}`
  // Only heartbeats get a term color: a key may itself name a color, and a pre-vote's term has not begun.
  const hue = message.kind === 'heartbeat' ? termColorIfShown(input.detail.layers, flight.term) : 'i1'
  const { marks, extent } = messageIcon(message, id, hue, input)
  const point = flightPositionOnTrack(flight, track, input, extent)
  const line = (part: string, way: Line, paint: { stroke: 'l2' | typeof hue; z: number }): Mark =>
    shapeMark(`${id}:${part}`, visibleMessageTrackPath(way, flight, input), {
      layer: 'moving',
      width: 2,
      ...paint,
    })
  const all = [
    line('travelled', { ...track, x2: point.x, y2: point.y }, { stroke: hue, z: 32 }),
    line('rest', { ...track, x1: point.x, y1: point.y }, { stroke: 'l2', z: 31 }),
    ...(isPointHiddenByMember(point, flight, input) ? [] : transformMarks(marks, point.x, point.y, 1)),
  ]
  return { point, box: boxAround(point, 2 * extent.x, 2 * extent.y), marks: all }
}

/** Draws the "heartbeat" label next to one message, or returns null if it would cover something. */
function heartbeatLabelMark(
  id: string,
  { x, y }: Point,
  { k, size: stage, positions, taken, texts }: SimpleFlightDrawParams,
): Mark | null {
  const word = texts.heartbeat
  const size = Math.max(15, 15 * k)
  const box = {
    x: x + 12 * k,
    y: y - size * 0.7,
    width: estimateTextWidth(word, size, 680) + 8,
    height: size * 1.4,
  }
  if (box.x + box.width > stage.width || taken.some((other) => overlapArea(box, other) > 0)) return null
  if ([...positions.values()].some((spot) => circleOverlapDepth(box, spot, 86 * k) > 0)) return null
  const style = { size, weight: 680, halo: 'bg0', anchor: 'start', layer: 'moving', z: 45 } as const
  return textMark(`${id}:named`, word, { x: x + 14 * k + 4, y: y + size * 0.36, ...style })
}

const TICK = 'M-4.6 0.4l3.4 4 6-8'
const CROSS = 'M-4-4L4 4M4-4L-4 4'

function messageIcon(
  message: SimpleMessage,
  id: string,
  hue: ReturnType<typeof termColorIfShown>,
  { k, size: stage, texts, detail }: SimpleFlightDrawParams,
): { readonly marks: readonly Mark[]; readonly extent: Point } {
  const moving = { layer: 'moving', z: 40 } as const
  const size = Math.max(14, 13 * k)
  if (message.kind === 'heartbeat') {
    const r = Math.max(5, 5.6 * k)
    return { marks: [shapeMark(id, circlePath(r), { ...moving, fill: hue })], extent: { x: r, y: r } }
  }
  const height = size * 1.5
  if (message.kind === 'word') {
    const word = truncateMonospaceToWidth(
      message.word,
      estimateTextWidth('m'.repeat(MAX_LABEL_CHARS), size, 440, true),
      size,
    )
    const width = estimateTextWidth(word, size, 640, true) + size * 0.9
    return {
      marks: [
        shapeMark(id, boxPath(boxAround({ x: 0, y: 0 }, width, height), 3), { ...moving, fill: hue }),
        textMark(`${id}:word`, word, {
          ...moving,
          z: 41,
          y: size * 0.36,
          size,
          weight: 640,
          mono: true,
          fill: 'bg0',
        }),
      ],
      extent: { x: width / 2, y: height / 2 },
    }
  }
  // A narrow stage shows the symbol alone, except in the step that introduces vote requests.
  const answer = message.kind === 'stored' ? 'yes' : message.answer
  const words =
    message.kind === 'stored'
      ? truncateMonospaceToWidth(message.word, size * 6, size)
      : answer === null
        ? texts.vote
        : texts[answer]
  const word = stage.width < MIN_WIDTH_FOR_LABELS && !detail.layers.includes('ballot') ? '' : words
  const sign = answer === null ? 0 : size * 0.9
  const wide = word === '' ? 0 : estimateTextWidth(word, size, 680)
  const width = Math.max(height * 0.9, sign + wide + size * 1.1)
  const mark = answer === null ? null : answer === 'yes' ? TICK : CROSS
  const style = { ...moving, z: 41, size, weight: 680 } as const
  return {
    marks: [
      shapeMark(id, boxPath(boxAround({ x: 0, y: 0 }, width, height), 3), {
        ...moving,
        fill: 'bg2',
        stroke: hue,
        width: 2.2,
      }),
      ...(mark === null
        ? []
        : [
            shapeMark(`${id}:sign`, mark, {
              ...moving,
              z: 41,
              x: word === '' ? 0 : -width / 2 + size * 0.9,
              scale: size / 14,
              stroke: hue,
              width: 2.2,
            }),
          ]),
      ...(answer === null && word === '' ? [textMark(`${id}:word`, '?', { ...style, y: size * 0.36 })] : []),
      ...(word === '' ? [] : [textMark(`${id}:word`, word, { ...style, x: sign / 2 + 1, y: size * 0.36 })]),
    ],
    extent: { x: width / 2, y: height / 2 },
  }
}
