import { defined } from '../../../../base/assert.ts'
import { inflateBox } from '../../../../renderer/graphics/geometry.ts'
import type { Mark } from '../../../../renderer/graphics/mark.ts'
import type { StageSize } from '../../../../renderer/layout/layout-constraints.ts'
import { DamageTracker } from './damage.ts'
import { paintCanvas, type CanvasPalette } from './paint-canvas.ts'

/** A canvas, and how to paint on it. A new size or theme takes a new canvas. */
export interface CanvasSetup {
  readonly canvas: OffscreenCanvas
  /** In CSS pixels. */
  readonly size: StageSize
  readonly pixelRatio: number
  readonly palette: CanvasPalette
}

/** Paints a series of drawings on a canvas. It repaints only the areas in which a drawing differs from the previous one. */
export class CanvasPainter {
  private setup: CanvasSetup
  private readonly ctx: OffscreenCanvasRenderingContext2D
  private readonly tracker = new DamageTracker()
  private isBlank = true

  constructor(setup: CanvasSetup) {
    this.setup = setup
    const { canvas } = setup
    // An opaque canvas is cheaper to composite.
    this.ctx = defined(canvas.getContext('2d', { alpha: false }), 'a 2D context')
    // The browser may discard the canvas's contents, for example after a GPU reset.
    canvas.oncontextrestored = () => (this.isBlank = true)
  }

  /** Repaints everything with another palette at the next drawing. A new painter would not do: Firefox throws on a second `getContext`. */
  setPalette(palette: CanvasPalette): void {
    this.setup = { ...this.setup, palette }
    this.isBlank = true
  }

  paint(marks: readonly Mark[]): void {
    const { ctx, tracker } = this
    const { size, pixelRatio, palette } = this.setup
    const damage = tracker.update(marks)
    const areas = this.isBlank ? [{ x: 0, y: 0, ...size }] : damage
    this.isBlank = false
    for (const area of areas) {
      // Whole device pixels, so that the edges of the area leave no seam.
      const [left, top] = [Math.floor(area.x * pixelRatio), Math.floor(area.y * pixelRatio)]
      ctx.save()
      ctx.resetTransform()
      ctx.beginPath()
      ctx.rect(left, top, Math.ceil(area.width * pixelRatio) + 1, Math.ceil(area.height * pixelRatio) + 1)
      ctx.clip()
      paintCanvas(ctx, tracker.marksIn(inflateBox(area, 2 / pixelRatio)), size, pixelRatio, palette)
      ctx.restore()
    }
  }
}
