import { ofRelease, type ByRelease, type ReleaseName } from '../../model/releases/releases.ts'

/** Wider cells are broken at their blanks. */
const WIDTH_MOST = 30
/** What a line that is too long costs, beside its blanks. */
const TOO_LONG = 100_000

interface TableForm {
  /** Between columns, and at the ends. */
  readonly wall: string
  readonly line: string
  /** Where lines and walls meet: left, between, right; above the heads, below them, at the end. */
  readonly joints: readonly [top: string, middle: string, bottom: string]
  /** A cell of so many words that it is wider than `WIDTH_MOST` has several lines. */
  readonly wraps: boolean
  /** Without rows there is no line between heads and end. */
  readonly closes: boolean
}

const FORMS: ByRelease<TableForm> = {
  '3.4': { wall: '|', line: '-', joints: ['+++', '+++', '+++'], wraps: true, closes: false },
  '3.7': { wall: '│', line: '─', joints: ['┌┬┐', '├┼┤', '└┴┘'], wraps: false, closes: true },
}

/** A table as etcdctl's tablewriter draws it: heads centred, cells to the right. */
export function tableOf(
  heads: readonly string[],
  rows: readonly (readonly string[])[],
  release: ReleaseName,
): string {
  const form = ofRelease(FORMS, release)
  const widths = heads.map(widthOf)
  const blocks = rows.map((row) =>
    heads.map((_, column) => {
      const cell = row[column] ?? ''
      const most = form.wraps ? WIDTH_MOST : Infinity
      widths[column] = Math.max(widths[column] ?? 0, Math.min(widthOf(cell), most))
      const lines = form.wraps ? wrapped(cell, widths[column]) : [cell]
      widths[column] = Math.max(widths[column], ...lines.map(widthOf))
      return lines
    }),
  )
  const [top, middle, bottom] = form.joints.map(([left = '', between = '', right = '']) => {
    return `${left}${widths.map((width) => form.line.repeat(width + 2)).join(between)}${right}\n`
  })
  const line = (cells: readonly string[]): string =>
    `${form.wall} ${cells.join(` ${form.wall} `)} ${form.wall}\n`
  const head = line(heads.map((text, i) => centred(text, widths[i] ?? 0)))
  const body = blocks.flatMap((block) => {
    const height = Math.max(...block.map((lines) => lines.length))
    return Array.from({ length: height }, (_, i) =>
      line(block.map((lines, column) => toTheRight(lines[i] ?? '', widths[column] ?? 0))),
    )
  })
  return [top, head, ...(rows.length === 0 && form.closes ? [] : [middle]), ...body, bottom].join('')
}

function widthOf(text: string): number {
  return Array.from(text).length
}

function toTheRight(text: string, width: number): string {
  return ' '.repeat(Math.max(0, width - widthOf(text))) + text
}

function centred(text: string, width: number): string {
  const left = Math.floor((width - text.length) / 2)
  return (' '.repeat(left) + text).padEnd(width)
}

/** Lines of at most `most`, where the words allow it, with as even blanks at their ends as can be; the last one is free. */
function wrapped(text: string, most: number): readonly string[] {
  const words = text.split(' ')
  const limit = Math.max(most, ...words.map(widthOf))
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
      const cost = room * room + (best[to]?.cost ?? 0) + (room < 0 ? TOO_LONG : 0)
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
