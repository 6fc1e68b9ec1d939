import { createNameShortener, type NameShortener } from '../../model/frames/short-names.ts'
import type { Name } from '../../model/name.ts'
import type { SequenceData } from '../../model/panels/sequence.ts'
import type { TimelineMarker } from '../../model/frames/timeline-marker.ts'
import { flightEnd, type Flight } from '../../model/frames/world.ts'
import {
  buildPartitionSpans,
  buildTimelineLaneSpans,
  type PartitionSpan,
  type TimelineLaneSpan,
} from './lanes.ts'
import { createMessageNamer, listLaneNotes, type LaneNote, type SequenceTexts } from './sequence-text.ts'
import { buildFoldedAxis, getHopMicros, type FoldedAxis, type HopConfig } from '../diagram/folded-axis.ts'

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
  config: HopConfig,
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
  const busy = [
    ...[...instants, ...data.events.map(({ at }) => at)].map((at) => ({ from: at, to: at })),
    ...flights.map((flight) => ({ from: flight.sent.at, to: flightEnd(flight) })),
  ]
  const shorten = createNameShortener([...members.keys()])
  return {
    data,
    shorten,
    axis: buildFoldedAxis(data.from, busy, getHopMicros(config)),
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
