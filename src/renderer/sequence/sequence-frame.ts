import { fitNames } from '../shared/fit-names.ts'
import type { Name } from '../../model/name.ts'
import type { TimeStretch } from '../../model/panels/sequence.ts'
import { clamp } from '../graphics/geometry.ts'
import type { StageSize } from '../layout/layout-constraints.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import { clientDisplayName } from '../../i18n/translator.ts'
import type { Lang } from '../../base/lang.ts'
import type { SequenceModel } from './sequence-model.ts'
import { FONT_SIZE, WEIGHT } from '../graphics/measures.ts'

/** The part of the diagram that is in view. */
export interface SequenceCamera {
  /** Pixels per hop. */
  readonly scale: number
  /** The simulated time at the left edge, or null to follow the playhead. */
  readonly from: number | null
}

/** The geometry of one frame of the sequence view, in pixels. `from` and `to` are the times in view. */
export interface SequenceFrame extends TimeStretch {
  readonly size: StageSize
  /** The playhead in simulated microseconds. Nothing later is drawn. */
  readonly at: number
  /** The end of the stretch that is shown whole, or null if the diagram scrolls. */
  readonly fittedTo: number | null
  readonly scale: number
  readonly left: number
  readonly right: number
  /** The top of the time axis. */
  readonly bottom: number
  readonly pitch: number
  readonly lanes: readonly {
    readonly name: Name
    readonly label: string
    readonly isClient: boolean
    readonly y: number
  }[]
  readonly x: (at: number) => number
  /** The inverse of `x`, limited to the time that has been played. */
  readonly timeAt: (x: number) => number
  readonly laneY: (name: Name) => number | null
}

const AXIS_HEIGHT = 28
const MAX_PITCH = 104
const MIN_FITTED_HOPS = 3
/** Lanes at least this far apart have their member's term under its name. */
export const MIN_TERM_PITCH = 38

/** Returns the pixels per hop at which a crash, the election and the new leader's first commit fit the width. */
export function defaultSequenceScale(width: number): number {
  return clamp((width - 120) / 16, 36, 110)
}

/** Lays out a frame. With `fit`, the camera is replaced by one that shows exactly that stretch. */
export function layoutSequence(
  { axis, data, lanes: all, shorten }: SequenceModel,
  size: StageSize,
  at: number,
  camera: SequenceCamera,
  lang: Lang,
  fit: TimeStretch | null = null,
): SequenceFrame {
  const present = all.filter(({ since }) => since <= Math.max(at, fit?.to ?? 0))
  const bottom = size.height - AXIS_HEIGHT
  const pitch = Math.min(MAX_PITCH, (bottom - 36) / Math.max(1, present.length - 0.6))
  const top = 36 + (bottom - 36 - pitch * (present.length - 0.6)) / 2
  const members = all.flatMap(({ name, isClient }) => (isClient ? [] : [name]))
  const labelOf = fitNames(members, size.width / 5, FONT_SIZE.label, shorten)
  const lanes = present.map(({ name, isClient }, i) => {
    return {
      name,
      isClient,
      label: isClient ? clientDisplayName(name, lang) : labelOf(name),
      y: top + i * pitch,
    }
  })
  const names = Math.max(
    pitch < MIN_TERM_PITCH ? 0 : 46,
    ...lanes.map(({ label }) => estimateTextWidth(label, FONT_SIZE.label, WEIGHT.bold)),
  )
  const [left, right] = [Math.min(names, size.width / 5) + 26, size.width - 10]
  // Labels at the playhead need room to its right.
  const span = right - left - clamp(size.width / 12, 28, 80)
  const start = Math.max(data.from, fit?.from ?? camera.from ?? 0)
  const scale =
    fit === null
      ? camera.scale
      : (span - 24) / Math.max(MIN_FITTED_HOPS, axis.toHops(fit.to) - axis.toHops(start))
  const following = Math.max(0, axis.toHops(at) - span / scale)
  // Panning stops with the playhead near the left edge.
  const origin =
    fit !== null
      ? axis.toHops(start) - 24 / scale
      : Math.min(
          following + (camera.from === null ? 0 : span / scale / 1.2),
          camera.from === null ? Infinity : axis.toHops(start),
        )
  const timeAt = (x: number): number =>
    clamp(axis.toTime(origin + (x - left) / scale), Math.min(at, data.from), at)
  const ys = new Map(lanes.map(({ name, y }) => [name, y]))
  return {
    size,
    at,
    fittedTo: fit?.to ?? null,
    scale,
    left,
    right,
    bottom,
    pitch,
    lanes,
    timeAt,
    from: timeAt(left),
    to: timeAt(right),
    x: (time) => left + (axis.toHops(time) - origin) * scale,
    laneY: (name) => ys.get(name) ?? null,
  }
}
