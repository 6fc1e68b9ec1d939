import type { TimelineMarker } from '../../../model/frames/event-log.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { Input } from '../../../model/input/input.ts'
import type { SimMicros } from '../../../model/position.ts'
import { buildTimelineLaneSpans } from '../../../renderer/sequence/lanes.ts'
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
const SYMBOL_GAP = 11

/** Where symbols would overlap, the one that is listed first stays. */
const PRECEDENCE: readonly PictogramName[] = ['crown', 'cross', 'cut', 'file', 'star']

const PICTOGRAM_BY_INPUT: Readonly<Partial<Record<Input['kind'], PictogramName>>> = {
  crash: 'cross',
  partition: 'cut',
  cut: 'cut',
}

/** Lays out a run up to `end`: each leader in its term's color, red while there is no quorum, and symbols for key events. */
export function buildTrack(
  markers: readonly TimelineMarker[],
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
  const candidates = known.flatMap((marker) => {
    const name = findPictogram(marker)
    const color = marker.kind === 'elected' ? termLineCssColor(marker.term) : 'var(--i1)'
    return name === undefined ? [] : { name, x: toX(marker.at), color }
  })
  const symbols: TrackSymbol[] = []
  for (const name of PRECEDENCE)
    for (const one of candidates)
      if (one.name === name && symbols.every(({ x }) => Math.abs(x - one.x) >= SYMBOL_GAP)) symbols.push(one)
  return {
    spans: [...leaders, ...losses].filter(({ from, to }) => to > from),
    symbols: symbols.sort((a, b) => a.x - b.x),
  }
}

function findPictogram(marker: TimelineMarker): PictogramName | undefined {
  if (marker.kind === 'elected') return 'crown'
  if (marker.kind === 'fatal-exit') return 'cross'
  if (marker.kind === 'wal-file') return 'file'
  if (marker.kind !== 'action') return undefined
  const { input } = marker
  if (input.kind !== 'client') return PICTOGRAM_BY_INPUT[input.kind]
  const isWrite = ['put', 'del', 'txn'].includes(input.request.verb)
  return isWrite && input.client === USER_CLIENT_NAME ? 'star' : undefined
}
