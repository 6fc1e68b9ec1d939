/** The size of the panel below the lanes, and the lines of a recorded command in it. */
import { max } from 'd3'

import type { RecordedCommand } from '../../../story/recorded-session.ts'
import type { DrawContext } from '../../../renderer/shared/draw-context.ts'
import { truncateText, wrapText } from '../../../renderer/graphics/text-width.ts'
import type { CloseUpSpace } from '../../../renderer/layout/close-up-layout.ts'

export const PADDING = { x: 12, y: 7 }
const MAX_COMMAND_LINES = 2
const MAX_OUTPUT_LINES = 6
/** The shares of the stage that a WAL excerpt takes, and that the terminal may take. */
const [EXCERPT_SHARE, MAX_TERMINAL_SHARE] = [0.42, 0.36]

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

/**
 * Returns the heights in pixels that the panel needs now, and that it would like. The latter fits the longest command, so
 * that the lanes stay in place.
 */
export function measurePanelHeight(
  { area, font: { small: minFontSize } }: CloseUpSpace,
  context: DrawContext,
): { readonly least: number; readonly most: number } {
  const { excerpt, commands = [] } = context.inside ?? {}
  if (excerpt !== undefined) return { least: EXCERPT_SHARE * area.height, most: EXCERPT_SHARE * area.height }
  const metrics = measureMetrics(area.width, minFontSize)
  const heightOf = (some: readonly RecordedCommand[]): number => {
    const lines = max(some, (command) => layOutCommand(command, true, metrics).length) ?? 0
    return Math.min(Math.max(2, lines) * metrics.leading + 2 * PADDING.y, MAX_TERMINAL_SHARE * area.height)
  }
  const current = findCommand(context)
  return { least: heightOf(current === null ? [] : [current]), most: heightOf(commands) }
}

/** Returns the recorded command that was started last, or null. */
export function findCommand({ inside, at }: DrawContext): RecordedCommand | null {
  return inside?.commands?.findLast(({ from }) => from <= at) ?? null
}

export function isApiServerRestart({ text }: RecordedCommand): boolean {
  return text.startsWith('restart kube-apiserver')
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
