import type { Name } from '../../model/name.ts'
import type { Box, Point } from './geometry.ts'
import { estimateTextWidth } from './text-width.ts'

/** Name of a color in `tokens.css`, without the leading dashes: `t3`, `bg1`. */
export type ColorToken =
  | `t${number}`
  | `f${number}`
  | 'bg0'
  | 'bg1'
  | 'bg2'
  | 'bg3'
  | 'l1'
  | 'l2'
  | 'l3'
  | 'i1'
  | 'i2'
  | 'i3'
  | 'i4'
  | 'on-term'
  | 'on-fill'
  | 'bad'

/**
 * A shape or text on the stage. Marks are flat and serializable, so the SVG, canvas and export renderers paint the same
 * list, in order.
 */
export type Mark = ShapeMark | TextMark

interface MarkBase {
  /** Identifier that is unique within the scene. */
  readonly id: string
  readonly x: number
  readonly y: number
  /** Rotation in degrees, clockwise. */
  readonly rotate: number
  readonly scale: number
  readonly opacity: number
  /** Set on the one mark that stands for a whole thing, such as a member or a token. */
  readonly item?: MarkItem
}

/** Describes the thing that a mark stands for. `box` is in the mark's own coordinates. */
export interface MarkItem {
  readonly kind:
    | 'member'
    | 'entry'
    | 'key'
    | 'snapshot'
    | 'token'
    | 'message'
    | 'client'
    | 'quorum'
    | 'callout'
    | 'annotation'
    | 'partition'
  readonly member?: Name
  readonly text?: string
  readonly box: Box
}

/** A thing on the stage, with its box in stage pixels. `id` is stable while it moves. */
export interface DrawnItem extends MarkItem {
  readonly id: string
}

/** Lists the things that the marks show, in paint order. */
export function listDrawnItems(marks: readonly Mark[]): readonly DrawnItem[] {
  return marks.flatMap(({ id, item, x, y, scale }) => {
    if (item === undefined) return []
    const { box } = item
    const [width, height] = [box.width * scale, box.height * scale]
    return { ...item, id, box: { x: x + box.x * scale, y: y + box.y * scale, width, height } }
  })
}

export interface ShapeMark extends MarkBase {
  readonly kind: 'shape'
  /** SVG path data, also accepted by `Path2D`. */
  readonly d: string
  readonly fill: ColorToken | null
  readonly stroke: ColorToken | null
  readonly width: number
  /** Alternating dash and gap lengths. Empty for a solid line. */
  readonly dash: readonly number[]
  readonly round: boolean
}

export interface TextMark extends MarkBase {
  readonly kind: 'text'
  readonly text: string
  readonly size: number
  readonly weight: number
  readonly mono: boolean
  readonly anchor: 'start' | 'middle' | 'end'
  readonly fill: ColorToken
  /**
   * Color of an outline that keeps lines beneath from crossing the text, normally the background color. Null for none.
   */
  readonly halo: ColorToken | null
}

type Common = Partial<Omit<MarkBase, 'id'>>

const BASE: Omit<MarkBase, 'id'> = {
  x: 0,
  y: 0,
  rotate: 0,
  scale: 1,
  opacity: 1,
}

export function shapeMark(
  id: string,
  d: string,
  paint: Common & Partial<Pick<ShapeMark, 'fill' | 'stroke' | 'width' | 'dash' | 'round'>>,
): ShapeMark {
  return {
    ...BASE,
    kind: 'shape',
    id,
    d,
    fill: null,
    stroke: null,
    width: 1,
    dash: [],
    round: false,
    ...paint,
  }
}

export function textMark(
  id: string,
  content: string,
  paint: Common & Partial<Pick<TextMark, 'size' | 'weight' | 'mono' | 'anchor' | 'fill' | 'halo'>>,
): TextMark {
  const defaults = { size: 14, weight: 420, mono: false, anchor: 'middle', fill: 'i1', halo: null } as const
  return { ...BASE, kind: 'text', id, text: content, ...defaults, ...paint }
}

/** Returns the box of an unrotated text's capital letters, in stage pixels. */
export function textBox({ text, x, y, size, scale, weight, mono, anchor }: TextMark): Box {
  const [width, height] = [estimateTextWidth(text, size * scale, weight, mono), 0.72 * size * scale]
  return { x: x - width * { start: 0, middle: 0.5, end: 1 }[anchor], y: y - height, width, height }
}

export function isSameMark(a: Mark, b: Mark): boolean {
  if (a === b) return true
  const other: object = b
  const same = Object.entries(a).every(
    ([key, value]: [string, unknown]) =>
      key === 'dash' || key === 'item' || value === Reflect.get(other, key),
  )
  return same && (a.kind === 'text' || (b.kind === 'shape' && a.dash.join() === b.dash.join()))
}

/** Scales, fades and rotates (in degrees) marks drawn around the origin, and moves them to a point. */
export function transformMarks(
  marks: readonly Mark[],
  { x, y, scale = 1, opacity = 1, rotate = 0 }: Point & Partial<Pick<Mark, 'scale' | 'opacity' | 'rotate'>>,
): readonly Mark[] {
  if (scale <= 0 || opacity <= 0) return []
  const turn = (rotate * Math.PI) / 180
  const [cos, sin] = [Math.cos(turn) * scale, Math.sin(turn) * scale]
  return marks.map((mark) => ({
    ...mark,
    x: x + mark.x * cos - mark.y * sin,
    y: y + mark.x * sin + mark.y * cos,
    scale: mark.scale * scale,
    opacity: mark.opacity * opacity,
    rotate: mark.rotate + rotate,
  }))
}

/** Returns the color of a term for lines, outlines and numbers. The eight hues repeat. */
export function termLineColor(term: number): ColorToken {
  return term < 1 ? 'i3' : `t${((term - 1) % 8) + 1}`
}

/** Returns the color of a term for large filled areas behind text. */
export function termFillColor(term: number): ColorToken {
  return term < 1 ? 'bg3' : `f${((term - 1) % 8) + 1}`
}
