import type { PlayheadClock } from '../../../session/playback/clock.ts'
import type { Flight, MemberView } from '../../../../model/protocol/view/world.ts'
import type { MemberTimerState } from '../../../scene/role-ring.ts'
import type { FontSource, PaintWorkerResponse, PaintWorkerScene, PaintWorkerRequest } from './messages.ts'
import painterUrl from './painter.ts?worker&url'

/**
 * The main thread's current scene, with complete member views. Only their animated fields are sent to the paint worker.
 */
export type MainThreadScene = Omit<PaintWorkerScene, 'members'> & { readonly members: readonly MemberView[] }

const CLOCK_SYNC_MS = 300

/**
 * Starts a worker that paints the animation on `canvas`, which the main thread can no longer use. Resolves to null if
 * the worker cannot paint, in which case the main thread continues to.
 */
export function startPaintThread(canvas: HTMLCanvasElement): Promise<PaintThread | null> {
  return new Promise((resolve) => {
    let worker: Worker
    try {
      worker = new Worker(painterUrl, import.meta.env.DEV ? { type: 'module' } : {})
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
 * The main thread's handle to the paint worker. The worker's canvas is visible (`isLive`) only during playback. While
 * paused or scrubbing, the main thread paints its own canvas synchronously.
 */
export class PaintThread {
  isLive = false
  private readonly worker: Worker
  private readonly canvas: HTMLCanvasElement
  private sent: Partial<MainThreadScene> = {}
  private flights: ReadonlyMap<number, Flight> | null = null
  private lastSyncMs = -Infinity
  private isActive = false
  private lastAckId = 0

  constructor(worker: Worker, canvas: HTMLCanvasElement) {
    this.worker = worker
    this.canvas = canvas
    worker.addEventListener('message', ({ data }: MessageEvent<PaintWorkerResponse>) => {
      if (data.kind === 'shown' && data.ackId === this.lastAckId && this.isActive) this.swap(true)
    })
    worker.addEventListener('error', () => this.deactivate())
  }

  /** Returns whether the worker is on screen and needs no update, not even a clock sync. */
  isUpToDate(
    { members, clients }: Pick<MainThreadScene, 'members' | 'clients'>,
    flights: ReadonlyMap<number, Flight>,
    { frameMs }: PlayheadClock,
  ): boolean {
    const { sent } = this
    const known = members === sent.members && clients === sent.clients && flights === this.flights
    return this.isLive && known && frameMs - this.lastSyncMs < CLOCK_SYNC_MS
  }

  /**
   * Sends the worker what has changed during playback, and the clock periodically. Shows its canvas once it has
   * painted.
   */
  update(now: MainThreadScene, flights: ReadonlyMap<number, Flight>, clock: PlayheadClock): void {
    const begins = !this.isActive
    const scene = this.sceneChanges(now)
    const resetFlights = begins || this.flights === null
    const newFlights = resetFlights || flights !== this.flights ? this.newFlights(flights, resetFlights) : []
    if (
      !begins &&
      scene === null &&
      newFlights.length === 0 &&
      clock.frameMs - this.lastSyncMs < CLOCK_SYNC_MS
    )
      return
    this.lastSyncMs = clock.frameMs
    this.flights = flights
    this.isActive = true
    this.worker.postMessage({
      clock,
      ...(scene === null ? {} : { scene }),
      ...(resetFlights ? { resetFlights } : {}),
      ...(newFlights.length === 0 ? {} : { flights: newFlights }),
      ...(begins ? { ackId: ++this.lastAckId } : {}),
    } satisfies PaintWorkerRequest)
  }

  /** Hands painting back to the main thread when playback stops. */
  deactivate(clock?: PlayheadClock): void {
    if (!this.isActive) return
    this.isActive = false
    this.swap(false)
    if (clock !== undefined) this.worker.postMessage({ clock } satisfies PaintWorkerRequest)
  }

  stop(): void {
    this.deactivate()
    this.worker.terminate()
  }

  private swap(live: boolean): void {
    this.isLive = live
    this.canvas.style.visibility = live ? 'visible' : 'hidden'
    const mainCanvas = this.canvas.previousElementSibling
    if (mainCanvas instanceof HTMLElement) mainCanvas.style.visibility = live ? 'hidden' : 'visible'
  }

  /** Returns the scene fields that have changed since the last update, or null if there are none. */
  private sceneChanges(now: MainThreadScene): Partial<PaintWorkerScene> | null {
    const changed = (Object.keys(now) as (keyof MainThreadScene)[]).filter(
      (key) => now[key] !== this.sent[key],
    )
    if (changed.length === 0) return null
    const members = this.sent.members
    const same = members?.length === now.members.length && now.members.every((one, i) => one === members[i])
    this.sent = now
    const { members: all, ...deactivate } = now
    const sceneChanges: Partial<PaintWorkerScene> = Object.fromEntries(
      Object.entries(deactivate).filter(([key]) => changed.includes(key as keyof MainThreadScene)),
    )
    return same
      ? changed.length === 1 && changed[0] === 'members'
        ? null
        : sceneChanges
      : { ...sceneChanges, members: all.map(toTimedMember) }
  }

  private newFlights(flights: ReadonlyMap<number, Flight>, all: boolean): readonly Flight[] {
    const known = this.flights
    return all || known === null
      ? [...flights.values()]
      : [...flights.values()].filter((flight) => known.get(flight.id) !== flight)
  }
}

function toTimedMember({
  name,
  status,
  isVoter,
  isLearner,
  role,
  term,
  timer,
  quorumCheck,
  commit,
}: MemberView): MemberTimerState {
  return { name, status, isVoter, isLearner, role, term, timer, quorumCheck, commit }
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
