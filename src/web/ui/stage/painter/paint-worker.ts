/**
 * The paint worker. It paints the latest drawing that the page has sent, and knows nothing of runs or time. Without a
 * GPU, painting is half the cost of a frame.
 */
import type { Mark } from '../../../../renderer/graphics/mark.ts'
import { CanvasPainter, type CanvasSetup } from './canvas-painter.ts'
import type { CanvasPalette } from './paint-canvas.ts'
import { applyDelta, type DrawingDelta, type PaintRequest, type PaintResponse } from './paint-protocol.ts'

/** The worker's `FontFaceSet`, which the DOM's typings do not declare. */
declare const fonts: FontFaceSet

/** The weights that the variable fonts cover. */
const WEIGHT_RANGE = '400 900'

/** The URLs of the fonts that have not loaded, by family. */
const missingFonts = new Map([
  ['Inter V', new URL('../../fonts/inter-latin-wght-normal.woff2', import.meta.url).href],
  ['JBM V', new URL('../../fonts/jetbrains-mono-latin-wght-normal.woff2', import.meta.url).href],
])

/** Filters a CSS list of font families. In a worker, Chromium keeps a list's fallback even after its font has arrived. */
function omitMissingFonts(families: string): string {
  return families
    .split(',')
    .filter((family) => !missingFonts.has(family.replace(/['"]/g, '').trim()))
    .join(',')
}

/** Paints at most once per animation frame, so a slow machine skips drawings and does not fall behind. */
class Surface {
  private readonly setup: CanvasSetup
  private readonly onShown: () => void
  private marks: readonly Mark[] = []
  private painter: CanvasPainter | null = null
  private isShown = false
  private isScheduled = false

  constructor(setup: CanvasSetup, onShown: () => void) {
    this.setup = setup
    this.onShown = onShown
  }

  update(delta: DrawingDelta): void {
    this.marks = applyDelta(this.marks, delta)
    if (this.isScheduled) return
    this.isScheduled = true
    requestAnimationFrame(() => this.paint())
  }

  /** Makes the next drawing repaint everything, with the fonts that have loaded. */
  invalidate(): void {
    this.painter?.setPalette(this.palette())
  }

  private palette(): CanvasPalette {
    const { colors, ui, mono } = this.setup.palette
    return { colors, ui: omitMissingFonts(ui), mono: omitMissingFonts(mono) }
  }

  private paint(): void {
    this.isScheduled = false
    // The canvas is transparent until it has a painter.
    this.painter ??= new CanvasPainter({ ...this.setup, palette: this.palette() })
    this.painter.paint(this.marks)
    if (!this.isShown) requestAnimationFrame(this.onShown)
    this.isShown = true
  }
}

const surfaces = new Map<number, Surface>()

// A worker does not share the page's fonts. While one is missing, it paints with the next in the list, as the page does.
void Promise.allSettled(
  [...missingFonts].map(async ([family, url]) => {
    fonts.add(await new FontFace(family, `url("${url}")`, { weight: WEIGHT_RANGE }).load())
    missingFonts.delete(family)
    for (const surface of surfaces.values()) surface.invalidate()
  }),
)

self.addEventListener('message', ({ data: request }: MessageEvent<PaintRequest>) => {
  const { id } = request
  if (request.kind === 'open')
    surfaces.set(id, new Surface(request.setup, () => self.postMessage({ id } satisfies PaintResponse)))
  else if (request.kind === 'paint') surfaces.get(id)?.update(request.delta)
  else surfaces.delete(id)
})
