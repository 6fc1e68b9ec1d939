/** Opens the real page, with its session and worker host, on a DOM in Node. See "Component tests" in CONTRIBUTING.md. */
import { createClock } from '@sinonjs/fake-timers'
import { configure, queries, type BoundFunctions } from '@testing-library/dom'
import '@testing-library/jest-dom/vitest'
import { userEvent, type Options, type UserEvent } from '@testing-library/user-event'
import { Storage } from 'happy-dom'
import { setImmediate } from 'node:timers/promises'
import { stripVTControlCharacters } from 'node:util'
import { inject, onTestFinished } from 'vitest'

import type { Etcdscope } from '../../../src/embed/api.d.ts'
import { listPendingLoads, type InProcessWorker } from '../in-process-worker.ts'
import { createPageWindow, FRAME_MS, runPageScript, type Device, type PageWindow } from './page-window.ts'
import { TabHistory } from './tab-history.ts'

const SITE = 'http://localhost/'
/** The page's time that passes after each action, in milliseconds. It lets throttled texts and panels catch up. */
const PAUSE_MS = 300
/** The page's time after which `runUntil` gives up. */
const LIMIT_MS = 120_000
/** The number of tasks in one instant that counts as an endless loop. */
const MAX_TASKS = 10_000

export const DESKTOP: Device = { width: 1440, height: 900, hasTouch: false, reducedMotion: false }
export const PHONE: Device = { width: 390, height: 844, hasTouch: true, reducedMotion: false }

export interface PageOptions extends Partial<Device> {
  /** By default, the user has been here before, and gets no tour. */
  readonly isFirstVisit?: boolean
  /** By default, the worker simulates ahead only during playback, because the next action would discard that work. */
  readonly readsAheadWhilePaused?: boolean
  /** Pass another page's `localStorage` to open a second tab in the same browser. */
  readonly localStorage?: globalThis.Storage
  /** The tab's own storage, such as a copy of another's for a duplicated tab. */
  readonly sessionStorage?: globalThis.Storage
}

/** Testing Library's queries, without `findBy…`, which waits in real time. */
type Queries = Omit<BoundFunctions<typeof queries>, `find${string}`>

/** A browser tab, with Testing Library's queries on its document. */
export type Page = Tab & Queries

/**
 * Opens a URL or its hash, such as `#t=6s&play=0`, and resolves when the page has loaded. The page closes with the test, and
 * an uncaught error in it fails the test.
 */
export async function openPage(url = '', options: PageOptions = {}): Promise<Page> {
  const tab = new Tab(new URL(url, SITE).href, options)
  onTestFinished(() => tab.close())
  await tab.reload()
  const bound = Object.entries(queries).map(([name, query]) => [
    name,
    (...args: unknown[]): unknown => Reflect.apply(query, null, [tab.document.body, ...args]),
  ])
  return Object.assign(tab, Object.fromEntries(bound) as Queries)
}

/** Each tab's clock starts a day after that of the one before, so what it stores is the latest. */
let openedTabs = 0

/**
 * The page's clock stands still between calls. Each action resolves when the page and its worker have nothing left to do and
 * `PAUSE_MS` have passed, so a test can assert at once, and every run sees the same states.
 */
class Tab {
  private readonly options: PageOptions
  window!: PageWindow
  /** The pointer and the keyboard, from user-event. */
  user!: UserEvent
  readonly localStorage: globalThis.Storage
  readonly sessionStorage: globalThis.Storage
  /** The files that the page has saved, oldest first. */
  readonly downloads: Blob[] = []
  /** The URLs of other documents and new tabs that the page has opened. They are not loaded. */
  readonly openedUrls: string[] = []
  /** Called after each frame, with the milliseconds that it took. */
  onFrame: ((ms: number) => void) | null = null

  private readonly workers: InProcessWorker[] = []
  private readonly clock = createClock(Date.UTC(2025, 0, ++openedTabs))
  private readonly history: TabHistory
  private readonly errors: unknown[] = []
  /** The slices of read-ahead that wait for playback. */
  private readonly slices: (() => void)[] = []
  private held: { readonly channel: string; readonly deliveries: (() => void)[] } | null = null
  private closeWindow = (): Promise<void> => Promise.resolve()
  private isReloading = false

  constructor(url: string, options: PageOptions) {
    this.options = options
    const fireHashChange = () => this.window.dispatchEvent(new this.window.Event('hashchange'))
    this.history = new TabHistory(url, () => this.clock.setTimeout(fireHashChange, 0))
    this.localStorage = options.localStorage ?? new Storage()
    this.sessionStorage = options.sessionStorage ?? new Storage()
    if (options.isFirstVisit !== true && options.localStorage === undefined)
      this.localStorage.setItem('etcdscope.shows', 'all')
  }

  get document(): Document {
    return this.window.document
  }

  /** The URL's hash with its `#`, or an empty string. */
  get hash(): string {
    return this.history.location.hash
  }

  /** Every URL that the page has written, as a browser lists them among the visited pages. */
  get writtenUrls(): readonly string[] {
    return this.history.written
  }

  /** The public API, for reading. Make changes through `call`. */
  get api(): Etcdscope {
    return this.window.etcdscope!
  }

  /** Runs an action other than the user's, such as a call of the public API, and runs the clock until its promise settles. */
  async call<T>(action: (api: Etcdscope) => T): Promise<Awaited<T>> {
    let isSettled = false
    const result = Promise.resolve(action(this.api))
    void Promise.allSettled([result]).then(() => (isSettled = true))
    await this.runUntil(() => isSettled)
    await this.runFor(PAUSE_MS)
    return result
  }

  /** Changes the URL's hash, as the address bar does. */
  goto(hash: string): Promise<void> {
    return this.call(() => this.history.navigate(hash))
  }

  goBack(): Promise<void> {
    return this.call(() => this.history.go(-1))
  }

  goForward(): Promise<void> {
    return this.call(() => this.history.go(1))
  }

  /** Loads the page again. The history and the storage stay. */
  reload(): Promise<void> {
    this.isReloading = true
    return this.runFor(PAUSE_MS)
  }

  /** Lets `ms` of the page's time pass. */
  async runFor(ms: number): Promise<void> {
    await this.settle()
    for (let left = ms; left > 0; left -= FRAME_MS) {
      this.clock.tick(Math.min(left, FRAME_MS))
      await this.settle()
      this.onFrame?.(Math.min(left, FRAME_MS))
    }
  }

  /** Runs frame by frame until `check` returns a truthy value, and resolves to it. Throws after `LIMIT_MS`. */
  async runUntil<T>(check: () => T): Promise<NonNullable<T>> {
    await this.settle()
    for (let ms = 0; ms <= LIMIT_MS; ms += FRAME_MS) {
      const result = check()
      if (result) return result
      await this.runFor(FRAME_MS)
    }
    throw new Error(`Still false after ${LIMIT_MS / 1000} s of the page's time: ${String(check)}`)
  }

  /** Makes the worker slow: holds its answers, or a long request after its first slice, until the returned function is called, even across a reload. */
  holdWorker(channel: 'to-page' | 'request' = 'to-page'): () => Promise<void> {
    const deliveries: (() => void)[] = []
    this.held = { channel, deliveries }
    return () =>
      this.call(async () => {
        for (const deliver of deliveries) await Promise.resolve().then(deliver)
        this.held = null
      })
  }

  readClipboard(): Promise<string> {
    return this.call(() => this.window.navigator.clipboard.readText())
  }

  async close(): Promise<void> {
    for (const { worker } of this.workers.splice(0)) worker.terminate()
    const closed = this.closeWindow()
    this.clock.reset()
    await closed
    if (this.errors.length > 0) throw this.errors.shift()
  }

  private async load(): Promise<void> {
    this.isReloading = false
    await this.close()
    const { window, close } = createPageWindow({
      ...DESKTOP,
      ...this.options,
      clock: this.clock,
      history: this.history,
      localStorage: this.localStorage,
      sessionStorage: this.sessionStorage,
      delay: (channel, deliver) => {
        if (channel === 'read-ahead' && this.options.readsAheadWhilePaused !== true) this.slices.push(deliver)
        else if (channel === this.held?.channel) this.held.deliveries.push(deliver)
        else queueMicrotask(deliver)
      },
      onWorker: (worker) => this.workers.push(worker),
      onDownload: (file) => this.downloads.push(file),
      onOpen: (url) => this.openedUrls.push(url),
      onReload: () => (this.isReloading = true),
      onError: (error) => this.errors.push(error),
    })
    this.window = window
    this.closeWindow = () => {
      this.closeWindow = () => Promise.resolve()
      window.dispatchEvent(new window.Event('pagehide'))
      return close()
    }
    this.user = this.createUser()
    runPageScript(window, inject('pageScript'))
  }

  private createUser(): UserEvent {
    // The page settles between two keys, and between the press and the release of a button.
    const options: Options = { document: this.document, advanceTimers: () => this.settle() }
    const actions = Object.entries(userEvent.setup(options)).map(([name, action]) => [
      name,
      async (...args: unknown[]) => {
        await Reflect.apply(action, null, args)
        await this.runFor(PAUSE_MS)
      },
    ])
    return Object.fromEntries(actions) as UserEvent
  }

  /** Runs everything that is due at the current time. The worker runs on microtasks, and React on the clock's immediates. */
  private async settle(): Promise<void> {
    for (let task = 0; task < MAX_TASKS; task++) {
      if (this.isReloading) await this.load()
      await setImmediate()
      if (this.errors.length > 0) throw this.errors.shift()
      const loads = listPendingLoads()
      if (loads.length > 0) await Promise.all(loads)
      else if (this.hasDueTimer()) this.clock.next()
      else if (this.slices.length > 0 && this.api.state().playing) this.slices.shift()?.()
      else return
    }
    throw new Error('The page keeps scheduling work without letting time pass.')
  }

  private hasDueTimer(): boolean {
    return [...(this.clock.timers?.values() ?? [])].some(({ callAt = 0 }) => callAt <= this.clock.now)
  }
}

// By default, a failed query prints each element's markup and the whole document, which is mostly the stage's SVG.
configure({ getElementError: (message) => new Error(listNamesOnly(message ?? '')) })

/** Shortens Testing Library's list of the page's elements to one line of names for each role. */
function listNamesOnly(message: string): string {
  return stripVTControlCharacters(message)
    .replaceAll(/\s*Name (".*"):\n\s*<[^]*?\/>\n/g, (_, name: string) => (name === '""' ? '' : ` ${name}`))
    .replaceAll(/\n *-{9,}/g, '')
}
