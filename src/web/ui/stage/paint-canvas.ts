import type { Mark, ShapeMark, TextMark, ColorToken } from '../../../renderer/shared/mark.ts'
import type { StageSize } from '../../../renderer/ring/layout/layout-constraints.ts'
import type { SerializedPalette } from './painter/messages.ts'

/**
 * Minimum time in ms between repaints while only the timers move, which they do by less than a pixel in this time.
 */
export const IDLE_REPAINT_MS = 50

/** A 2D context on the main thread or in a worker. */
type Ctx = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D

/** The page's colors and fonts, resolved to values that a canvas accepts. */
export interface CanvasPalette {
  color(token: ColorToken): string
  readonly ui: string
  readonly mono: string
}

/** Resolves the CSS color and font tokens that apply to an element. Call it again when the theme changes. */
export function readCanvasPalette(element: Element): CanvasPalette {
  const style = getComputedStyle(element)
  const read = (name: string): string => style.getPropertyValue(`--${name}`).trim()
  const known = new Map<ColorToken, string>()
  return {
    color: (token) => {
      const color = known.get(token) ?? read(token)
      known.set(token, color)
      return color
    },
    ui: read('ui'),
    mono: read('mono'),
  }
}

const FIXED_TOKENS = [
  'bg0',
  'bg1',
  'bg2',
  'bg3',
  'l1',
  'l2',
  'l3',
  'i1',
  'i2',
  'i3',
  'i4',
  'on-term',
  'on-fill',
  'bad',
] as const

/** Converts a palette to plain data for a worker, which has no access to styles. */
export function serializePalette(palette: CanvasPalette): SerializedPalette {
  const { ui, mono } = palette
  const tokens: ColorToken[] = [...FIXED_TOKENS]
  for (let n = 1; n <= 8; n++) tokens.push(`t${n}`, `f${n}`)
  return { byToken: Object.fromEntries(tokens.map((token) => [token, palette.color(token)])), ui, mono }
}

/** Clears the canvas and paints the marks in order. */
export function paintCanvas(
  ctx: Ctx,
  marks: readonly Mark[],
  size: StageSize,
  pixelRatio: number,
  palette: CanvasPalette,
): void {
  ctx.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0)
  ctx.fillStyle = palette.color('bg0')
  ctx.fillRect(0, 0, size.width + 1, size.height + 1)
  for (const mark of marks) {
    const turn = (mark.rotate * Math.PI) / 180
    const [cos, sin] = [Math.cos(turn) * mark.scale * pixelRatio, Math.sin(turn) * mark.scale * pixelRatio]
    ctx.setTransform(cos, sin, -sin, cos, mark.x * pixelRatio, mark.y * pixelRatio)
    ctx.globalAlpha = mark.opacity
    if (mark.kind === 'shape') paintShape(ctx, mark, palette)
    else paintText(ctx, mark, palette)
  }
  ctx.globalAlpha = 1
}

const SOLID: number[] = []
const MAX_CACHED_PATHS = 512
const paths = new Map<string, Path2D>()
/** The current font of each context. Setting `ctx.font` is slow even when the value is unchanged. */
const fonts = new WeakMap<Ctx, string>()

/**
 * Invalidates a canvas's cached font. Needed after a resize, which resets the font, and after a font finishes loading.
 */
export function resetCanvasFontCache(canvas: HTMLCanvasElement): void {
  const ctx = canvas.getContext('2d')
  if (ctx !== null) resetCanvasContextFontCache(ctx)
}

export function resetCanvasContextFontCache(ctx: Ctx): void {
  fonts.delete(ctx)
}

/** Returns a cached `Path2D` for SVG path data. Glyphs move between frames, but their outlines do not change. */
function getPath(d: string): Path2D {
  const known = paths.get(d)
  if (known !== undefined) return known
  if (paths.size >= MAX_CACHED_PATHS) paths.clear()
  const path = new Path2D(d)
  paths.set(d, path)
  return path
}

function paintShape(ctx: Ctx, mark: ShapeMark, palette: CanvasPalette): void {
  const path = getPath(mark.d)
  if (mark.fill !== null) {
    ctx.fillStyle = palette.color(mark.fill)
    ctx.fill(path)
  }
  if (mark.stroke === null) return
  ctx.strokeStyle = palette.color(mark.stroke)
  ctx.lineWidth = mark.width
  ctx.lineCap = mark.round ? 'round' : 'butt'
  ctx.lineJoin = mark.round ? 'round' : 'miter'
  ctx.setLineDash(mark.dash.length === 0 ? SOLID : [...mark.dash])
  ctx.stroke(path)
}

function paintText(ctx: Ctx, mark: TextMark, palette: CanvasPalette): void {
  const font = `${mark.weight} ${mark.size}px ${mark.mono ? palette.mono : palette.ui}`
  if (fonts.get(ctx) !== font) {
    ctx.font = font
    fonts.set(ctx, font)
  }
  ctx.textAlign = mark.anchor === 'middle' ? 'center' : mark.anchor
  if (mark.halo !== null) {
    ctx.strokeStyle = palette.color(mark.halo)
    ctx.lineWidth = 5
    ctx.lineJoin = 'round'
    ctx.setLineDash(SOLID)
    ctx.strokeText(mark.text, 0, 0)
  }
  ctx.fillStyle = palette.color(mark.fill)
  ctx.fillText(mark.text, 0, 0)
}
