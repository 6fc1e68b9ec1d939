import { shapeMark, textMark, type Mark, type ShapeMark, type TextMark } from '../shared/mark.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText } from '../shared/text-width.ts'
import { WEIGHT } from '../shared/measures.ts'

export type TextStyle = Pick<TextMark, 'size' | 'weight' | 'mono' | 'fill'>

export function measureText(text: string, { size, weight, mono }: TextStyle): number {
  return estimateTextWidth(text, size, weight, mono)
}

/** Converts the room for text in a style to that for text of regular weight, which `truncateText` and `wrapText` assume. */
export function toRegularWidth(room: number, style: TextStyle): number {
  return (room * measureText('n', { ...style, weight: WEIGHT.regular })) / measureText('n', style)
}

/** Collects the marks of a figure from top to bottom. */
export class Pen {
  readonly marks: Mark[] = []
  /** The top of the next row, in px. */
  y = 0

  constructor(readonly width: number) {}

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
