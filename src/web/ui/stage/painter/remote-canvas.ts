import type { StageSize } from '../../../../renderer/layout/layout-constraints.ts'
import type { Mark } from '../../../../renderer/graphics/mark.ts'
import { getCssZoom } from '../../kit/use-size.ts'
import { readCanvasPalette } from './paint-canvas.ts'
import { diffDrawings, type PaintRequest, type PaintResponse } from './paint-protocol.ts'

const MAX_PIXEL_RATIO = 3

let worker: Worker | undefined
let lastId = 0

/** Returns the page's one paint worker, which the first call starts. */
export function startPaintWorker(): Worker {
  if (worker === undefined) {
    worker = new Worker(new URL('./paint-worker.ts', import.meta.url), { type: 'module' })
    worker.addEventListener('error', (event: Event) => {
      // An exception reaches the window by itself. A plain event means that the script did not load, which we report
      // as Vite does for a chunk.
      if (!(event instanceof ErrorEvent)) dispatchEvent(new Event('vite:preloadError'))
    })
  }
  return worker
}

/** A canvas on which the paint worker paints. It keeps the size, the pixel ratio and the colors that it began with. */
export class RemoteCanvas {
  private readonly id = ++lastId
  private readonly element = document.createElement('canvas')
  private readonly listening = new AbortController()
  private sent: readonly Mark[] = []

  /** Adds the canvas to `parent`. It is transparent until the first drawing is on the screen, when `onShown` is called. */
  constructor(parent: HTMLElement, size: StageSize, onShown: () => void) {
    const { id, element } = this
    // Presentation mode scales the whole stage with CSS zoom.
    const pixelRatio = Math.min(MAX_PIXEL_RATIO, devicePixelRatio) * getCssZoom(parent)
    element.width = Math.round(size.width * pixelRatio)
    element.height = Math.round(size.height * pixelRatio)
    parent.append(element)
    const canvas = element.transferControlToOffscreen()
    post({ kind: 'open', id, setup: { canvas, size, pixelRatio, palette: readCanvasPalette(parent) } }, [
      canvas,
    ])
    const onResponse = ({ data }: MessageEvent<PaintResponse>): void => {
      if (data.id === id) onShown()
    }
    startPaintWorker().addEventListener('message', onResponse, { signal: this.listening.signal })
  }

  paint(marks: readonly Mark[]): void {
    post({ kind: 'paint', id: this.id, delta: diffDrawings(this.sent, marks) })
    this.sent = marks
  }

  close(): void {
    this.listening.abort()
    this.element.remove()
    post({ kind: 'close', id: this.id })
  }
}

function post(request: PaintRequest, transfer: Transferable[] = []): void {
  startPaintWorker().postMessage(request, transfer)
}
