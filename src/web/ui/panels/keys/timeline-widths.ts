/** Widths in pixels of the key timeline's three columns: key name, history and value. */
export interface KeyTimelineWidths {
  readonly key: number
  readonly lanes: number
  readonly read: number
}

const SCROLLBAR = 12
const CHAR_WIDTH = 8.5

/**
 * Divides the available width among the key timeline's columns. `keyColumns` is the length of the longest visible key,
 * in characters.
 */
export function computeKeyTimelineWidths(width: number, keyColumns: number): KeyTimelineWidths {
  const read = width >= 720 ? 270 : width >= 480 ? 140 : 96
  const maxKeyWidth = Math.max(64, Math.min(200, width * 0.2))
  const key = Math.round(Math.min(maxKeyWidth, Math.max(44, keyColumns * CHAR_WIDTH + 18)))
  return { key, read, lanes: Math.max(60, Math.floor(width - key - read - SCROLLBAR)) }
}
