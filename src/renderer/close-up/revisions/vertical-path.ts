import { formatCoord, type Box } from '../../graphics/geometry.ts'
import { textBox, type Mark } from '../../graphics/mark.ts'

/** The pixels that a line keeps from a text, beside it and above or below it. */
const CLEARANCE = { x: 1.5, y: 3 }

/** Returns the boxes of the texts among `marks` that can be read. */
export function listTextBoxes(marks: readonly Mark[]): readonly Box[] {
  return marks.flatMap((mark) => (mark.kind === 'text' && mark.opacity > 0.3 ? textBox(mark) : []))
}

/** Returns the path of a vertical line for a mark at `x`, with a gap wherever it would cross one of `texts`. */
export function verticalPath(x: number, top: number, bottom: number, texts: readonly Box[]): string {
  const crossed = texts
    .filter((box) => box.x - CLEARANCE.x < x && x < box.x + box.width + CLEARANCE.x)
    .toSorted((a, b) => a.y - b.y)
  const segment = (from: number, to: number): string =>
    from < to ? `M0 ${formatCoord(from)}V${formatCoord(to)}` : ''
  let [path, start] = ['', top]
  for (const { y, height } of crossed) {
    path += segment(start, Math.min(bottom, y - CLEARANCE.y))
    start = Math.max(start, y + height + CLEARANCE.y)
  }
  return path + segment(start, bottom)
}
