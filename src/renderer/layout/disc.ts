import type { Interval } from '../graphics/animation.ts'
import { BASELINE_EMS, MONO_CHAR_EMS } from '../graphics/text-width.ts'
import type { StageLayer } from '../../model/frames/layers.ts'
import { clamp, type Box } from '../graphics/geometry.ts'
import { DISC_RADIUS } from './layout-constraints.ts'
import type { StageLayout } from './layout.ts'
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
  /** Whether entries are index tiles side by side, because the disc is too small for rows. */
  readonly hasTiles: boolean
  /** The maximum number of rows or tiles. */
  readonly slots: number
  /** The middle of the WAL's files, and the baseline of the revision. Null if there is no room. */
  readonly walY: number | null
  readonly revisionY: number | null
  /** The baseline and font size of the seconds left on the election timer, if they are shown. */
  readonly countdown?: { readonly y: number; readonly size: number }
  /** The first baseline, line height and font size of the Raft variables, if they are shown. */
  readonly variables?: { readonly y: number; readonly pitch: number; readonly size: number }
}

/** Pixels between two rows or tiles. */
const SLOT_GAP = 2

/** The part of the change to the Logs view in which a disc's own entries fade out. */
export const TAIL_FADE_OUT: Interval = { from: 0, to: 0.35 }

/**
 * Lays out the inside of a disc.
 *
 * @param digits The length of the highest log index, which sets the width of a tile.
 * @param keyLength If no member lists more than one key, the characters in the longest `key=value`.
 */
export function measureDisc(
  { k, minFontSize, closeUps, logs }: Pick<StageLayout, 'k' | 'minFontSize' | 'closeUps' | 'logs'>,
  has: (layer: StageLayer) => boolean,
  digits: number,
  keyLength?: number,
): DiscMetrics {
  const r = DISC_RADIUS * k
  if ((logs?.openness ?? 0) + measureCloseUpPresence(closeUps) >= TAIL_FADE_OUT.to)
    return measureRowDisc(r, minFontSize, logs?.isWritesOnly !== true || has('role') || has('term'))
  if (keyLength !== undefined && has('name') && has('list') && !has('log') && r >= 3.2 * minFontSize)
    return measureOneKeyDisc(r, minFontSize, keyLength)
  const isSmall = r < 5.2 * minFontSize
  const hasTiles = isSmall && has('index')
  const hasStatus = r >= 3.2 * minFontSize
  const hasRows = has('list') || has('log')
  const fontSize = clamp(r * (has('index') ? 0.133 : 0.16), minFontSize, 21)
  const statusSize = clamp(r * 0.125, minFontSize, 17)
  const nameSize = clamp(r * (hasRows ? 0.21 : 0.32), minFontSize + 1.5, 36)
  const hasGauge = has('wal') && !isSmall
  const named = !has('name')
    ? -0.42
    : !isSmall
      ? hasGauge
        ? -0.29
        : -0.26
      : hasStatus
        ? hasTiles
          ? 0.1
          : 0.02
        : 0.04
  const [top, bottom] = [named * r, hasTiles ? named * r + 1.45 * fontSize : (hasGauge ? 0.41 : 0.54) * r]
  const width = (hasGauge ? 1.44 : isSmall ? 1.44 : 1.36) * r
  const statusY = hasRows ? top - clamp(0.095 * r, 4, 12) : 0.1 * r + 1.1 * statusSize
  const nameY = hasStatus ? statusY - 1.3 * statusSize : hasRows ? top - 3 : BASELINE_EMS * nameSize
  const slots = hasTiles
    ? (width + SLOT_GAP) / (MONO_CHAR_EMS * fontSize * digits + 5)
    : (bottom - top + SLOT_GAP) / (1.25 * fontSize)
  return {
    radius: r,
    timer: measureTimer(r),
    name: { y: nameY, size: nameSize },
    status: hasStatus ? { y: statusY, size: statusSize, width: (isSmall ? 1.6 : 1.38) * r } : null,
    log: { x: -width / 2, y: top, width, height: bottom - top },
    fontSize,
    hasTiles,
    slots: clamp(Math.floor(slots), 1, has('name') ? 3 : 4),
    walY: hasGauge ? 0.53 * r : has('wal') && hasTiles && bottom < 0.5 * r ? 0.65 * r : null,
    revisionY: hasGauge ? 0.79 * r : null,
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
  if (r < 3.6 * minFontSize) return { ...row, timer }
  const size = clamp(0.15 * r, minFontSize, 18)
  return {
    ...row,
    timer,
    name: { y: -0.2 * r, size: 0.32 * r },
    status: { y: -0.17 * r + 1.2 * size, size, width: 1.45 * r },
    countdown: { y: 0.5 * r, size: Math.max(minFontSize, 0.25 * r) },
  }
}

/** Lays out a disc that lists two Raft variables below its name and role. A small one has no room for them. */
export function measureVariablesDisc({
  k,
  minFontSize,
}: Pick<StageLayout, 'k' | 'minFontSize'>): DiscMetrics {
  const r = DISC_RADIUS * k
  const row = measureRowDisc(r, minFontSize)
  if (r < 3.2 * minFontSize) return row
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
  }
}

/** Lays out a disc in the Logs view or at a close-up, whose entries are beside it. */
function measureRowDisc(r: number, minFontSize: number, wantsStatus = true): DiscMetrics {
  const hasStatus = wantsStatus && r >= 2.4 * minFontSize
  const nameSize = clamp((wantsStatus ? 0.48 : 0.6) * r, minFontSize, 24)
  const size = clamp(0.3 * r, minFontSize, 16)
  return {
    radius: r,
    timer: measureTimer(r),
    name: { y: hasStatus ? 0 : BASELINE_EMS * nameSize, size: nameSize },
    status: hasStatus ? { y: 1.25 * size, size, width: 1.5 * r } : null,
    log: { x: 0, y: 0, width: 0, height: 0 },
    fontSize: minFontSize,
    hasTiles: false,
    slots: 0,
    walY: null,
    revisionY: null,
  }
}

/** Returns the box of a zero-based row or tile. A fractional `slot` lies between two. */
export function slotBox({ log, slots, hasTiles }: DiscMetrics, slot: number): Box {
  const pitch = ((hasTiles ? log.width : log.height) + SLOT_GAP) / slots
  return hasTiles
    ? { x: log.x + slot * pitch, y: log.y, width: pitch - SLOT_GAP, height: log.height }
    : { x: log.x, y: log.y + slot * pitch, width: log.width, height: pitch - SLOT_GAP }
}

/** Returns the box of a leader's crown, relative to the center of its disc. */
export function crownBox(radius: number): Box {
  const width = Math.max(16, 0.31 * radius)
  return { x: -width / 2, y: -radius - 2 - 0.66 * width, width, height: 0.66 * width }
}
