import { type Lang, pickByLang } from '../../../../base/lang.ts'
import type { MessageCatalog } from '../../../i18n/catalog.ts'
import type { Translator } from '../../../i18n/translator.ts'
import { paintCanvas, resetCanvasContextFontCache, type CanvasPalette } from '../paint-canvas.ts'
import type { FontSource, PaintWorkerResponse, SerializedPalette, PaintWorkerRequest } from './messages.ts'
import { SceneAnimator } from './scene-animator.ts'

/**
 * Entry point of the paint worker, which draws the animation on a canvas transferred from the main thread. The main
 * thread sends scene changes and, periodically, the playhead position. Between updates, the worker advances the
 * animation itself.
 */
const IDLE_REPAINT_MS = 50

const STAGE_TEXTS = import.meta.glob<MessageCatalog>('../../../i18n/*/stage.ts', {
  eager: true,
  import: 'stageTexts',
})

/** The worker's `FontFaceSet`, which the DOM typings do not declare. */
const scope = self as unknown as { readonly fonts?: FontFaceSet }
const animator = new SceneAnimator(stageTextsFor)
let canvas: OffscreenCanvas | null = null
let frame = 0
let dirty = false
let paintedMs = -Infinity
let pendingAckId: number | null = null
let palette: { readonly of: SerializedPalette; readonly use: CanvasPalette } | null = null

self.addEventListener('message', ({ data }: MessageEvent<PaintWorkerRequest>) => {
  animator.receive(data)
  if (data.canvas !== undefined) {
    canvas = data.canvas
    void begin(data.fonts ?? [])
  }
  if (data.ackId !== undefined) pendingAckId = data.ackId
  dirty = true
  scheduleFrame()
})

async function begin(fonts: readonly FontSource[]): Promise<void> {
  try {
    await Promise.all(fonts.map(loadFont))
    if (typeof requestAnimationFrame !== 'function' || canvas?.getContext('2d') == null)
      throw new Error('no canvas')
    post({ kind: 'ready' })
  } catch {
    post({ kind: 'unfit' })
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
  const ackToSend = pendingAckId !== null && !dirty ? pendingAckId : null
  paint(nowMs)
  if (ackToSend !== null) {
    pendingAckId = null
    post({ kind: 'shown', ackId: ackToSend })
  }
  if (animator.isPlaying() || pendingAckId !== null) scheduleFrame()
}

function paint(nowMs: number): void {
  const surface = animator.surface()
  const ctx = canvas?.getContext('2d') ?? null
  if (canvas === null || ctx === null || surface === null) return
  const at = animator.at(performance.timeOrigin + nowMs)
  const near = animator.visibleFlights(at)
  if (!dirty && near.length === 0 && nowMs - paintedMs < IDLE_REPAINT_MS) return
  dirty = false
  paintedMs = nowMs
  const { plan, ratio, colors } = surface
  const { size } = plan.layout
  const [width, height] = [Math.round(size.width * ratio), Math.round(size.height * ratio)]
  if (canvas.width !== width || canvas.height !== height) {
    canvas.width = width
    canvas.height = height
    resetCanvasContextFontCache(ctx)
  }
  if (palette?.of !== colors) {
    palette = { of: colors, use: { ...colors, color: (token) => colors.byToken[token] ?? '' } }
  }
  paintCanvas(ctx, animator.marks(at, near), size, ratio, palette.use)
}

function post(report: PaintWorkerResponse): void {
  self.postMessage(report)
}

/** Returns a translate function for the stage's texts only, to keep the other catalogs out of the worker bundle. */
function stageTextsFor(lang: Lang): Translator {
  const area = pickByLang(STAGE_TEXTS, lang)
  const read = (key: string, ...params: readonly unknown[]): string => {
    const text = area[key.slice(key.indexOf('.') + 1)]
    return typeof text === 'function' ? text(params[0] as never) : (text ?? key)
  }
  return Object.assign(read, { lang })
}
