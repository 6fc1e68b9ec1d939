/** Waits until a page has stopped changing, so that a check of its layout runs once, on the picture that stays. */
import { expect, type BrowserContext, type Frame, type Page, type Request } from '@playwright/test'

/** Longer than the timers that throttle the page's texts and panels. It does not cover the tour, a debounced editor or the track's length. */
const QUIET_MS = 260
const TIMEOUT_MS = 120_000

interface Activity {
  /** The number of things that have begun and not ended. */
  pending: number
  /** The number of things that have ended. */
  finished: number
}

declare global {
  /** The messages that the page awaits from its simulation workers. */
  var workerActivity: Activity
}

const networkActivity = new WeakMap<Page, { readonly pending: Set<Request>; finished: number }>()

/** Starts to count the requests that the context's pages send to the network and to their workers. */
export async function trackActivity(context: BrowserContext): Promise<void> {
  for (const page of context.pages()) trackNetwork(page)
  context.off('page', trackNetwork).on('page', trackNetwork)
  await context.addInitScript(trackWorkers)
}

/**
 * Resolves when a page, or a figure's frame in it, is paused, awaits nothing, and has not changed while its short timers ran
 * out. Timers fire in order, so this holds on a slow machine too. The page's clock must be running.
 */
export async function waitForQuiet(page: Page, frame: Frame = page.mainFrame()): Promise<void> {
  const network = networkActivity.get(page)!
  const listActivity = async (): Promise<readonly string[]> => {
    const { finished } = network
    const watch = await frame.evaluateHandle(watchPage, QUIET_MS)
    // A worker that is reading ahead posts a batch before it gets to a timer. One that has been terminated rejects.
    await Promise.allSettled(
      page.workers().map((worker) => worker.evaluate('new Promise((done) => setTimeout(done))')),
    )
    return [
      ...(await watch.evaluate(({ stop }) => stop())),
      ...Array.from(network.pending, (request) => request.url()),
      ...(network.finished === finished ? [] : ['a download']),
    ]
  }
  await expect
    .poll(listActivity, { message: 'the page’s activity', intervals: [0], timeout: TIMEOUT_MS })
    .toEqual([])
}

function trackNetwork(page: Page): void {
  if (networkActivity.has(page)) return
  const network = { pending: new Set<Request>(), finished: 0 }
  const finish = (request: Request): void =>
    void (network.finished += Number(network.pending.delete(request)))
  networkActivity.set(page, network)
  page.on('requestfinished', finish).on('requestfailed', finish)
  // Playwright reports no end for the requests of a document or a worker that is gone.
  page.on('request', (request) => {
    if (request.isNavigationRequest()) network.pending.clear()
    if (request.resourceType() !== 'font' && !request.url().includes('worker')) network.pending.add(request)
  })
}

/** Watches for `ms`, and then until `stop`, which lists the activity. Runs in the browser, so it must be self-contained. */
async function watchPage(ms: number): Promise<{ readonly stop: () => Promise<readonly string[]> }> {
  const render = async (): Promise<void> => {
    await document.fonts.ready
    await new Promise(requestAnimationFrame)
    // Background tasks run only after React's.
    await scheduler.postTask(() => undefined, { priority: 'background' })
  }
  await window.etcdscope?.ready().catch(() => undefined)
  await render()
  const { finished } = workerActivity
  let hasMutated = false
  const observer = new MutationObserver(() => (hasMutated = true))
  observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true })
  await new Promise((resolve) => setTimeout(resolve, ms))
  const stop = async (): Promise<readonly string[]> => {
    await render()
    observer.disconnect()
    const activity = {
      loading: document.documentElement.dataset.etcdscope === 'loading',
      playback: document.querySelector('[data-testid=stage] canvas') !== null,
      rendering: hasMutated,
      'a worker': workerActivity.pending > 0 || workerActivity.finished !== finished,
      // An animation that repeats only draws attention.
      'an animation': document
        .getAnimations()
        .some(({ playState, effect }) => playState === 'running' && effect?.getTiming().iterations === 1),
    }
    return Object.entries(activity).flatMap(([name, isActive]) => (isActive ? name : []))
  }
  return { stop }
}

/** Runs in the browser, so it must be self-contained. */
function trackWorkers(): void {
  const activity = (globalThis.workerActivity ??= { pending: 0, finished: 0 })
  // A figure talks to its page's workers through ports.
  const ports = new WeakSet<MessagePort>()
  MessagePort.prototype.postMessage = new Proxy(Reflect.get(MessagePort.prototype, 'postMessage'), {
    apply(post, port: MessagePort, args: [{ kind?: string } | null]) {
      if (args[0]?.kind === 'request' && !ports.has(port)) {
        ports.add(port)
        port.addEventListener('message', ({ data }: MessageEvent<{ kind: string }>) => {
          if (['done', 'failed'].includes(data.kind)) activity.pending--
          activity.finished++
        })
      }
      if (args[0]?.kind === 'request') activity.pending++
      Reflect.apply(post, port, args)
    },
  })
  globalThis.Worker = new Proxy(Worker, {
    construct(Native, args: ConstructorParameters<typeof Worker>) {
      const worker = new Native(...args)
      if (String(args[0]).includes('paint-worker')) return worker
      let pending = 0
      const count = (change: number): void => {
        pending += change
        activity.pending += change
        if (change < 0) activity.finished++
      }
      // The first message says that the worker is ready.
      count(1)
      worker.addEventListener('message', ({ data }: MessageEvent<{ kind: string }>) => {
        if (['ready', 'done', 'failed'].includes(data.kind)) count(-1)
        // Frames ahead of the playhead refine the pacing, and with it a paused picture.
        else activity.finished++
      })
      worker.postMessage = (message: { kind: string } | null, transfer?: object) => {
        if (message?.kind === 'request') count(1)
        Native.prototype.postMessage.call(worker, message, transfer)
      }
      worker.terminate = () => {
        count(-pending)
        Native.prototype.terminate.call(worker)
      }
      return worker
    },
  })
}
