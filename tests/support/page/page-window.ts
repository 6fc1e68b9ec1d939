/** A window in Node for the page to run in: Happy DOM, a fake clock, and stubs for the parts of a browser that those lack. */
import type { Clock } from '@sinonjs/fake-timers'
import { GlobalWindow, HTMLCanvasElement, HTMLDialogElement, HTMLElement as HappyElement } from 'happy-dom'
import { readFileSync } from 'node:fs'
import { compileFunction, runInNewContext } from 'node:vm'

import type { PrerenderedSite } from '../../../src/node/prerender/site-files.ts'
import { createInProcessWorker, trackLoad, type Delay, type InProcessWorker } from '../in-process-worker.ts'
import type { TabHistory } from './tab-history.ts'

export type PageWindow = Window & typeof globalThis

/** Milliseconds between two animation frames. Drawing is most of a test's cost, and playback adapts to any frame rate. */
export const FRAME_MS = 100
/** The stage's share of the window's height. */
const STAGE_SHARE = 0.65

export interface Device {
  /** The window's size in CSS pixels. */
  readonly width: number
  readonly height: number
  readonly hasTouch: boolean
  /** With reduced motion, nothing plays by itself, and a story shows each step at once. */
  readonly reducedMotion: boolean
}

/** The parts of a browser that a window uses. */
interface WindowHost extends Device {
  readonly clock: Clock
  readonly history: TabHistory
  readonly localStorage: Storage
  readonly sessionStorage: Storage
  readonly delay: Delay
  readonly onWorker: (worker: InProcessWorker) => void
  readonly onDownload: (file: Blob) => void
  /** Called for a link to another document or tab. */
  readonly onOpen: (url: string) => void
  readonly onReload: () => void
  readonly onError: (error: unknown) => void
}

/** Returns a window with an empty `#root`, and a function that closes it. */
export function createPageWindow(host: WindowHost): { window: PageWindow; close: () => Promise<void> } {
  const { clock, history, width, height } = host
  const happy = new GlobalWindow({
    url: history.location.href,
    width,
    height,
    settings: {
      device: { prefersReducedMotion: host.reducedMotion ? 'reduce' : 'no-preference' },
      navigator: { maxTouchPoints: host.hasTouch ? 1 : 0 },
    },
  })
  const window = happy as unknown as PageWindow
  const matchMedia = window.matchMedia.bind(window)
  const blobs = new Map<string, Blob>()
  const stubs = {
    ...createTimers(clock),
    history,
    location: Object.assign(history.location, { reload: host.onReload }),
    origin: history.location.origin,
    localStorage: host.localStorage,
    sessionStorage: host.sessionStorage,
    fetch: (path: string | URL) => trackLoad(fetchSiteFile(new URL(path, history.location), host.onError)),
    // Happy DOM also calls this for a click on a link.
    open: (href: string, target: string) => {
      const url = new URL(href, history.location)
      if (blobs.has(href)) host.onDownload(blobs.get(href)!)
      else if (target === '_self' && url.pathname === history.location.pathname) history.navigate(url.hash)
      else host.onOpen(url.href)
    },
    // React logs the errors that an error boundary catches.
    console: { ...console, error: host.onError },
    reportError: host.onError,
    print: () => undefined,
    visualViewport: null,
    // There is no style sheet, and Happy DOM's cascade would take most of a query's time.
    getComputedStyle: (element: HTMLElement) => element.style,
    // Happy DOM takes a comma for "and".
    matchMedia: (query: string) =>
      matchMedia(
        query
          .split(',')
          .find((part) => matchMedia(part.trim()).matches)
          ?.trim() ?? query,
      ),
    ResizeObserver: createResizeObserver({ width, height: height * STAGE_SHARE }),
    URL: class extends URL {
      static override createObjectURL(blob: Blob): string {
        const url = `blob:${blobs.size}`
        blobs.set(url, blob)
        return url
      }
    },
    Worker: function (url: URL) {
      // Until a canvas has been painted, the stage shows the same marks as SVG.
      if (url.pathname.includes('paint-worker')) return { addEventListener() {}, postMessage() {} }
      const thread = createInProcessWorker(host.delay)
      host.onWorker(thread)
      thread.start()
      return thread.worker
    },
  }
  for (const [name, value] of Object.entries(stubs))
    Object.defineProperty(window, name, { value, configurable: true, writable: true })
  window.addEventListener('error', ({ error }) => host.onError(error))
  closeDialogsOnEscape(window)
  Object.assign(window.document, { fullscreenElement: null, fonts: new EventTarget() })
  window.document.documentElement.dataset.etcdscope = 'loading'
  window.document.body.innerHTML = '<div id="root"></div>'
  return { window, close: () => happy.happyDOM.close() }
}

let compiled: { readonly names: readonly string[]; readonly run: (...globals: unknown[]) => void } | undefined

/**
 * Runs the page's script with the window's properties as its globals. They are passed as arguments, so several pages can be open
 * at once, and the test keeps the real timers. The script is compiled only once.
 */
export function runPageScript(window: PageWindow, filename: string): void {
  if (compiled === undefined) {
    const builtIns = runInNewContext('globalThis') as object
    const names = Object.getOwnPropertyNames(window).filter(
      (name) => ['Date', 'console'].includes(name) || !(name in builtIns),
    )
    const run = compileFunction(readFileSync(filename, 'utf8'), ['globalThis', ...names], { filename })
    compiled = { names, run: run as () => void }
  }
  compiled.run(window, ...compiled.names.map((name): unknown => Reflect.get(window, name)))
}

function createTimers(clock: Clock) {
  const { setTimeout, clearTimeout, setInterval, clearInterval, setImmediate, Date } = clock
  const performance = clock.performance as Performance
  return {
    ...{ setTimeout, clearTimeout, setInterval, clearInterval, setImmediate, Date, performance },
    queueMicrotask,
    requestAnimationFrame: (callback: FrameRequestCallback) =>
      setTimeout(() => callback(performance.now()), FRAME_MS - (clock.now % FRAME_MS)),
    // Libraries pass 0 or -1 for no frame, about which the clock would warn.
    cancelAnimationFrame: (id: number) => id > 0 && clearTimeout(id),
  }
}

/** Nothing is laid out, so every element that the page measures is as large as a stage. */
function createResizeObserver(contentRect: { width: number; height: number }) {
  return class {
    private readonly callback: (entries: readonly object[]) => void

    constructor(callback: (entries: readonly object[]) => void) {
      this.callback = callback
    }
    observe(target: Element): void {
      queueMicrotask(() => this.callback([{ target, contentRect }]))
    }
    unobserve(): void {}
    disconnect(): void {}
  }
}

let site: Promise<PrerenderedSite> | undefined

/** Renders a file of the built site, such as a prebuilt story. */
async function fetchSiteFile({ pathname }: URL, onError: WindowHost['onError']): Promise<Response> {
  site ??= import('../../../src/node/prerender/site-files.ts').then((files) => files.loadPrerenderedSite(''))
  const content = (await site).renderFile(pathname.slice(1))
  if (content === null) onError(new Error(`The site has no ${pathname}.`))
  return new Response(content as BodyInit | null, { status: content === null ? 404 : 200 })
}

function closeDialogsOnEscape(window: PageWindow): void {
  const onKeyDown = (event: KeyboardEvent): void => {
    const dialog = window.document.querySelector<globalThis.HTMLDialogElement>('dialog[open]')
    if (event.key === 'Escape') queueMicrotask(() => event.defaultPrevented || dialog?.close())
  }
  window.addEventListener('keydown', onKeyDown, { capture: true })
}

// All windows share these classes.
Object.assign(HappyElement.prototype, { showPopover() {} })
for (const name of ['Expanded', 'Pressed'])
  Object.defineProperty(HappyElement.prototype, `aria${name}`, {
    get(this: Element) {
      return this.getAttribute(`aria-${name.toLowerCase()}`)
    },
  })
// Without a layout, every element counts as a line of its own.
Object.defineProperty(HappyElement.prototype, 'innerText', {
  get(this: Element) {
    const read = (node: Node): string => node.nodeValue ?? `\n${Array.from(node.childNodes, read).join('')}\n`
    return read(this).trim()
  },
})
Object.assign(HTMLCanvasElement.prototype, { transferControlToOffscreen: () => ({}) })
Object.assign(HTMLDialogElement.prototype, {
  showModal(this: globalThis.HTMLDialogElement) {
    this.open = true
    this.querySelector<HTMLElement>('a, button, input, select, textarea')?.focus()
  },
})
