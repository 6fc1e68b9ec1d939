import { sort } from 'd3'

import type { ActivityRow } from '../../../model/activities/rows.ts'
import type { TimelineMarker } from '../../../model/frames/timeline-marker.ts'
import type { SimMicros } from '../../../model/position.ts'
import { buildTimelineLaneSpans } from '../../../renderer/sequence/lanes.ts'
import { findRowSymbol } from '../activities/row-symbol.ts'
import type { PictogramName } from '../shared/Pictogram.tsx'
import { termLineCssColor } from '../shared/term-colors.ts'

/** What the timeline draws. Positions are in pixels, and colors are CSS. */
interface Track {
  /** In painting order. No span covers the time without a leader. */
  readonly spans: readonly { readonly from: number; readonly to: number; readonly color: string }[]
  /** From left to right. */
  readonly symbols: readonly TrackSymbol[]
}

interface TrackSymbol {
  readonly name: PictogramName
  readonly x: number
  readonly color: string
}

/** The least distance between two symbols, in pixels. */
const SYMBOL_GAP = 13

/** Where symbols would overlap, the one that is listed first stays, and then the earliest of the others. */
const PRECEDENCE: readonly PictogramName[] = [
  'warning',
  'crown',
  'rejection',
  'cross',
  'cut',
  'members',
  'plug',
  'link',
  'star',
]

/** Lays out a run up to `end`: each leader in its term's color, red while there is no quorum, and a symbol for each row of *What happened*. */
export function buildTrack(
  markers: readonly TimelineMarker[],
  rows: readonly ActivityRow[],
  end: SimMicros,
  toX: (at: SimMicros) => number,
): Track {
  const known = markers.filter(({ at }) => at <= end)
  const leaders = buildTimelineLaneSpans(known, end)
    .filter(({ role, status }) => role === 'leader' && status !== 'down')
    .toSorted((a, b) => a.term - b.term)
    .map(({ from, to, term }) => ({ from: toX(from), to: toX(to), color: termLineCssColor(term) }))
  const changes = known.filter((marker) => marker.kind === 'quorum')
  const losses = changes.flatMap(({ at, isLost }, i) =>
    isLost ? { from: toX(at), to: toX(changes[i + 1]?.at ?? end), color: 'var(--bad)' } : [],
  )
  const rank = (name: PictogramName): number => PRECEDENCE.indexOf(name) + 1 || Infinity
  const symbols: TrackSymbol[] = []
  for (const { name, color, milestone } of sort(rows.map(findRowSymbol), (one) => rank(one.name))) {
    const x = toX(milestone.event.at)
    if (symbols.every((other) => Math.abs(other.x - x) >= SYMBOL_GAP)) symbols.push({ name, color, x })
  }
  return {
    spans: [...leaders, ...losses].filter(({ from, to }) => to > from),
    symbols: symbols.sort((a, b) => a.x - b.x),
  }
}
