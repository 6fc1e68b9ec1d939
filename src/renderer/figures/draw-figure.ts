import { max, sum } from 'd3'

import { fitNames } from '../shared/fit-names.ts'
import { boxPath, clamp } from '../graphics/geometry.ts'
import { textBox, type Mark, shapeMark, textMark, type ShapeMark, type TextMark } from '../graphics/mark.ts'
import { wrapText, BASELINE_EMS, estimateTextWidth, truncateText } from '../graphics/text-width.ts'
import type {
  Figure,
  FigureBar,
  FigureBlock,
  FigureCard,
  FigureCards,
  FigureRequest,
  FigureTable,
} from './figure.ts'
import { DASH, FONT_SIZE, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'

type TextStyle = Pick<TextMark, 'size' | 'weight' | 'mono' | 'fill'>

function measureText(text: string, { size, weight, mono }: TextStyle): number {
  return estimateTextWidth(text, size, weight, mono)
}

/** Converts the room for text in a style to that for text of regular weight, which `truncateText` and `wrapText` assume. */
function toRegularWidth(room: number, style: TextStyle): number {
  return (room * measureText('n', { ...style, weight: WEIGHT.regular })) / measureText('n', style)
}

/** Collects the marks of a figure from top to bottom. */
class Pen {
  readonly width: number
  readonly marks: Mark[] = []
  /** The top of the next row, in px. */
  y = 0

  constructor(width: number) {
    this.width = width
  }

  /** Writes text that is centered on `dy` below the row's top, and shortened to `room` px. */
  write(
    text: string,
    style: TextStyle,
    {
      x,
      dy,
      room = Infinity,
      anchor = 'start',
    }: { x: number; dy: number; room?: number; anchor?: TextMark['anchor'] },
  ): void {
    if (text === '') return
    const shown = truncateText(text, toRegularWidth(room, style) + 1, style.size, style.mono)
    const y = Math.round(this.y + dy + BASELINE_EMS * style.size)
    // SVG collapses runs of ordinary spaces, which align a terminal's columns.
    const spaced = shown.replaceAll(/^ +| {2,}/g, (run) => '\u00a0'.repeat(run.length))
    this.marks.push(
      textMark(`figure:${this.marks.length}`, spaced, { ...style, x: Math.round(x), y, anchor }),
    )
  }

  /** Draws a path whose origin is the left end of the row's top. */
  draw(path: string, paint: Partial<Pick<ShapeMark, 'fill' | 'stroke' | 'width' | 'dash'>>): void {
    this.marks.push(shapeMark(`figure:${this.marks.length}`, path, { ...paint, y: this.y }))
  }
}

/** Marks that extend from the origin to the right and down, with their size in px. */
export interface FigureDrawing {
  readonly marks: readonly Mark[]
  readonly width: number
  readonly height: number
}

/** No text is under 14 px, which presentation mode zooms to 26 px. */
const TEXT = {
  title: { size: 17, weight: WEIGHT.bold, mono: false, fill: 'i1' },
  name: { size: 16, weight: WEIGHT.bold, mono: false, fill: 'i1' },
  label: { size: FONT_SIZE.label, weight: WEIGHT.regular, mono: false, fill: 'i1' },
  note: { size: FONT_SIZE.body, weight: WEIGHT.regular, mono: false, fill: 'i2' },
  command: { size: FONT_SIZE.body, weight: WEIGHT.regular, mono: true, fill: 'i2' },
  output: { size: FONT_SIZE.body, weight: WEIGHT.bold, mono: true, fill: 'i1' },
} as const satisfies Record<string, TextStyle>

/** Sizes in px. */
const [LINE_HEIGHT, ROW_HEIGHT, BAR_HEIGHT, BLOCK_GAP, GAP] = [20, 36, 42, 12, 6]
const [CARD_WIDTH, MAX_NAME_WIDTH, MAX_CELL_FONT_SIZE] = [72, 96, 16]
const MAX_WRAPPED_LINES = 6

/** Draws a figure `width` px wide. The drawing is wider only if it has a table that a command printed. */
export function drawFigure({ title, aside = '', blocks }: Figure, width: number): FigureDrawing {
  const pen = new Pen(width)
  drawTitle(pen, title, aside)
  for (const block of blocks) {
    if (pen.y > 0) pen.y += BLOCK_GAP
    drawBlock(pen, block)
  }
  const ends = pen.marks.flatMap((mark) => (mark.kind === 'text' ? textBox(mark) : []))
  const right = max(ends, (box) => box.x + box.width) ?? 0
  return { marks: pen.marks, width: right > width + GAP ? Math.ceil(right) : width, height: pen.y + 2 }
}

function drawBlock(pen: Pen, block: FigureBlock): void {
  switch (block.kind) {
    case 'note':
      return void writeLines(pen, block.text, TEXT.note)
    case 'table':
      return drawTable(pen, block)
    case 'bars':
      return drawBars(pen, block.rows)
    case 'cards':
      return drawCards(pen, block)
    case 'requests':
      return drawRequests(pen, block.rows)
  }
}

function drawTitle(pen: Pen, title: string, aside: string): void {
  if (title === '') return
  const end = writeLines(pen, title, TEXT.title)
  if (end + GAP + measureText(aside, TEXT.note) > pen.width) writeLines(pen, aside, TEXT.note)
  else pen.write(aside, TEXT.note, { x: pen.width, dy: 1 - LINE_HEIGHT / 2, anchor: 'end' })
}

/** Wraps text between `x` and the right edge, and moves below it. Returns the x at which the last line ends. */
function writeLines(pen: Pen, text: string, style: TextStyle, x = 0): number {
  const room = toRegularWidth(pen.width - x, style)
  const lines = text === '' ? [] : wrapText(text, room, style.size, MAX_WRAPPED_LINES, style.mono)
  for (const line of lines) {
    pen.write(line, style, { x, dy: LINE_HEIGHT / 2 })
    pen.y += LINE_HEIGHT
  }
  return x + measureText(lines.at(-1) ?? '', style)
}

/** A table of up to this many members stays in one part, and shortens their names instead. */
const MIN_TABLE_COLUMNS = 5

/** Draws a table, in several parts below each other if its columns are too narrow for the members' names. */
function drawTable(pen: Pen, table: FigureTable): void {
  const { columns, rows, footer } = table
  const pitch = GAP + (max(columns, (name) => measureText(name, { ...TEXT.note, weight: WEIGHT.bold })) ?? 0)
  const fitting = Math.max(MIN_TABLE_COLUMNS, Math.floor((pen.width - GAP) / pitch) - 1)
  if (columns.length <= fitting) return drawTablePart(pen, table)
  const count = Math.ceil(columns.length / Math.ceil(columns.length / fitting))
  for (let from = 0; from < columns.length; from += count) {
    const slice = ([head = '', ...cells]: readonly string[]) => [head, ...cells.slice(from, from + count)]
    drawTablePart(pen, {
      ...table,
      columns: columns.slice(from, from + count),
      rows: rows.map(slice),
      footer: slice(footer),
    })
  }
}

function drawTablePart(pen: Pen, { columns, rows, footer }: FigureTable): void {
  const layOut = (size: number) => [
    { cells: ['', ...columns], first: TEXT.note, rest: { ...TEXT.note, weight: WEIGHT.bold } },
    ...rows.map((cells) => ({
      cells,
      first: { ...TEXT.output, size },
      rest: { ...TEXT.output, size, weight: WEIGHT.regular },
    })),
    { cells: footer, first: TEXT.note, rest: TEXT.note },
  ]
  const measure = (size: number): readonly number[] =>
    footer.map(
      (_, i) =>
        GAP +
        (max(layOut(size), (row) => measureText(row.cells[i] ?? '', i === 0 ? row.first : row.rest)) ?? 0),
    )
  const room = pen.width - GAP
  const size = sum(measure(MAX_CELL_FONT_SIZE)) <= room ? MAX_CELL_FONT_SIZE : TEXT.output.size
  const widths = shareWidth(measure(size), room)
  const labelOf = fitNames(columns, Math.max(...widths.slice(1)) - GAP + 0.01, TEXT.note.size)
  for (const [r, { cells, first, rest }] of layOut(size).entries()) {
    const isBody = r > 0 && r <= rows.length
    const height = isBody ? ROW_HEIGHT : LINE_HEIGHT + GAP
    if (isBody) {
      pen.draw(boxPath({ x: 0, y: 0, width: pen.width, height }), { fill: 'bg2' })
      pen.draw(`M0 .5H${pen.width}M0 ${height + 0.5}H${pen.width}`, { stroke: 'l2' })
    }
    for (const [i, cell] of cells.entries()) {
      const place = { x: GAP + sum(widths.slice(0, i)), dy: height / 2, room: (widths[i] ?? 0) - GAP }
      pen.write(r === 0 ? labelOf(cell) : cell, i === 0 ? first : rest, place)
    }
    pen.y += height
  }
}

/** Divides `room` among columns. Spare room is shared equally. If there is too little, the widest columns shrink. */
function shareWidth(needs: readonly number[], room: number): readonly number[] {
  const spare = room - sum(needs)
  if (spare >= 0) return needs.map((need) => need + spare / needs.length)
  const sorted = needs.toSorted((a, b) => a - b)
  const cap = max(sorted, (_, i) => (room - sum(sorted.slice(0, i))) / (sorted.length - i)) ?? 0
  return needs.map((need) => Math.min(need, cap))
}

function drawBars(pen: Pen, rows: readonly FigureBar[]): void {
  const x =
    Math.round(Math.min(MAX_NAME_WIDTH, max(rows, ({ name }) => measureText(name, TEXT.name)) ?? 0)) + 2 * GAP
  const box = { x: x + 0.5, y: 0.5, width: pen.width - x - 1, height: BAR_HEIGHT }
  const [dy, left, right] = [BAR_HEIGHT / 2 - 1, x + GAP + 2, pen.width - GAP - 2]
  for (const [i, { name, label, value, share }] of rows.entries()) {
    if (i > 0) pen.y += GAP
    if (name !== rows[i - 1]?.name) pen.write(name, TEXT.name, { x: 0, dy, room: MAX_NAME_WIDTH })
    pen.draw(
      boxPath(box, RADIUS.medium),
      label === '' ? { stroke: 'l3', dash: DASH.short } : { fill: 'bg2', stroke: 'l3' },
    )
    const valueStyle = share === null ? TEXT.note : TEXT.name
    const room = right - left - measureText(value, valueStyle) - GAP
    pen.write(
      label,
      measureText(label, TEXT.label) <= room ? TEXT.label : { ...TEXT.label, size: TEXT.note.size },
      { x: left, dy, room },
    )
    pen.write(value, valueStyle, label === '' ? { x: left, dy } : { x: right, dy, anchor: 'end' })
    if (share !== null && share > 0)
      pen.draw(boxPath({ x, y: BAR_HEIGHT - GAP, width: share * (pen.width - x), height: GAP + 1 }, 2), {
        fill: 'i1',
      })
    pen.y += BAR_HEIGHT
  }
}

function drawCards(pen: Pen, { heading, cards, bracket }: FigureCards): void {
  if (heading !== undefined) {
    writeLines(pen, heading, TEXT.title)
    pen.y += GAP
  }
  const needs = cards.map(
    ({ name, notes }) =>
      2 * GAP + Math.max(measureText(name, TEXT.name), ...notes.map((note) => measureText(note, TEXT.note))),
  )
  // Cards are at least `CARD_WIDTH` wide, unless that would keep them from sharing a row.
  const cardWidths = (least: number) => needs.map((need) => Math.floor(clamp(need, least, pen.width)))
  const fits = (widths: readonly number[]) => sum(widths) + GAP * (widths.length - 1) <= pen.width
  const evenWidth = Math.min(CARD_WIDTH, (pen.width + GAP) / cards.length - GAP)
  const widths = fits(cardWidths(evenWidth)) ? cardWidths(evenWidth) : cardWidths(0)
  const height = 2 * GAP + LINE_HEIGHT * (1 + (max(cards, ({ notes }) => notes.length) ?? 0))
  let [x, right] = [0, 0]
  for (const [i, card] of cards.entries()) {
    const width = widths[i] ?? 0
    if (x + width > pen.width) [x, pen.y] = [0, pen.y + height + GAP]
    drawCard(pen, card, x, width, height)
    right = Math.max(right, x + width)
    x += width + GAP
  }
  pen.y += height
  if (bracket === undefined) return
  pen.draw(`M1 3V${GAP + 2}H${right - 1}V3`, { stroke: 'i1', width: STROKE.strong })
  const center = Math.max(right, measureText(bracket, TEXT.name)) / 2
  pen.write(bracket, TEXT.name, { x: center, dy: 2 * GAP + LINE_HEIGHT / 2, anchor: 'middle' })
  pen.y += 2 * GAP + LINE_HEIGHT
}

function drawCard(
  pen: Pen,
  { name, notes, isAbsent }: FigureCard,
  x: number,
  width: number,
  height: number,
): void {
  const outline = boxPath({ x: x + 1, y: 1, width: width - 2, height: height - 2 }, RADIUS.card)
  pen.draw(
    outline,
    isAbsent
      ? { stroke: 'l3', width: STROKE.regular, dash: DASH.short }
      : { fill: 'bg2', stroke: 'i1', width: STROKE.regular },
  )
  for (const [i, text] of [name, ...notes].entries()) {
    const style = { ...(i === 0 ? TEXT.name : TEXT.note), fill: isAbsent ? 'i3' : 'i1' } as const
    pen.write(text, style, {
      x: x + width / 2,
      dy: GAP + (i + 0.5) * LINE_HEIGHT,
      room: width - GAP,
      anchor: 'middle',
    })
  }
}

function drawRequests(pen: Pen, rows: readonly FigureRequest[]): void {
  const senderStyle = { ...TEXT.note, weight: WEIGHT.bold }
  const indent =
    GAP + Math.min(MAX_NAME_WIDTH, max(rows, ({ sender }) => measureText(sender, senderStyle)) ?? 0)
  for (const [i, { sender, command, output, status }] of rows.entries()) {
    if (i > 0) pen.y += GAP
    pen.write(sender, senderStyle, { x: 0, dy: LINE_HEIGHT / 2, room: MAX_NAME_WIDTH })
    const end = writeLines(pen, command, TEXT.command, indent)
    if (output.endsWith('\n')) writeTerminalOutput(pen, output)
    else append(pen, status, TEXT.note, append(pen, output, TEXT.output, end, indent), indent)
  }
}

/** Writes text after `end` on the last line if it fits there, or else below from `indent`. Returns the x at which it ends. */
function append(pen: Pen, text: string, style: TextStyle, end: number, indent: number): number {
  if (text === '') return end
  const x = end + 2 * GAP
  // Widths are estimates, and an ellipsis is wider than its estimate, so leave some slack.
  if (x + measureText(text, style) + 2 * GAP > pen.width) return writeLines(pen, text, style, indent)
  pen.y -= LINE_HEIGHT
  return writeLines(pen, text, style, x)
}

/** Wraps each line of a command's output, except for the rows of an ASCII table. */
function writeTerminalOutput(pen: Pen, output: string): void {
  for (const line of output.split('\n')) {
    if (/^[+|│┌├└]/.test(line)) {
      pen.write(line, TEXT.output, { x: 0, dy: LINE_HEIGHT / 2 })
      pen.y += LINE_HEIGHT
    } else writeLines(pen, line, TEXT.output)
  }
}
