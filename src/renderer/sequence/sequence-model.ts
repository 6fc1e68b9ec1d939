import { createNameShortener, type NameShortener } from '../../model/frames/short-names.ts'
import type { Name } from '../../model/name.ts'
import type { SequenceData, TimeStretch } from '../../model/panels/sequence.ts'
import type { TimelineMarker } from '../../model/frames/event-log.ts'
import { flightEnd, type Flight } from '../../model/frames/world.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import {
  buildPartitionSpans,
  buildTimelineLaneSpans,
  type PartitionSpan,
  type TimelineLaneSpan,
} from './lanes.ts'
import { createMessageNamer, listLaneNotes, type LaneNote, type SequenceTexts } from './sequence-text.ts'
import type { SimMicros } from '../../model/position.ts'
import { partitionPoint } from '../../base/partition-point.ts'

/** Everything in the sequence view that depends neither on the playhead nor on the size of the stage. */
export interface SequenceModel {
  readonly data: SequenceData
  readonly shorten: NameShortener
  readonly axis: FoldedAxis
  /** The clients and then the members, each with the time from which it has a lane. */
  readonly lanes: readonly { readonly name: Name; readonly since: number; readonly isClient: boolean }[]
  readonly spans: readonly TimelineLaneSpan[]
  readonly partitions: readonly PartitionSpan[]
  readonly notes: readonly LaneNote[]
  readonly nameMessage: (flight: Flight) => string
}

export function buildSequenceModel(
  loaded: SequenceData,
  markers: readonly TimelineMarker[],
  { latencyMs, fsyncMs }: Pick<ClusterConfig, 'latencyMs' | 'fsyncMs'>,
  t: SequenceTexts,
): SequenceModel {
  // Nothing would be left of a message that ends at the left edge.
  const flights = loaded.flights.filter((one) => one.sent.at >= loaded.from || flightEnd(one) > loaded.from)
  const data = { ...loaded, flights }
  const spans = buildTimelineLaneSpans(markers, Infinity)
  const partitions = buildPartitionSpans(markers, Infinity)
  const members = new Map<Name, number>()
  for (const marker of markers)
    if (marker.kind === 'lane' && !members.has(marker.member)) members.set(marker.member, marker.at)
  const clients = new Map<Name, number>()
  for (const { type, from, to, sent } of data.flights) {
    const client = type === 'ClientRequest' ? from : type === 'ClientReply' ? to : null
    if (client !== null && !members.has(client) && !clients.has(client)) clients.set(client, sent.at)
    // A member that was added gets messages before it starts.
    for (const name of [from, to])
      if (name !== client) members.set(name, Math.min(members.get(name) ?? Infinity, sent.at))
  }
  const instants = partitions.flatMap(({ from, to }) => [from, to]).filter((at) => at <= data.to)
  const shorten = createNameShortener([...members.keys()])
  return {
    data,
    shorten,
    axis: buildFoldedAxis(data, instants, 1000 * Math.max(1, latencyMs, Math.min(fsyncMs, 2 * latencyMs))),
    lanes: [
      ...[...clients].map(([name, since]) => ({ name, since, isClient: true })),
      ...[...members].map(([name, since]) => ({ name, since, isClient: false })),
    ],
    spans,
    partitions,
    notes: listLaneNotes(data, t),
    nameMessage: createMessageNamer(data, t, shorten),
  }
}

/** Joins data with a later response that starts within it, and forgets all but about the last `limit` messages. */
export function mergeSequenceData(old: SequenceData, more: SequenceData, limit: number): SequenceData {
  if (more.from > old.to + 1) return more
  const flights = [...new Map([...old.flights, ...more.flights].map((one) => [one.id, one])).values()]
  flights.sort((a, b) => a.id - b.id)
  const from = Math.max(old.from, flights.at(-limit)?.sent.at ?? 0)
  return {
    from,
    to: more.to,
    flights: flights.filter((one) => flightEnd(one) >= from),
    events: [...old.events.filter(({ at }) => at >= from && at < more.from), ...more.events],
  }
}

/** How long after a message or an event time stays to scale, in hops. */
const TRAIL_HOPS = 0.75
/** The width that a fold approaches as it gets longer, in hops. */
const FOLD_HOPS = 0.9
/** The middle of a message that takes more hops than this may be folded. */
const MAX_FLIGHT_HOPS = 5

/**
 * A time axis on which idle time is folded. Its unit is the hop, the usual latency of a message. It is strictly
 * increasing, and a time's position does not depend on anything later, so the diagram never jumps as it grows.
 */
interface FoldedAxis {
  /** The stretches that are drawn to scale, in order, each with the position of its start. Folds lie between them. */
  readonly runs: readonly (TimeStretch & { readonly hops: number })[]
  readonly hopMicros: number
  toHops(at: number): number
  toTime(hops: number): number
}

/** Builds the axis, with 0 at `data.from`. `instants` are further times to keep out of folds. */
function buildFoldedAxis(data: SequenceData, instants: readonly SimMicros[], hopMicros: number): FoldedAxis {
  const busy = [data.from, ...instants, ...data.events.map(({ at }) => at)].map((at) => ({
    from: at,
    to: at,
  }))
  for (const flight of data.flights) {
    const [from, to] = [flight.sent.at, flightEnd(flight)]
    busy.push({ from, to: Math.min(to, from + MAX_FLIGHT_HOPS * hopMicros) }, { from: to, to })
  }
  const runs: { from: number; to: number; hops: number }[] = []
  const hopsFrom = (run: (typeof runs)[number], at: number): number => {
    const idle = Math.max(0, at - run.to) / hopMicros
    return run.hops + (Math.min(at, run.to) - run.from) / hopMicros + (FOLD_HOPS * idle) / (FOLD_HOPS + idle)
  }
  for (const one of busy.filter(({ to }) => to >= data.from).sort((a, b) => a.from - b.from)) {
    const [last, from, to] = [runs.at(-1), Math.max(data.from, one.from), one.to + TRAIL_HOPS * hopMicros]
    if (last !== undefined && from <= last.to) last.to = Math.max(last.to, to)
    else runs.push({ from, to, hops: last === undefined ? 0 : hopsFrom(last, from) })
  }
  const lastRunUpTo = (key: 'from' | 'hops', value: number): (typeof runs)[number] => {
    const index = Math.max(0, partitionPoint(runs, (run) => run[key] <= value) - 1)
    return runs[index] as (typeof runs)[number]
  }
  return {
    runs,
    hopMicros,
    toHops: (at) => hopsFrom(lastRunUpTo('from', at), at),
    toTime: (hops) => {
      const run = lastRunUpTo('hops', hops)
      const folded = hops - hopsFrom(run, run.to)
      if (folded <= 0) return run.from + (hops - run.hops) * hopMicros
      return folded >= FOLD_HOPS ? Infinity : run.to + (hopMicros * FOLD_HOPS * folded) / (FOLD_HOPS - folded)
    },
  }
}
