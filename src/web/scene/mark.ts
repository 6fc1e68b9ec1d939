import type { StageLayer } from '../../model/protocol/view/layers.ts'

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
 * list. `still` marks change on events, `moving` marks with the playhead.
 */
export type Mark = ShapeMark | TextMark

interface MarkBase {
  /** Identifier that is unique within the scene. */
  readonly id: string
  readonly layer: 'still' | 'moving'
  /** Paint order, lowest first. Marks at `OVERLAY_Z_INDEX` or higher are painted above the canvas. */
  readonly z: number
  readonly x: number
  readonly y: number
  /** Rotation in degrees, clockwise. */
  readonly rotate: number
  readonly scale: number
  readonly opacity: number
  /** Accessible description, or '' if a neighboring mark provides it. */
  readonly label: string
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

/** Lowest `z` of the marks that are painted above the moving layer. */
export const OVERLAY_Z_INDEX = 50

type Common = Partial<Omit<MarkBase, 'id'>>

const BASE: Omit<MarkBase, 'id'> = {
  layer: 'still',
  z: 0,
  x: 0,
  y: 0,
  rotate: 0,
  scale: 1,
  opacity: 1,
  label: '',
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

export function isSameMark(a: Mark, b: Mark): boolean {
  if (a === b) return true
  const other: object = b
  const same = Object.entries(a).every(
    ([key, value]: [string, unknown]) => key === 'dash' || value === Reflect.get(other, key),
  )
  return same && (a.kind === 'text' || (b.kind === 'shape' && a.dash.join() === b.dash.join()))
}

/** Scales marks drawn around the origin and translates them to (`x`, `y`). */
export function transformMarks(marks: readonly Mark[], x: number, y: number, scale: number): readonly Mark[] {
  return marks.map((mark) => ({
    ...mark,
    x: x + mark.x * scale,
    y: y + mark.y * scale,
    scale: mark.scale * scale,
  }))
}

/** Returns the color of a term for lines, outlines and numbers. The eight hues repeat. */
export function termLineColor(term: number): ColorToken {
  return term < 1 ? 'i3' : `t${((term - 1) % 8) + 1}`
}

/** Returns a term's line color if the `term` layer is shown, or else the neutral text color. */
export function termColorIfShown(layers: readonly StageLayer[], term: number): ColorToken {
  return layers.includes('term') ? termLineColor(term) : 'i1'
}

/** Returns the color of a term for large filled areas behind text. */
export function termFillColor(term: number): ColorToken {
  return term < 1 ? 'bg3' : `f${((term - 1) % 8) + 1}`
}
