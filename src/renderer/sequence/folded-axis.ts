import type { SimMicros } from '../../model/position.ts'
import type { SequenceData, TimeStretch } from '../../model/panels/sequence.ts'
import { flightEnd } from '../../model/frames/world.ts'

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
export interface FoldedAxis {
  /** The stretches that are drawn to scale, in order, each with the position of its start. Folds lie between them. */
  readonly runs: readonly (TimeStretch & { readonly hops: number })[]
  readonly hopMicros: number
  toHops(at: number): number
  toTime(hops: number): number
}

/** Builds the axis, with 0 at `data.from`. `instants` are further times to keep out of folds. */
export function buildFoldedAxis(
  data: SequenceData,
  instants: readonly SimMicros[],
  hopMicros: number,
): FoldedAxis {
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
    let [low, high] = [0, runs.length - 1]
    while (low < high) {
      const middle = (low + high + 1) >> 1
      if ((runs[middle]?.[key] ?? 0) <= value) low = middle
      else high = middle - 1
    }
    return runs[low] as (typeof runs)[number]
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
