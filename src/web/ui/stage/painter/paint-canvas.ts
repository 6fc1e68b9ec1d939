import {
  COLOR_TOKENS,
  type Mark,
  type ShapeMark,
  type TextMark,
  type ColorToken,
} from '../../../../renderer/graphics/mark.ts'
import type { StageSize } from '../../../../renderer/layout/layout-constraints.ts'
import { MemoCache } from '../../../../renderer/graphics/memo-cache.ts'

type Ctx = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D

/** The page's colors and fonts, resolved to values that a canvas accepts. */
export interface CanvasPalette {
  readonly colors: Readonly<Record<ColorToken, string>>
  readonly ui: string
  readonly mono: string
}

/** Resolves the CSS color and font tokens that apply to an element. Call it again when the theme changes. */
export function readCanvasPalette(element: Element): CanvasPalette {
  const style = getComputedStyle(element)
  const read = (name: string): string => style.getPropertyValue(`--${name}`).trim()
  const colors = Object.fromEntries(COLOR_TOKENS.map((token) => [token, read(token)]))
  return { colors: colors as CanvasPalette['colors'], ui: read('ui'), mono: read('mono') }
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
  ctx.fillStyle = palette.colors.bg0
  ctx.fillRect(0, 0, size.width + 1, size.height + 1)
  let font = ''
  // Hinting would round each letter's width, and the renderer places text by the exact ones.
  ctx.textRendering = 'geometricPrecision'
  for (const mark of marks) {
    const turn = (mark.rotate * Math.PI) / 180
    const scale = mark.scale * pixelRatio
    const cos = Math.cos(turn) * scale
    const sin = Math.sin(turn) * scale
    ctx.setTransform(cos, sin, -sin, cos, mark.x * pixelRatio, mark.y * pixelRatio)
    ctx.globalAlpha = mark.opacity
    if (mark.kind === 'shape') {
      paintShape(ctx, mark, palette)
      continue
    }
    const next = `${mark.weight} ${mark.size}px ${mark.mono ? palette.mono : palette.ui}`
    // Setting the font is slow even when it is unchanged.
    if (next !== font) ctx.font = font = next
    paintText(ctx, mark, palette)
  }
  ctx.globalAlpha = 1
}

/** Glyphs move between frames, but their outlines do not change. */
const paths = new MemoCache<Path2D>(2048)

function paintShape(ctx: Ctx, mark: ShapeMark, palette: CanvasPalette): void {
  const path = paths.getOrCompute(mark.d, () => new Path2D(mark.d))
  if (mark.fill !== null) {
    ctx.fillStyle = palette.colors[mark.fill]
    ctx.fill(path)
  }
  if (mark.stroke === null) return
  ctx.strokeStyle = palette.colors[mark.stroke]
  ctx.lineWidth = mark.width
  // Most lines are solid and have square ends, so the context is left that way.
  if (mark.round) ctx.lineCap = ctx.lineJoin = 'round'
  if (mark.dash.length > 0) ctx.setLineDash([...mark.dash])
  ctx.stroke(path)
  if (mark.round) [ctx.lineCap, ctx.lineJoin] = ['butt', 'miter']
  if (mark.dash.length > 0) ctx.setLineDash([])
}

function paintText(ctx: Ctx, mark: TextMark, palette: CanvasPalette): void {
  ctx.textAlign = mark.anchor === 'middle' ? 'center' : mark.anchor
  if (mark.halo !== null) {
    ctx.strokeStyle = palette.colors[mark.halo]
    ctx.lineWidth = 5
    ctx.lineJoin = 'round'
    ctx.strokeText(mark.text, 0, 0)
    ctx.lineJoin = 'miter'
  }
  ctx.fillStyle = palette.colors[mark.fill]
  ctx.fillText(mark.text, 0, 0)
}
