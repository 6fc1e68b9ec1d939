import type { Interval } from '../graphics/animation.ts'
import { NARROW_STAGE_WIDTH } from '../graphics/measures.ts'
import { BASELINE_EMS, MONO_CHAR_EMS } from '../graphics/text-width.ts'
import type { StageLayer } from '../../model/frames/layers.ts'
import { clamp, type Box } from '../graphics/geometry.ts'
import { DISC_RADIUS } from './layout-constraints.ts'
import type { StageLayout } from './layout.ts'
import { measureBand, type Band, TINY_DISC_EMS } from './seat.ts'
import { measureCloseUpPresence } from './close-up-layout.ts'

/** Where the parts of a member go, in pixels from the center of its disc. The same for all members. */
export interface DiscMetrics {
  readonly radius: number
  readonly timer: { readonly radius: number; readonly width: number }
  /** Baselines and font sizes. There is no status line on the smallest discs. */
  readonly name: { readonly y: number; readonly size: number }
  readonly status: { readonly y: number; readonly size: number; readonly width: number } | null
  /** The area for the log tail or the key list. */
  readonly log: Box
  readonly fontSize: number
  /** Whether the disc is too small for a log with indexes, and shows only the latest write. */
  readonly isBrief: boolean
  /** The maximum number of rows. */
  readonly slots: number
  /** The middle of the WAL's files, and the baseline of the revision. Null if there is no room. */
  readonly walY: number | null
  readonly revisionY: number | null
  readonly band: Band
  /** The baseline and font size of the seconds left on the election timer, if they are shown. */
  readonly countdown?: { readonly y: number; readonly size: number }
  /** The first baseline, line height and font size of the Raft variables, if they are shown. */
  readonly variables?: { readonly y: number; readonly pitch: number; readonly size: number }
}

/** Pixels between two rows. */
const SLOT_GAP = 2

/** The radii of a projector's own disc, in multiples of the minimum font size. */
const PROJECTED_EMS = { min: 4.2, max: 6.4 }

/** The part of the change to the Logs view in which a disc's own entries fade out. */
export const TAIL_FADE_OUT: Interval = { from: 0, to: 0.35 }

/**
 * Lays out the inside of a disc.
 *
 * @param keyLength If no member lists more than one key, the characters in the longest `key=value`.
 */
export function measureDisc(
  { k, size, minFontSize, closeUps, logs }: StageLayout,
  has: (layer: StageLayer) => boolean,
  keyLength?: number,
): DiscMetrics {
  const r = DISC_RADIUS * k
  if ((logs?.openness ?? 0) + measureCloseUpPresence(closeUps) >= TAIL_FADE_OUT.to)
    return measureRowDisc(r, minFontSize)
  if (has('index') && r < TINY_DISC_EMS * minFontSize)
    return { ...measureRowDisc(r, minFontSize), band: measureBand(r, minFontSize) }
  if (keyLength !== undefined && has('list') && !has('log') && r >= 3.2 * minFontSize)
    return measureOneKeyDisc(r, minFontSize, keyLength)
  if (
    size.isPresenting === true &&
    has('index') &&
    r >= PROJECTED_EMS.min * minFontSize &&
    r < PROJECTED_EMS.max * minFontSize
  )
    return measureProjectedDisc(r, minFontSize, has('wal'))
  const isSmall = r < (size.width < NARROW_STAGE_WIDTH && has('index') ? 6.4 : 5.2) * minFontSize
  const isBrief = isSmall && has('index')
  const hasStatus = r >= 3.2 * minFontSize
  const hasRows = has('list') || has('log')
  const fontSize = clamp(r * (has('index') ? 0.133 : 0.16), minFontSize, 21)
  const statusSize = clamp(r * 0.125, minFontSize, 17)
  const nameSize = clamp(r * (hasRows ? 0.21 : 0.32), minFontSize + 1.5, 36)
  const hasGauge = has('wal') && !isSmall
  const named = !isSmall ? (hasGauge ? -0.29 : -0.26) : hasStatus ? (isBrief ? 0.06 : 0.02) : 0.04
  const [top, bottom] = [named * r, isBrief ? named * r + 1.5 * fontSize : (hasGauge ? 0.41 : 0.54) * r]
  const width = (isBrief ? 1.56 : hasGauge || isSmall ? 1.44 : 1.36) * r
  const statusY = hasRows ? top - clamp(0.095 * r, 4, 12) : 0.1 * r + 1.1 * statusSize
  const nameY = hasStatus ? statusY - 1.3 * statusSize : hasRows ? top - 3 : BASELINE_EMS * nameSize
  const slots = (bottom - top + SLOT_GAP) / (1.25 * fontSize)
  return {
    radius: r,
    timer: measureTimer(r),
    name: { y: nameY, size: nameSize },
    status: hasStatus ? { y: statusY, size: statusSize, width: (isSmall ? 1.6 : 1.38) * r } : null,
    log: { x: -width / 2, y: top, width, height: bottom - top },
    fontSize,
    isBrief,
    slots: clamp(Math.floor(slots), 1, 3),
    walY: hasGauge ? 0.53 * r : has('wal') && isBrief && bottom < 0.5 * r ? 0.62 * r : null,
    revisionY: hasGauge ? 0.79 * r : null,
    band: measureBand(r, minFontSize),
  }
}

/** Lays out a projector's disc, which gives up its revision and a third entry to keep its role, its term and two entries. */
function measureProjectedDisc(r: number, size: number, hasWal: boolean): DiscMetrics {
  const [top, width, height] = [-0.14 * r, 1.62 * r, 2.6 * size]
  return {
    ...measureRowDisc(r, size),
    name: { y: top - 1.55 * size, size: 1.25 * size },
    status: { y: top - 0.4 * size, size, width: 1.66 * r },
    log: { x: -width / 2, y: top, width, height },
    slots: 2,
    walY: hasWal ? top + height + 0.7 * size : null,
    band: measureBand(r, size),
  }
}

/** The election timer is the disc's rim. */
function measureTimer(r: number): DiscMetrics['timer'] {
  const width = clamp(0.09 * r, 3, 10)
  return { radius: r - width / 2, width }
}

/** Lays out a disc whose subject is its election timer, which takes the place of its entries. */
export function measureTimerDisc({ k, minFontSize }: Pick<StageLayout, 'k' | 'minFontSize'>): DiscMetrics {
  const r = DISC_RADIUS * k
  const row = measureRowDisc(r, minFontSize)
  const timer = { radius: 0.915 * r, width: 0.17 * r }
  if (r < 3.6 * minFontSize) return { ...row, timer, band: measureBand(r, minFontSize) }
  const size = clamp(0.15 * r, minFontSize, 18)
  return {
    ...row,
    timer,
    name: { y: -0.34 * r, size: 0.32 * r },
    status: { y: -0.31 * r + 1.2 * size, size, width: 1.45 * r },
    countdown: { y: 0.28 * r, size: Math.max(minFontSize, 0.27 * r) },
    band: measureBand(r, minFontSize),
  }
}

/** Lays out a disc that lists two Raft variables below its name and role. A small one has no room for them. */
export function measureVariablesDisc({
  k,
  minFontSize,
}: Pick<StageLayout, 'k' | 'minFontSize'>): DiscMetrics {
  const r = DISC_RADIUS * k
  const row = { ...measureRowDisc(r, minFontSize), band: measureBand(r, minFontSize) }
  if (r < 3 * minFontSize) return row
  const size = clamp(0.2 * r, minFontSize, 20)
  const pitch = Math.min(1.3 * size, 0.3 * r + 1)
  return {
    ...row,
    name: { y: -1.15 * pitch, size: 1.25 * size },
    status: { y: -0.15 * pitch, size, width: 1.7 * r },
    variables: { y: 0.9 * pitch, pitch, size },
  }
}

/** Lays out a disc that lists a single key, which leaves room for larger type around its center. */
function measureOneKeyDisc(r: number, minFontSize: number, keyLength: number): DiscMetrics {
  // Short labels all get the same width, so that a write rarely resizes anything.
  const ems = MONO_CHAR_EMS * Math.max(8, keyLength) + 1.4
  const size = clamp(0.2 * r, minFontSize, 18)
  const fontSize = clamp((1.44 * r) / ems, minFontSize, 22)
  const width = Math.min(1.6 * r, ems * fontSize)
  return {
    ...measureRowDisc(r, minFontSize),
    name: { y: -1.25 * size, size: clamp(0.32 * r, minFontSize + 1.5, 32) },
    status: { y: 0, size, width: 1.72 * r },
    log: { x: -width / 2, y: 0.12 * r, width, height: 1.55 * fontSize },
    fontSize,
    slots: 1,
    band: measureTallBand(r, 0.2 * r + (keyLength === 0 ? 0 : 1.55 * fontSize), minFontSize),
  }
}

/** Lays out a disc in the Logs view or at a close-up, whose entries are beside it. */
function measureRowDisc(r: number, minFontSize: number): DiscMetrics {
  const hasStatus = r >= 2.4 * minFontSize
  const nameSize = clamp(0.48 * r, minFontSize, 24)
  const size = clamp(0.3 * r, minFontSize, 16)
  return {
    radius: r,
    timer: measureTimer(r),
    name: { y: hasStatus ? 0 : BASELINE_EMS * nameSize, size: nameSize },
    status: hasStatus ? { y: 1.25 * size, size, width: 1.5 * r } : null,
    log: { x: 0, y: 0, width: 0, height: 0 },
    fontSize: minFontSize,
    isBrief: false,
    slots: 0,
    walY: null,
    revisionY: null,
    // The next row's crown is close, so the band lies flat on the rim.
    band: { x: -r - 6, y: r + 1 - 0.73 * size, width: 2 * r + 12, height: 1.46 * size, fontSize: size },
  }
}

/** Returns a band that reaches up to `top`, into a disc whose lower part is empty. It takes no more of the seat. */
function measureTallBand(r: number, top: number, minFontSize: number): Band {
  const { y, height } = measureBand(r, minFontSize)
  const fontSize = clamp(Math.min(0.27 * r, (y + height - top) / 3.3), minFontSize, 18)
  const tall = clamp(y + height - top, height, 3.9 * fontSize)
  return { x: -1.05 * r, y: y + height - tall, width: 2.1 * r, height: tall, fontSize }
}

/** Returns the box of a zero-based row. A fractional `slot` lies between two. */
export function slotBox({ log, slots }: DiscMetrics, slot: number): Box {
  const pitch = (log.height + SLOT_GAP) / slots
  return { x: log.x, y: log.y + slot * pitch, width: log.width, height: pitch - SLOT_GAP }
}
