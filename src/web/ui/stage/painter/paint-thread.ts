import type { Session } from '../../../session/session.ts'
import { buildPaintClip } from './clip.ts'
import {
  CLIP_MS,
  type FontSource,
  type PaintSettings,
  type PaintWorkerRequest,
  type PaintWorkerResponse,
} from './messages.ts'

/**
 * Starts a worker that paints the animation on `canvas`, which the main thread can no longer use. Resolves to null if
 * the worker cannot paint, in which case the main thread continues to.
 */
export function startPaintThread(canvas: HTMLCanvasElement): Promise<PaintThread | null> {
  return new Promise((resolve) => {
    let worker: Worker
    try {
      worker = new Worker(new URL('./painter.ts', import.meta.url), { type: 'module' })
      const offscreen = canvas.transferControlToOffscreen()
      worker.postMessage({ canvas: offscreen, fonts: collectPageFonts() } satisfies PaintWorkerRequest, [
        offscreen,
      ])
    } catch {
      resolve(null)
      return
    }
    const settle = (isReady: boolean): void => {
      if (!isReady) worker.terminate()
      resolve(isReady ? new PaintThread(worker, canvas) : null)
    }
    worker.addEventListener(
      'message',
      ({ data }: MessageEvent<PaintWorkerResponse>) => settle(data.kind === 'ready'),
      {
        once: true,
      },
    )
    worker.addEventListener('error', (event) => {
      event.preventDefault()
      settle(false)
    })
  })
}

/**
 * The main thread's handle to the paint worker. The worker's canvas is visible (`isLive`) only during playback, once it
 * has painted. It follows the main thread's canvas in the DOM, and hides that one while it is visible.
 */
export class PaintThread {
  isLive = false
  private sent: Partial<PaintSettings> = {}
  /** The last clip's inputs other than time, its creation time, and the simulated times that it covers. */
  private clip: {
    readonly key: string
    readonly frameMs: number
    readonly from: number
    readonly to: number
  } | null = null
  private lastAckId = 0

  constructor(
    private readonly worker: Worker,
    private readonly canvas: HTMLCanvasElement,
  ) {
    worker.addEventListener('message', ({ data }: MessageEvent<PaintWorkerResponse>) => {
      if (data.kind === 'shown' && data.ackId === this.lastAckId && this.clip !== null) this.swap(true)
    })
    worker.addEventListener('error', () => {
      this.stop()
      this.lastAckId = Number.NaN
    })
  }

  /** Sends the settings that have changed, and a new clip when the last is about half played or no longer valid. */
  update(now: PaintSettings, session: Session): void {
    const changed = Object.entries(now).filter(
      ([key, value]) => value !== this.sent[key as keyof PaintSettings],
    )
    const { at, speed, tempo, holds, restedAt, frameMs, limit } = session.clock()
    const { epoch } = session.store.getState().run
    const key = [epoch, speed, tempo, holds, restedAt, limit].join()
    const { clip } = this
    const isValid =
      key === clip?.key && at >= clip.from && at <= clip.to && frameMs - clip.frameMs < 0.4 * CLIP_MS
    if (changed.length === 0 && isValid) return
    this.worker.postMessage({
      settings: Object.fromEntries(changed),
      clip: buildPaintClip(
        session,
        now.options.inside !== undefined || now.tweenFrom?.cutaways !== undefined,
      ),
      ...(this.clip === null && { ackId: ++this.lastAckId }),
    } satisfies PaintWorkerRequest)
    this.sent = now
    this.clip = { key, frameMs, from: at, to: session.playheadIn(0.4 * CLIP_MS) }
  }

  /** Hands painting back to the main thread when playback stops. */
  deactivate(): void {
    if (this.clip === null) return
    this.clip = null
    this.swap(false)
    this.worker.postMessage({ clip: null } satisfies PaintWorkerRequest)
  }

  stop(): void {
    this.deactivate()
    this.worker.terminate()
  }

  private swap(live: boolean): void {
    this.isLive = live
    this.canvas.style.visibility = live ? 'visible' : 'hidden'
    const mainCanvas = this.canvas.previousElementSibling
    if (mainCanvas instanceof HTMLElement) mainCanvas.style.visibility = live ? 'hidden' : ''
  }
}

/**
 * Lists the page's fonts for the worker to load. Skips `unicode-range` subsets, whose characters the stage never draws.
 */
function collectPageFonts(): readonly FontSource[] {
  return [...document.styleSheets].flatMap((sheet) =>
    [...sheet.cssRules].flatMap((rule) => {
      if (!(rule instanceof CSSFontFaceRule)) return []
      const read = (name: string): string => rule.style.getPropertyValue(name)
      const path = /url\("?([^")]+)"?\)/.exec(read('src'))?.[1]
      if (path === undefined || read('unicode-range') !== '') return []
      const src = `url("${new URL(path, sheet.href ?? document.baseURI).href}")`
      return [{ family: read('font-family').replace(/^["']|["']$/g, ''), src, weight: read('font-weight') }]
    }),
  )
}
