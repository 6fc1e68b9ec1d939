import { type Lang, pickByLang } from '../../../../base/lang.ts'
import type { MessageCatalog } from '../../../../i18n/catalog.ts'
import type { PictureTexts } from '../../../../renderer/shared/input.ts'
import {
  IDLE_REPAINT_MS,
  paintCanvas,
  resetCanvasContextFontCache,
  type CanvasPalette,
} from '../paint-canvas.ts'
import type { FontSource, PaintWorkerResponse, SerializedPalette, PaintWorkerRequest } from './messages.ts'
import { StageAnimator } from './stage-animator.ts'
import { inflateBox, overlapArea } from '../../../../renderer/shared/geometry.ts'
import type { Mark } from '../../../../renderer/shared/mark.ts'
import { findDamage, paintedBox } from './damage.ts'

/**
 * Entry point of the paint worker, which draws the animation on a canvas transferred from the main thread. The main
 * thread periodically sends a clip of what comes next, and the worker plays it.
 */

const PICTURE_TEXTS = import.meta.glob<MessageCatalog>('../../../../i18n/*/picture.ts', {
  eager: true,
  import: 'pictureTexts',
})

/** The worker's `FontFaceSet`, which the DOM typings do not declare. */
const scope = self as unknown as { readonly fonts?: FontFaceSet }
const animator = new StageAnimator(pictureTextsFor)
/** Null until the worker is ready. Firefox throws if `getContext` is called twice on a transferred canvas. */
let ctx: OffscreenCanvasRenderingContext2D | null = null
let frame = 0
let dirty = false
let wasBusy = false
let paintedMs = -Infinity
/** The marks on the canvas, or null if all of it must be repainted. */
let painted: readonly Mark[] | null = null
let pendingAckId: number | null = null
let palette: { readonly of: SerializedPalette; readonly use: CanvasPalette } | null = null

self.addEventListener('message', ({ data }: MessageEvent<PaintWorkerRequest>) => {
  animator.receive(data)
  if (data.canvas !== undefined) void begin(data.canvas, data.fonts ?? [])
  if (data.ackId !== undefined) pendingAckId = data.ackId
  dirty = true
  scheduleFrame()
})

async function begin(canvas: OffscreenCanvas, fonts: readonly FontSource[]): Promise<void> {
  // The browser may discard the canvas's contents, for example after a GPU reset.
  canvas.addEventListener('contextrestored', () => (painted = null))
  try {
    await Promise.all(fonts.map(loadFont))
    // An opaque canvas is cheaper to composite.
    ctx = canvas.getContext('2d', { alpha: false })
    if (typeof requestAnimationFrame !== 'function' || ctx === null) throw new Error('no canvas')
    post({ kind: 'ready' })
  } catch {
    post({ kind: 'unsupported' })
  }
}

async function loadFont({ family, src, weight }: FontSource): Promise<void> {
  const face = new FontFace(family, src, { weight })
  scope.fonts?.add(await face.load())
}

function scheduleFrame(): void {
  if (frame === 0) frame = requestAnimationFrame(next)
}

function next(nowMs: number): void {
  frame = 0
  const ackToSend = pendingAckId !== null && (!dirty || animator.settings() === null) ? pendingAckId : null
  paint(nowMs)
  if (ackToSend !== null) {
    pendingAckId = null
    post({ kind: 'shown', ackId: ackToSend })
  }
  if (animator.settings() !== null || pendingAckId !== null) scheduleFrame()
}

function paint(nowMs: number): void {
  const settings = animator.settings()
  const drawing = animator.drawingAt(performance.timeOrigin + nowMs)
  if (ctx === null || settings === null || drawing === null) return
  if (!dirty && !drawing.isBusy && !wasBusy && nowMs - paintedMs < IDLE_REPAINT_MS) return
  dirty = false
  wasBusy = drawing.isBusy
  paintedMs = nowMs
  const { options, ratio, colors } = settings
  const { size } = options
  const { canvas } = ctx
  const [width, height] = [Math.round(size.width * ratio), Math.round(size.height * ratio)]
  if (canvas.width !== width || canvas.height !== height) {
    canvas.width = width
    canvas.height = height
    painted = null
  }
  if (palette?.of !== colors) {
    palette = { of: colors, use: { ...colors, color: (token) => colors.byToken[token] ?? '' } }
    painted = null
  }
  const damage = painted === null ? [{ x: 0, y: 0, ...size }] : findDamage(painted, drawing.marks)
  const boxes = damage.length === 0 ? [] : drawing.marks.map(paintedBox)
  for (const area of damage) {
    // Whole device pixels, so that the edges of the area leave no seam.
    const [left, top] = [Math.floor(area.x * ratio), Math.floor(area.y * ratio)]
    ctx.save()
    ctx.resetTransform()
    ctx.beginPath()
    ctx.rect(left, top, Math.ceil(area.width * ratio) + 1, Math.ceil(area.height * ratio) + 1)
    ctx.clip()
    resetCanvasContextFontCache(ctx)
    const around = inflateBox(area, 2)
    paintCanvas(
      ctx,
      drawing.marks.filter((_, i) => overlapArea(boxes[i] ?? area, around) > 0),
      size,
      ratio,
      palette.use,
    )
    ctx.restore()
  }
  painted = drawing.marks
}

function post(report: PaintWorkerResponse): void {
  self.postMessage(report)
}

/** Returns a translate function for the stage's texts only, to keep the other catalogs out of the worker bundle. */
function pictureTextsFor(lang: Lang): PictureTexts {
  const area = pickByLang(PICTURE_TEXTS, lang)
  const read = (key: string, ...params: readonly unknown[]): string => {
    const text = area[key]
    return typeof text === 'function' ? text(params[0] as never) : (text ?? key)
  }
  return Object.assign(read, { lang })
}
