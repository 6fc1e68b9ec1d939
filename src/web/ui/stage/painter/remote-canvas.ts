import type { StageSize } from '../../../../renderer/layout/layout-constraints.ts'
import type { Mark } from '../../../../renderer/graphics/mark.ts'
import { isAsleep, subscribeToSleep } from '../../../session/presence.ts'
import { getScale } from '../../kit/use-size.ts'
import { readCanvasPalette } from './paint-canvas.ts'
import { diffDrawings, type PaintRequest, type PaintResponse } from './paint-protocol.ts'

const MAX_PIXEL_RATIO = 3

let worker: Worker | undefined
let userCount = 0
let lastId = 0

/** Starts the page's one paint worker if it is not running. It ends once every user has called `release`. */
function acquirePaintWorker(): { readonly worker: Worker; readonly release: () => void } {
  userCount++
  worker ??= startPaintWorker()
  const release = (): void => {
    if (--userCount > 0) return
    worker?.terminate()
    worker = undefined
  }
  return { worker, release }
}

function startPaintWorker(): Worker {
  const started = new Worker(new URL('./paint-worker.ts', import.meta.url), { type: 'module' })
  started.addEventListener('error', (event: Event) => {
    // An exception reaches the window by itself. A plain event means that the script did not load, which we report
    // as Vite does for a chunk.
    if (!(event instanceof ErrorEvent)) dispatchEvent(new Event('vite:preloadError'))
  })
  return started
}

/** Has the paint worker and its fonts ready for playback while the page is awake. A page may have dozens of sleeping figures. */
export function keepPaintWorkerReady(): void {
  let release: (() => void) | null = null
  const update = (): void => {
    release?.()
    release = isAsleep() ? null : acquirePaintWorker().release
  }
  subscribeToSleep(update)
  update()
}

/** A canvas on which the paint worker paints. It keeps the size, the pixel ratio and the colors that it began with. */
export class RemoteCanvas {
  private readonly id = ++lastId
  private readonly element = document.createElement('canvas')
  private readonly listening = new AbortController()
  private readonly painter = acquirePaintWorker()
  private sent: readonly Mark[] = []

  /** Adds the canvas to `parent`. It is transparent until the first drawing is on the screen, when `onShown` is called. */
  constructor(parent: HTMLElement, size: StageSize, onShown: () => void) {
    const { id, element } = this
    const pixelRatio = Math.min(MAX_PIXEL_RATIO, devicePixelRatio) * getScale(parent)
    element.width = Math.round(size.width * pixelRatio)
    element.height = Math.round(size.height * pixelRatio)
    parent.append(element)
    const canvas = element.transferControlToOffscreen()
    this.post({ kind: 'open', id, setup: { canvas, size, pixelRatio, palette: readCanvasPalette(parent) } }, [
      canvas,
    ])
    const onResponse = ({ data }: MessageEvent<PaintResponse>): void => {
      if (data.id === id) onShown()
    }
    this.painter.worker.addEventListener('message', onResponse, { signal: this.listening.signal })
  }

  paint(marks: readonly Mark[]): void {
    this.post({ kind: 'paint', id: this.id, delta: diffDrawings(this.sent, marks) })
    this.sent = marks
  }

  close(): void {
    this.listening.abort()
    this.element.remove()
    this.post({ kind: 'close', id: this.id })
    this.painter.release()
  }

  private post(request: PaintRequest, transfer: Transferable[] = []): void {
    this.painter.worker.postMessage(request, transfer)
  }
}
