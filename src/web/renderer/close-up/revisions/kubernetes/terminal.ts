/** The size of the panel below the lanes, and the lines of a recorded command in it. */
import { max } from 'd3'

import type { RecordedCommand } from '../../../../../model/story/recorded-session.ts'
import type { InsideOptions } from '../../../input.ts'
import { truncateText, wrapText } from '../../../text-width.ts'
import type { CloseUpSpace } from '../../layout.ts'

export const PADDING = { x: 12, y: 7 }
const MAX_COMMAND_LINES = 2
/** The most lines of a command's output, and the share of the stage that a WAL excerpt takes. */
const MAX_OUTPUT_LINES = 6
const EXCERPT_SHARE = 0.42

export interface PanelMetrics {
  readonly size: number
  readonly leading: number
  /** The width of a line in pixels. */
  readonly width: number
}

export interface PanelLine {
  readonly text: string
  readonly isStrong: boolean
}

export function measureMetrics(width: number, smallFont: number): PanelMetrics {
  const size = smallFont + (width >= 860 ? 3 : width >= 700 ? 1 : 0)
  return { size, leading: Math.round(1.28 * size), width: width - 2 * PADDING.x }
}

/** Returns the height in pixels to keep free for the panel. It fits the longest command, so that the lanes stay in place. */
export function measurePanelHeight(
  { area, minFontSize }: CloseUpSpace,
  inside: InsideOptions | undefined,
): number {
  if (inside?.excerpt !== undefined) return EXCERPT_SHARE * area.height
  const metrics = measureMetrics(area.width, minFontSize)
  const lines = max(inside?.commands ?? [], (command) => layOutCommand(command, true, metrics).length) ?? 0
  return Math.min(Math.max(2, lines) * metrics.leading + 2 * PADDING.y, 0.3 * area.height)
}

export function layOutCommand(
  { text, output }: RecordedCommand,
  hasEnded: boolean,
  metrics: PanelMetrics,
): readonly PanelLine[] {
  const wrap = (line: string, most: number): readonly string[] =>
    // The rows of a table are cut instead.
    line.includes('  ')
      ? [truncateText(line, metrics.width, metrics.size, true)]
      : wrapText(line, metrics.width, metrics.size, most, true)
  const printed = hasEnded && output.trim() !== '' ? output.trim().split('\n') : []
  return [
    ...wrap(`$ ${text}`, MAX_COMMAND_LINES).map((line) => ({ text: line, isStrong: false })),
    ...printed
      .flatMap((line) => wrap(line, MAX_OUTPUT_LINES))
      .map((line) => ({ text: line, isStrong: true })),
  ].slice(0, MAX_COMMAND_LINES + MAX_OUTPUT_LINES)
}
