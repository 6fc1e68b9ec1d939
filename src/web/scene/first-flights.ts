import type { Flight, World } from '../../model/protocol/view/world.ts'
import type { Name } from '../../model/input/input.ts'
import type { FlightInput } from './flights.ts'
import {
  boxAround,
  boxPath,
  circlePath,
  discDepth,
  overlap,
  type Box,
  type Line,
  type Point,
} from './geometry.ts'
import { hueIn, placed, shape, text, type Mark } from './mark.ts'
import type { EntryAt } from './entry-at.ts'
import type { Shown } from '../../model/protocol/view/signs.ts'
import { cut } from './sheet.ts'
import { textWidth } from './text-width.ts'
import { glyphPoint, isHidden, openPath, trackOf } from './tracks.ts'

/** A narrower stage has no room for words beside what flies. */
const ROOMY = 560
/** What flies is at most so many letters wide. */
const LETTERS = 9

/** On one way messages are at least so many px apart. */
const APART = 36
/** So many px² of one may lie under another. */
const COVERED = 40
/** And so many of a request over the edge of its client's card. */
const ON_ITS_CARD = 480

/** What a message is for whoever has met only some signs. */
type Said =
  | { readonly kind: 'word'; readonly word: string }
  | { readonly kind: 'vote'; readonly answer: 'yes' | 'no' | null }
  | { readonly kind: 'stored'; readonly word: string }
  | { readonly kind: 'heartbeat' }

export interface FirstFlights extends FlightInput {
  readonly shown: Shown
  readonly clients: World['clients']
  /** Messages to them are left out. */
  readonly down: readonly Name[]
  /** Who still counts votes. */
  readonly candidates: readonly Name[]
  readonly entryAt: EntryAt
  readonly wallLabel: Box | null
}

/** Messages as what they say: a word, a vote, a heartbeat. All others come with the whole instrument. */
export function firstFlights(flights: readonly Flight[], input: FirstFlights): readonly Mark[] {
  const all = flights.flatMap((flight) => {
    const said = saidBy(flight, input)
    const track = said === null || !isUnderWay(flight, input) ? null : trackOf(flight, input)
    if (said === null || track === null) return []
    const length = Math.hypot(track.x2 - track.x1, track.y2 - track.y1)
    return [
      {
        id: flight.id,
        way: `${flight.from} ${flight.to}`,
        from: flight.from,
        said,
        length,
        ...flightOf(flight, said, track, input),
      },
    ]
  })
  // Of two that lie on one another neither could be read.
  const drawn = all.filter(
    ({ way, from, point, box }, i) =>
      !coversWords(from, box, input) &&
      all.slice(i + 1).every((next) => {
        const far = Math.hypot(next.point.x - point.x, next.point.y - point.y)
        return overlap(box, next.box) < COVERED && (next.way !== way || far >= APART)
      }),
  )
  // A lesson pauses on the heartbeat, so it is labeled even on a narrow stage.
  const isNamed =
    input.shown.named === 'heartbeat' && (input.size.width >= ROOMY || input.shown.stand !== undefined)
  // On the longest way the word is far from everything else that it could mean.
  const names = (isNamed ? drawn : [])
    .filter(({ said }) => said.kind === 'heartbeat')
    .sort((a, b) => b.length - a.length)
    .flatMap(({ id, point }) => nameMark(`message:${id}`, point, input) ?? [])
  return [...drawn.flatMap(({ marks }) => marks), ...names.slice(0, 1)]
}

/** In a lesson, where time stands for long: it would lie on a client's card, or on the name of a server or of the wall. A request may begin on the right edge of its own card, where nothing stands. */
function coversWords(from: Name, box: Box, { shown, ports, spots, wallLabel }: FirstFlights): boolean {
  if (shown.stand === undefined) return false
  const onCard = [...ports].some(
    ([client, card]) =>
      overlap(box, card) >= (client === from && box.x > card.x + card.width / 2 ? ON_ITS_CARD : COVERED),
  )
  const onName = [...spots.values()].some((spot) => discDepth(box, spot, 9) > 0)
  return onCard || onName || (wallLabel !== null && overlap(box, wallLabel) > 0)
}

function isUnderWay({ sent, arrivesAt, died }: Flight, { at }: FirstFlights): boolean {
  return sent.at <= at && at < Math.min(arrivesAt, died?.at ?? Infinity)
}

function saidBy(flight: Flight, { shown, clients, down, candidates, entryAt }: FirstFlights): Said | null {
  const { signs, named } = shown
  if (down.includes(flight.to) || (down.includes(flight.from) && signs.includes('value'))) return null
  const votes = signs.includes('votes') || signs.includes('ballot')
  const wordOf = ({ key, value }: { readonly key: string; readonly value: string }): string =>
    signs.includes('value') && value !== '' ? value : key
  switch (flight.type) {
    case 'ClientRequest': {
      const asked = clients
        .find(({ name }) => name === flight.from)
        ?.requests.find(({ request }) => request === flight.request)
      return asked?.what.verb === 'put' && signs.includes('client')
        ? { kind: 'word', word: wordOf(asked.what) }
        : null
    }
    case 'MsgProp': {
      const asked = clients
        .flatMap(({ requests }) => requests)
        .findLast(
          ({ to, state, sentAt }) => to === flight.from && state === 'waiting' && sentAt <= flight.sent.at,
        )
      return asked?.what.verb === 'put' && signs.includes('value')
        ? { kind: 'word', word: wordOf(asked.what) }
        : null
    }
    case 'MsgAppResp': {
      // They show how a write gets committed: whoever knows that is spared them.
      const entry = entryAt(flight.index, flight.term)
      return entry?.kind === 'put' && !flight.reject && signs.includes('disk') && !signs.includes('commit')
        ? { kind: 'stored', word: wordOf(entry) }
        : null
    }
    case 'MsgApp': {
      const words = Array.from({ length: flight.entries }, (_, i) =>
        entryAt(flight.index + 1 + i, flight.entriesTerm),
      ).flatMap((entry) => (entry?.kind === 'put' ? [wordOf(entry)] : []))
      const last = words.at(-1)
      if (last === undefined || !signs.includes('list')) return null
      return { kind: 'word', word: words.length > 1 ? `${last} + ${words.length - 1}` : last }
    }
    case 'MsgPreVote':
    case 'MsgVote':
      return votes && candidates.includes(flight.from) ? { kind: 'vote', answer: null } : null
    case 'MsgPreVoteResp':
    case 'MsgVoteResp':
      // One that comes after the election would be taken for the next sign.
      if (!candidates.includes(flight.to)) return null
      return votes ? { kind: 'vote', answer: flight.reject ? 'no' : 'yes' } : null
    case 'MsgHeartbeat':
      // They would fly through the names of the entries.
      if (named === 'log' || named === 'term') return null
      return signs.includes('heartbeat') && !flight.reads ? { kind: 'heartbeat' } : null
    default:
      return null
  }
}

function flightOf(
  flight: Flight,
  said: Said,
  track: Line,
  input: FirstFlights,
): { readonly point: Point; readonly box: Box; readonly marks: readonly Mark[] } {
  const id = `message:${flight.id}`
  // A word may be the name of a colour, and a vote may be of a term that nobody is in.
  const hue = said.kind === 'heartbeat' ? hueIn(input.shown.signs, flight.term) : 'i1'
  const { marks, extent } = signOf(said, id, hue, input)
  const point = glyphPoint(flight, track, input, extent)
  const line = (part: string, way: Line, paint: { stroke: 'l2' | typeof hue; z: number }): Mark =>
    shape(`${id}:${part}`, openPath(way, flight, input), { layer: 'moving', width: 2, ...paint })
  const all = [
    line('travelled', { ...track, x2: point.x, y2: point.y }, { stroke: hue, z: 32 }),
    line('rest', { ...track, x1: point.x, y1: point.y }, { stroke: 'l2', z: 31 }),
    ...(isHidden(point, flight, input) ? [] : placed(marks, point.x, point.y, 1)),
  ]
  return { point, box: boxAround(point, 2 * extent.x, 2 * extent.y), marks: all }
}

/** Its word beside one of several heartbeats; null where that would cover something. */
function nameMark(
  id: string,
  { x, y }: Point,
  { k, size: stage, spots, taken, texts }: FirstFlights,
): Mark | null {
  const word = texts.heartbeat
  const size = Math.max(15, 15 * k)
  const box = { x: x + 12 * k, y: y - size * 0.7, width: textWidth(word, size, 680) + 8, height: size * 1.4 }
  if (box.x + box.width > stage.width || taken.some((other) => overlap(box, other) > 0)) return null
  if ([...spots.values()].some((spot) => discDepth(box, spot, 86 * k) > 0)) return null
  const look = { size, weight: 680, halo: 'bg0', anchor: 'start', layer: 'moving', z: 45 } as const
  return text(`${id}:named`, word, { x: x + 14 * k + 4, y: y + size * 0.36, ...look })
}

const TICK = 'M-4.6 0.4l3.4 4 6-8'
const CROSS = 'M-4-4L4 4M4-4L-4 4'

function signOf(
  said: Said,
  id: string,
  hue: ReturnType<typeof hueIn>,
  { k, size: stage, texts, shown }: FirstFlights,
): { readonly marks: readonly Mark[]; readonly extent: Point } {
  const moving = { layer: 'moving', z: 40 } as const
  const size = Math.max(14, 13 * k)
  if (said.kind === 'heartbeat') {
    const r = Math.max(5, 5.6 * k)
    return { marks: [shape(id, circlePath(r), { ...moving, fill: hue })], extent: { x: r, y: r } }
  }
  const height = size * 1.5
  if (said.kind === 'word') {
    const word = cut(said.word, textWidth('m'.repeat(LETTERS), size, 440, true), size)
    const width = textWidth(word, size, 640, true) + size * 0.9
    return {
      marks: [
        shape(id, boxPath(boxAround({ x: 0, y: 0 }, width, height), 3), { ...moving, fill: hue }),
        text(`${id}:word`, word, {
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
  const answer = said.kind === 'stored' ? 'yes' : said.answer
  const words =
    said.kind === 'stored' ? cut(said.word, size * 6, size) : answer === null ? texts.vote : texts[answer]
  const word = stage.width < ROOMY && !shown.signs.includes('ballot') ? '' : words
  const sign = answer === null ? 0 : size * 0.9
  const wide = word === '' ? 0 : textWidth(word, size, 680)
  const width = Math.max(height * 0.9, sign + wide + size * 1.1)
  const mark = answer === null ? null : answer === 'yes' ? TICK : CROSS
  const look = { ...moving, z: 41, size, weight: 680 } as const
  return {
    marks: [
      shape(id, boxPath(boxAround({ x: 0, y: 0 }, width, height), 3), {
        ...moving,
        fill: 'bg2',
        stroke: hue,
        width: 2.2,
      }),
      ...(mark === null
        ? []
        : [
            shape(`${id}:sign`, mark, {
              ...moving,
              z: 41,
              x: word === '' ? 0 : -width / 2 + size * 0.9,
              scale: size / 14,
              stroke: hue,
              width: 2.2,
            }),
          ]),
      ...(answer === null && word === '' ? [text(`${id}:word`, '?', { ...look, y: size * 0.36 })] : []),
      ...(word === '' ? [] : [text(`${id}:word`, word, { ...look, x: sign / 2 + 1, y: size * 0.36 })]),
    ],
    extent: { x: width / 2, y: height / 2 },
  }
}
