import { valueForRelease, type ByRelease, type ReleaseName } from '../../model/releases/releases.ts'

/** Maximum cell width in characters. Wider cells wrap at spaces. */
const MAX_CELL_WIDTH = 30
/** The extra wrapping cost of a line that exceeds the width limit. */
const OVERFLOW_PENALTY = 100_000

interface TableStyle {
  /** The vertical border character, between columns and at both edges. */
  readonly vertical: string
  readonly horizontal: string
  /** Junction characters (left, inner, right) for the top border, the header separator and the bottom border. */
  readonly junctions: readonly [top: string, middle: string, bottom: string]
  /** True if cells wider than `MAX_CELL_WIDTH` wrap onto several lines. */
  readonly wraps: boolean
  /** True if a table without rows omits the header separator. */
  readonly omitsEmptySeparator: boolean
}

const TABLE_STYLES: ByRelease<TableStyle> = {
  '3.4': {
    vertical: '|',
    horizontal: '-',
    junctions: ['+++', '+++', '+++'],
    wraps: true,
    omitsEmptySeparator: false,
  },
  '3.7': {
    vertical: '│',
    horizontal: '─',
    junctions: ['┌┬┐', '├┼┤', '└┴┘'],
    wraps: false,
    omitsEmptySeparator: true,
  },
}

/** Renders a table like etcdctl's tablewriter, with centered headers and right-aligned cells. */
export function formatAsciiTable(
  headers: readonly string[],
  rows: readonly (readonly string[])[],
  release: ReleaseName,
): string {
  const style = valueForRelease(TABLE_STYLES, release)
  const widths = headers.map(widthOf)
  const blocks = rows.map((row) =>
    headers.map((_, column) => {
      const cell = row[column] ?? ''
      const maxWidth = style.wraps ? MAX_CELL_WIDTH : Infinity
      widths[column] = Math.max(widths[column] ?? 0, Math.min(widthOf(cell), maxWidth))
      const lines = style.wraps ? wrapText(cell, widths[column]) : [cell]
      widths[column] = Math.max(widths[column], ...lines.map(widthOf))
      return lines
    }),
  )
  const [top, middle, bottom] = style.junctions.map(([left = '', between = '', right = '']) => {
    return `${left}${widths.map((width) => style.horizontal.repeat(width + 2)).join(between)}${right}\n`
  })
  const line = (cells: readonly string[]): string =>
    `${style.vertical} ${cells.join(` ${style.vertical} `)} ${style.vertical}\n`
  const head = line(headers.map((text, i) => alignCenter(text, widths[i] ?? 0)))
  const body = blocks.flatMap((block) => {
    const height = Math.max(...block.map((lines) => lines.length))
    return Array.from({ length: height }, (_, i) =>
      line(block.map((lines, column) => alignRight(lines[i] ?? '', widths[column] ?? 0))),
    )
  })
  return [
    top,
    head,
    ...(rows.length === 0 && style.omitsEmptySeparator ? [] : [middle]),
    ...body,
    bottom,
  ].join('')
}

function widthOf(text: string): number {
  return Array.from(text).length
}

function alignRight(text: string, width: number): string {
  return ' '.repeat(Math.max(0, width - widthOf(text))) + text
}

function alignCenter(text: string, width: number): string {
  const left = Math.floor((width - text.length) / 2)
  return (' '.repeat(left) + text).padEnd(width)
}

/** Wraps text to `maxWidth` where the words allow, minimizing raggedness. The last line has no cost. */
function wrapText(text: string, maxWidth: number): readonly string[] {
  const words = text.split(' ')
  const limit = Math.max(maxWidth, ...words.map(widthOf))
  const line = (from: number, to: number): string => words.slice(from, to).join(' ')
  const best: { cost: number; end: number }[] = []
  for (let from = words.length - 1; from >= 0; from--) {
    best[from] = { cost: Infinity, end: words.length }
    if (widthOf(line(from, words.length)) <= limit) {
      best[from] = { cost: 0, end: words.length }
      continue
    }
    for (let to = from + 1; to < words.length; to++) {
      const room = limit - widthOf(line(from, to))
      const cost = room * room + (best[to]?.cost ?? 0) + (room < 0 ? OVERFLOW_PENALTY : 0)
      if (cost < (best[from]?.cost ?? Infinity)) best[from] = { cost, end: to }
    }
  }
  const lines: string[] = []
  for (let from = 0; from < words.length;) {
    const end = best[from]?.end ?? words.length
    lines.push(line(from, end))
    from = end
  }
  return lines
}
