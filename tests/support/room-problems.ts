/** Checks a close-up's panel against the rules on room: `docs/decisions/renderer.md`, "Text has room". */
import { pairs } from 'd3'
import { pointsOnPath } from 'points-on-path'

import { boxCenter, overlaps, type Box, type Point } from '../../src/renderer/graphics/geometry.ts'
import { textBox, type Mark, type ShapeMark, type TextMark } from '../../src/renderer/graphics/mark.ts'

/** The pixels between a text and the sides of its box. Widths are estimates, so half a pixel less passes. */
const MARGIN = 5.5
const MAX_SIZES = 3
/** Hatching is a texture, and a strike is meant to cross its text. */
const CROSSES_TEXT = /:(hatch|strike)$/

interface Outline {
  readonly mark: ShapeMark
  /** The path as polylines, in stage pixels. */
  readonly lines: readonly (readonly Point[])[]
  readonly box: Box
}

/**
 * Lists the visible texts in a resting close-up's panel that are too near the sides of their box, or touch other text or a
 * line, and the sizes of text if there are too many.
 */
export function findRoomProblems(marks: readonly Mark[]): readonly string[] {
  const visible = marks.slice(marks.findIndex(({ id }) => id === 'panel')).filter((one) => one.opacity > 0.3)
  const outlines = new Map(
    visible.flatMap((mark) => (isPainted(mark) ? [[mark as Mark, traceOutline(mark)] as const] : [])),
  )
  const panel = outlines.get(visible[0]!)!.box
  const texts = visible.filter(
    (mark): mark is TextMark =>
      mark.kind === 'text' &&
      mark.text.trim() !== '' &&
      !mark.roles.includes('message') &&
      contains(panel, boxCenter(textBox(mark))),
  )
  const sizes = [...new Set(texts.map(({ size, scale }) => size * scale))].sort((a, b) => a - b)
  return [
    ...(sizes.length > MAX_SIZES ? [`there are ${sizes.length} sizes of text: ${sizes.join(', ')}`] : []),
    ...texts.flatMap((text, i) => {
      const box = textBox(text)
      const below = visible.slice(0, visible.indexOf(text)).flatMap((mark) => outlines.get(mark) ?? [])
      const home = below.findLast((outline) => outline.mark.fill !== null && encloses(outline, box))
      // The text's opaque box hides the shapes below it.
      const shapes = [...outlines.values()].slice(home === undefined ? 0 : below.indexOf(home))
      return [
        ...texts
          .slice(0, i)
          .filter((other) => !continues(other, text) && overlaps(pad(box, 1, 1), textBox(other)))
          .map((other) => `${nameOf(text)} touches ${nameOf(other)}`),
        ...shapes.flatMap((outline) => {
          if (crosses(outline, pad(box, 0, 0.5))) return `${nameOf(text)} touches ${nameOf(outline.mark)}`
          const room = Math.min(box.x - outline.box.x, outline.box.x + outline.box.width - box.x - box.width)
          return encloses(outline, box) && !isDisc(outline) && room < MARGIN
            ? `${nameOf(text)} is too near the side of ${nameOf(outline.mark)}`
            : []
        }),
      ]
    }),
  ]
}

function isPainted(mark: Mark): mark is ShapeMark {
  if (mark.kind === 'text' || mark.d === '' || mark.roles.includes('message')) return false
  return (mark.fill !== null || mark.stroke !== null) && !CROSSES_TEXT.test(mark.id)
}

const polylines = new Map<string, ReturnType<typeof pointsOnPath>>()

function traceOutline(mark: ShapeMark): Outline {
  const { d, scale, rotate } = mark
  if (!polylines.has(d)) polylines.set(d, pointsOnPath(d))
  const [cos, sin] = [Math.cos((rotate * Math.PI) / 180), Math.sin((rotate * Math.PI) / 180)]
  const lines = polylines.get(d)!.map((line) =>
    line.map(([x, y]) => ({
      x: mark.x + scale * (x * cos - y * sin),
      y: mark.y + scale * (x * sin + y * cos),
    })),
  )
  const [xs, ys] = [lines.flat().map(({ x }) => x), lines.flat().map(({ y }) => y)]
  const [x, y] = [Math.min(...xs), Math.min(...ys)]
  return { mark, lines, box: { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y } }
}

/** Returns whether a shape is one closed line around the center of a box. */
function encloses({ mark, lines, box }: Outline, inner: Box): boolean {
  return lines.length === 1 && /z$/i.test(mark.d) && contains(box, boxCenter(inner))
}

/** A number in a disc has no sides to keep away from. */
function isDisc({ mark, box }: Outline): boolean {
  return !/[hvl]/i.test(mark.d) && Math.abs(box.width - box.height) < 1
}

function crosses({ lines, box: bounds }: Outline, box: Box): boolean {
  if (!overlaps(pad(bounds, 1, 1), box)) return false
  return lines.some((line) => pairs(line).some(([from, to]) => crossesBox(from, to, box)))
}

/** Clips a line segment to a box, and returns whether any of it is left. */
function crossesBox(from: Point, to: Point, box: Box): boolean {
  let [start, end] = [0, 1]
  for (const [axis, size] of [['x', 'width'] as const, ['y', 'height'] as const]) {
    const [near, far, run] = [
      box[axis] - from[axis],
      box[axis] + box[size] - from[axis],
      to[axis] - from[axis],
    ]
    if (run === 0 && (near > 0 || far < 0)) return false
    if (run === 0) continue
    start = Math.max(start, Math.min(near / run, far / run))
    end = Math.min(end, Math.max(near / run, far / run))
  }
  return start < end
}

/** Returns whether two marks are runs of one text, such as a file name with pale zeros. Their IDs then end in `:run:N`. */
function continues(a: Mark, b: Mark): boolean {
  const [first, second] = [a, b].map(({ id }) => /^(.+):run:\d+$/.exec(id)?.[1])
  return first !== undefined && first === second
}

function contains({ x, y, width, height }: Box, point: Point): boolean {
  return point.x > x && point.x < x + width && point.y > y && point.y < y + height
}

function pad({ x, y, width, height }: Box, dx: number, dy: number): Box {
  return { x: x - dx, y: y - dy, width: width + 2 * dx, height: height + 2 * dy }
}

function nameOf({ id }: Mark): string {
  return id.replace(/[\da-f]{3,}|\d+/g, '#')
}
