import { defined } from '../../../../base/assert.ts'
import type { Mark } from '../../../../renderer/shared/mark.ts'
import { marksToSvg } from '../../../../renderer/to-svg-string.ts'
import uiFont from '../../../../web/ui/fonts/inter-latin-opsz-normal.woff2?inline'
import monoFont from '../../../../web/ui/fonts/jetbrains-mono-latin-wght-normal.woff2?inline'
import { createHexColorResolver } from '../../../../web/ui/stage/print-stage.ts'
import { paintCanvas, readCanvasPalette } from '../../../../web/ui/stage/canvas-painter.ts'
import type { Slide } from './slide.ts'

/** Twice the CSS pixel size, so that the image is sharp in print and on a projector. */
const PNG_RATIO = 2

const FONT_FACES = Object.entries({ 'Inter V': uiFont, 'JBM V': monoFont })
  .map(([name, url]) => `@font-face{font-family:'${name}';src:url(${url});font-weight:400 900}`)
  .join('')

/** Returns a self-contained SVG file, with its fonts embedded and its colors as they apply to `element`. */
export function slideToSvg({ marks, size, caption }: Slide, element: Element): Blob {
  const svg = marksToSvg(marks.flatMap(separateHalo), size, createHexColorResolver(element), {
    css: FONT_FACES,
    metadata: { title: caption, desc: 'etcdscope' },
  })
  return new Blob([svg], { type: 'image/svg+xml' })
}

/** Draws a text's halo as a mark of its own. A viewer without `paint-order` would paint it over the text. */
function separateHalo(mark: Mark): readonly Mark[] {
  if (mark.kind !== 'text' || mark.halo === null) return [mark]
  return [
    { ...mark, id: '', fill: mark.halo },
    { ...mark, halo: null },
  ]
}

/** Resizes a canvas to a slide and paints it, in the colors that apply to `element`. */
export function paintSlide(canvas: HTMLCanvasElement, { marks, size }: Slide, element: Element): void {
  canvas.width = Math.round(size.width * PNG_RATIO)
  canvas.height = Math.round(size.height * PNG_RATIO)
  const ctx = defined(canvas.getContext('2d'), 'the page needs a canvas to play at all')
  paintCanvas(ctx, marks, size, PNG_RATIO, readCanvasPalette(element))
}
