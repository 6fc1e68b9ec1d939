import type { WalStripItem, WalStripView } from '../../../model/protocol/view/bytes.ts'

/** Vertical layout of a WAL record strip, in CSS pixels. */
export const WAL_STRIP_LAYOUT = { top: 14, height: 30, chain: 54, bottom: 62 } as const

/** Extra width after the last record of a strip, in pixels, to fit the label there. */
export const WAL_STRIP_END_PADDING = 132

/** Maximum strip width in pixels. Browsers do not scroll wider elements reliably. */
const MAX_STRIP_WIDTH = 8_000_000

export const WAL_STRIP_ZOOM_LEVELS = [
  0.005, 0.01, 0.02, 0.04, 0.08, 0.16, 0.24, 0.34, 0.5, 0.8, 1.2, 2, 4,
] as const

/**
 * Returns the scale (pixels per byte) at which the longest strip fits `width`, clamped so that records stay readable.
 */
export function walStripScaleToFit(longest: number, width: number): number {
  const wanted = Math.max(0, width - WAL_STRIP_END_PADDING) / Math.max(1, longest)
  return Math.min(0.8, Math.max(0.42, wanted))
}

/** Caps a scale (pixels per byte) so that the longest strip does not exceed the maximum width. */
export function clampWalStripScale(scale: number, longest: number): number {
  return Math.min(scale, MAX_STRIP_WIDTH / Math.max(1, longest))
}

/** Returns the next larger or smaller zoom level in `WAL_STRIP_ZOOM_LEVELS`, or the same scale if there is none. */
export function nextZoomLevel(scale: number, direction: 1 | -1): number {
  const near = 1.0001
  const next =
    direction > 0
      ? WAL_STRIP_ZOOM_LEVELS.find((one) => one > scale * near)
      : WAL_STRIP_ZOOM_LEVELS.findLast((one) => one < scale / near)
  return next ?? scale
}

/** Returns the total width of a strip in pixels, including the padding after the last record. */
export function walStripWidth({ bytes }: WalStripView, scale: number): number {
  return Math.ceil(bytes * scale) + WAL_STRIP_END_PADDING
}

/** Returns the strip item at a byte offset, or else the nearest one. */
export function findNearestWalStripItem(items: readonly WalStripItem[], byte: number): WalStripItem | null {
  let nearest: WalStripItem | null = null
  let minDistance = Infinity
  for (const item of items) {
    const distance = Math.max(0, item.offset - byte, byte - item.offset - item.bytes)
    if (distance >= minDistance) continue
    minDistance = distance
    nearest = item
  }
  return nearest
}

/**
 * Truncates `text` with an ellipsis to fit `width` pixels in 11.5 px monospace. Returns '' if fewer than two characters
 * fit.
 */
export function truncateWalStripLabel(text: string, width: number): string {
  let used = 0
  let out = ''
  const characters = Array.from(text)
  for (const [i, character] of characters.entries()) {
    used += /[\u2e80-\uffff]/.test(character) ? 11.5 : 6.95
    const rest = i === characters.length - 1 ? 0 : 6.95
    if (used + rest > width) return out.length < 2 ? '' : `${out}…`
    out += character
  }
  return out
}
