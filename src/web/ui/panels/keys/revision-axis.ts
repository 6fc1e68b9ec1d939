import { scaleLinear, type ScaleLinear } from 'd3'

import type { RevisionColumnScale } from '../../../../model/protocol/view/keys.ts'

/** Minimum column width in pixels, enough for a marker with its version number. */
const MIN_REVISION_COLUMN_WIDTH = 26
/** Width in pixels of the space for future revisions, to the right of the latest one. */
const FUTURE_REVISIONS_MARGIN_PX = 14

/** Maps revisions to x coordinates in a strip that is `width` pixels wide. */
export interface RevisionAxis {
  readonly columns: RevisionColumnScale
  /** Width of one column, in pixels. */
  readonly step: number
  readonly width: number
  /** Maps a revision to the x coordinate of its left edge, without clamping. */
  readonly x: ScaleLinear<number, number>
}

export function revisionColumnsThatFit(width: number): number {
  return Math.max(1, Math.floor((width - FUTURE_REVISIONS_MARGIN_PX) / MIN_REVISION_COLUMN_WIDTH))
}

export function createRevisionAxis(columns: RevisionColumnScale, width: number): RevisionAxis {
  const { from, per, count } = columns
  const step = Math.max(4, (width - FUTURE_REVISIONS_MARGIN_PX) / count)
  return { columns, width, step, x: scaleLinear([from, from + per * count], [0, step * count]) }
}

/**
 * Returns the x coordinate of a revision's right edge. Everything to the left of it has happened as of that revision.
 */
export function revisionRightX({ x }: RevisionAxis, revision: number): number {
  return x(revision + 1)
}

/** Returns the x coordinate of the center of the column that contains a revision. */
export function revisionCenterX({ columns, step }: RevisionAxis, revision: number): number {
  return (Math.floor((revision - columns.from) / columns.per) + 0.5) * step
}

/** Returns the revision whose right edge is nearest to an x coordinate. */
export function revisionAtX({ x }: RevisionAxis, at: number): number {
  return Math.round(x.invert(at)) - 1
}

export function clampToRevisionAxis({ width }: RevisionAxis, x: number): number {
  return Math.min(width, Math.max(0, x))
}

/** Returns the revisions to label on the axis: all of them if there is room, or else round numbers. */
export function revisionTicks({ x }: RevisionAxis, newest: number): readonly number[] {
  const [, end = 0] = x.range()
  const room = String(newest).length * 6.8 + 7
  // d3 may round the tick step down by a factor of up to √2.
  return x.ticks(end / (room * Math.SQRT2)).filter((at) => Number.isInteger(at) && at <= newest)
}

export interface RevisionAxisLabel {
  readonly x: number
  readonly width: number
}

/**
 * Returns the left edge of each flag, placing each as close to its line as possible without overlapping, reordering or
 * leaving the strip.
 */
export function layoutRevisionAxisLabels(
  flags: readonly RevisionAxisLabel[],
  strip: number,
  gap = 4,
): readonly number[] {
  const order = flags.map((_, i) => i).sort((a, b) => (flags[a]?.x ?? 0) - (flags[b]?.x ?? 0) || a - b)
  const lefts: number[] = flags.map(({ x, width }) => x - width / 2)
  let edge = 0
  for (const i of order) {
    lefts[i] = Math.max(edge, lefts[i] ?? 0)
    edge = (lefts[i] ?? 0) + (flags[i]?.width ?? 0) + gap
  }
  edge = strip
  for (const i of order.toReversed()) {
    lefts[i] = Math.min(lefts[i] ?? 0, edge - (flags[i]?.width ?? 0))
    edge = (lefts[i] ?? 0) - gap
  }
  return lefts
}

/** Zoom levels, in revisions per column. */
const ZOOM_LEVELS = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 50_000, 100_000]

export function nextRevisionZoomLevel(per: number, by: 1 | -1): number {
  if (by > 0) return ZOOM_LEVELS.find((level) => level > per) ?? per
  return ZOOM_LEVELS.findLast((level) => level < per) ?? 1
}
