import { reportsFailure, flightEnd } from '../../model/frames/world.ts'
import { lerp, lineLengthInBox, overlapArea, type Box, type Point } from '../graphics/geometry.ts'
import { textMark, type ColorToken, type Mark, type TextMark } from '../graphics/mark.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import type { SequenceFrame } from './sequence-frame.ts'
import type { SequenceModel } from './sequence-model.ts'
import type { SequenceTexts } from './sequence-text.ts'
import { flightLine, flightStyle } from './space-time.ts'
import { FONT_SIZE, WEIGHT } from '../graphics/measures.ts'

/** Labels this many pixels out of view are still placed, so that those in view stay put as the diagram scrolls. */
const MARGIN = 260

/** By rank, how many pixels of arrows a label may cover. */
const MAX_COST = [Infinity, Infinity, Infinity, 160, 70, 24, 6]

/** The cost of covering a member's lane, in the same unit. */
const LANE_COST = 60

interface LabelRequest {
  readonly id: string
  readonly text: string
  /** The text for the transcript. A message's label has none, because its arrow is read. */
  readonly spoken?: string
  /** The time from which it is shown. It has its place from the start. */
  readonly at: number
  /** Lower ranks are placed first, and the first two are bold. */
  readonly rank: number
  readonly fill: ColorToken
  /** Candidates for the center of the text, best first. */
  readonly spots: readonly Point[]
}

/** Labels events and rounds of messages. Each goes where it crosses the fewest arrows, and is left out rather than overlap. */
export function buildSequenceLabels(
  model: SequenceModel,
  frame: SequenceFrame,
  t: SequenceTexts,
): readonly Mark[] {
  const { x, laneY, left, right, pitch, size, fittedTo } = frame
  const end = fittedTo ?? Infinity
  const isInView = (box: Box): boolean => box.x >= left - 10 && box.x + box.width <= size.width
  const isNear = (from: number, to = from): boolean =>
    from <= end && x(to) > left - MARGIN && x(from) < right + MARGIN
  const flights = model.data.flights.flatMap((flight) => {
    const line = isNear(flight.sent.at, flightEnd(flight))
      ? flightLine(flight, frame, model.partitions)
      : null
    return line === null ? [] : [{ flight, line }]
  })
  const requests: LabelRequest[] = []
  const onLane = (
    id: string,
    text: string,
    at: number,
    y: number,
    rank: number,
    fill: ColorToken,
    spoken = text,
  ): void => {
    const half = estimateTextWidth(text, FONT_SIZE.body, WEIGHT.bold) / 2
    const rows = [-16, ...(pitch > 60 || y === frame.lanes[0]?.y ? [17, -32] : [17])]
    const spots = rows.flatMap((dy) => [0, half - 4, 4 - half].map((dx) => ({ x: x(at) + dx, y: y + dy })))
    requests.push({ id, text, spoken, at, rank, fill, spots })
  }
  for (const { id, at, member, kind, text } of model.notes) {
    const y = laneY(member)
    const rank =
      kind === 'election'
        ? 0
        : kind === 'committed'
          ? 3
          : kind === 'crashed' || kind === 'client-done'
            ? 1
            : 2
    if (y !== null && isNear(at)) onLane(`note:${id}`, text, at, y, rank, 'i1', `${member}: ${text}`)
  }
  for (const { from } of model.partitions)
    if (isNear(from)) onLane(`partition:${from}`, t.partition, from, frame.lanes[0]?.y ?? 0, 2, 'bad')

  // Messages with the same name that share an end, and are sent at about the same time, get one label.
  const rounds = new Map<string, { readonly until: number; readonly spots: Point[] }>()
  for (const { flight, line } of flights) {
    const [style, text] = [flightStyle(flight), model.nameMessage(flight)]
    if (flight.type === 'MsgHeartbeatResp') continue
    const key = `${text}:${style === 'reply' ? flight.to : flight.from}`
    let round = rounds.get(key)
    if (round === undefined || flight.sent.at > round.until) {
      rounds.set(key, (round = { until: flight.sent.at + model.axis.hopMicros, spots: [] }))
      const isMinor = style === 'beat' || (flight.type === 'MsgAppResp' && !flight.reject)
      const isClient = flight.type === 'ClientRequest' || flight.type === 'ClientReply'
      // The caption of a fitted stretch is usually about its last message.
      const isLast = flightEnd(flight) >= end && style !== 'beat' && flight.type !== 'MsgHeartbeat'
      const rank = isClient ? 2 : isLast ? 3 : isMinor ? 6 : style === 'request' || flight.reject ? 4 : 5
      const [at, fill] = [
        Math.min(end, lerp(flight.sent.at, flightEnd(flight), 0.4)),
        reportsFailure(flight) ? 'bad' : rank <= 4 ? 'i1' : 'i2',
      ] as const
      requests.push({ id: `name:${flight.id}`, text, at, rank, fill, spots: round.spots })
    }
    const gaps = Math.round(Math.abs(line.y2 - line.y1) / pitch)
    const reach =
      estimateTextWidth(text, FONT_SIZE.body) / 2 +
      6 +
      (7 * Math.abs(line.x2 - line.x1)) / Math.max(20, Math.abs(line.y2 - line.y1))
    // A message that is still in flight at the end is labeled on the part that is drawn.
    const drawn = flightEnd(flight) > end ? (x(end) - line.x1) / Math.max(1, line.x2 - line.x1) : 1
    for (let gap = 0; gap < gaps; gap++)
      for (const offset of pitch > 70 || fittedTo !== null ? [0.5, 0.7, 0.3] : [0.5]) {
        const share = (drawn * (gap + offset)) / gaps
        const [cx, y] = [lerp(line.x1, line.x2, share), lerp(line.y1, line.y2, share)]
        round.spots.push({ x: cx - reach, y }, { x: cx + reach, y })
      }
  }

  const placed: { readonly box: Box; readonly mark: TextMark; readonly at: number }[] = []
  const isFree = (box: Box): boolean => placed.every((other) => overlapArea(box, other.box) === 0)
  for (const { id, text, spoken = '', at, rank, fill, spots } of requests.sort((a, b) => a.rank - b.rank)) {
    const weight = rank < 2 ? WEIGHT.bold : rank === 4 ? WEIGHT.medium : WEIGHT.regular
    const width = estimateTextWidth(text, FONT_SIZE.body, weight)
    let best: { readonly box: Box; readonly cost: number } | null = null
    for (const [i, spot] of spots.entries()) {
      const box = { x: spot.x - width / 2 - 4, y: spot.y - 8, width: width + 8, height: 16 }
      if (box.y < 0 || box.y + 16 > frame.bottom || box.x < x(model.data.from) - 8 || !isFree(box)) continue
      if (fittedTo !== null && !isInView(box)) continue
      let cost = rank < 4 ? i * 4 : i * 0.1
      if (frame.lanes.some(({ y, isClient }) => !isClient && Math.abs(y - spot.y) < 11)) cost += LANE_COST
      for (const { line } of flights)
        if (line.x2 >= box.x && line.x1 <= box.x + box.width) cost += lineLengthInBox(line, box)
      if (cost < (best?.cost ?? MAX_COST[rank] ?? 0) - 0.01) best = { box, cost }
    }
    if (best === null) continue
    const item = {
      kind: 'label',
      text,
      spoken,
      at,
      box: { x: -width / 2, y: -11, width, height: 14 },
    } as const
    const paint = {
      x: best.box.x + best.box.width / 2,
      y: best.box.y + 13,
      weight,
      fill,
      halo: 'bg0',
      item,
    } as const
    placed.push({ box: best.box, at, mark: textMark(id, text, paint) })
  }
  const shown = placed.filter(({ box, at }) => at <= frame.at && isInView(box))
  return shown.map(({ mark }) => mark)
}
