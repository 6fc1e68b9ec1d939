/** Decides which of a page's figures have a frame. Each frame runs a simulation, so there are only a few at a time. */

const MAX_ALIVE = 3
/** The distance from the viewport, in CSS pixels, at which a figure starts to load. */
const NEAR_PX = 400
/** No figure loads while the page moves more than `FAST_SCROLL_PX` in `SETTLE_MS`. */
const SETTLE_MS = 100
const FAST_SCROLL_PX = 100

/** Where a figure is, by rising claim to a frame. It is `inView` if it shows at least half of what the viewport can. */
const POSITIONS = ['away', 'near', 'atEdge', 'inView'] as const
export type Position = (typeof POSITIONS)[number]

export interface Candidate {
  readonly position: Position
  /** Whether it has a frame, even one that is still loading or being saved. */
  readonly isAlive: boolean
  readonly isLoading: boolean
  /** Whether it has the focus or a pending call. */
  readonly isInUse: boolean
  /** CSS pixels to the viewport, or 0 if they overlap. */
  readonly distance: number
  /** When it was last loaded or called, on the clock of `performance.now()`. */
  readonly lastUsedMs: number
}

export interface ScheduledFigure extends Candidate {
  readonly element: Element
  readonly hasFailed: boolean
  moveTo(position: Position): void
  load(): void
  /** May finish later, and then calls `reschedule`. */
  unload(): void
}

function claim({ isInUse, position }: Candidate): number {
  return isInUse ? POSITIONS.length : POSITIONS.indexOf(position)
}

/** Returns the figures that should have a frame. A frame is only given up for a stronger claim, so they never thrash. */
export function chooseAlive<T extends Candidate>(figures: readonly T[]): readonly T[] {
  return figures
    .filter((figure) => figure.isAlive || claim(figure) > 0)
    .sort(
      (a, b) =>
        claim(b) - claim(a) ||
        Number(b.isAlive) - Number(a.isAlive) ||
        a.distance - b.distance ||
        b.lastUsedMs - a.lastUsedMs,
    )
    .slice(0, MAX_ALIVE)
}

/** Frames share the network and the CPU, so they load one at a time. Only a stronger claim or a call does not wait. */
export function canLoad(figure: Candidate, figures: readonly Candidate[]): boolean {
  if (figure.isAlive || figures.filter(({ isAlive }) => isAlive).length >= MAX_ALIVE) return false
  return figure.isInUse || !figures.some((other) => other.isLoading && claim(other) >= claim(figure))
}

const figures = new Set<ScheduledFigure>()
let isWaiting = false

/** Tracks a figure's position, and loads and unloads it, until `signal` aborts. */
export function schedule(figure: ScheduledFigure, signal: AbortSignal): void {
  let isNew = true
  let isNear = false
  let visible: Position | null = null
  const observe = (options: IntersectionObserverInit, note: (entry: IntersectionObserverEntry) => void) => {
    const observer = new IntersectionObserver((entries) => {
      entries.forEach(note)
      figure.moveTo(visible ?? (isNear ? 'near' : 'away'))
      reschedule()
    }, options)
    observer.observe(figure.element)
    signal.addEventListener('abort', () => observer.disconnect())
  }
  observe({ rootMargin: `${NEAR_PX}px` }, ({ isIntersecting }) => (isNear = isIntersecting))
  observe({ threshold: [0, 0.1, 0.2, 0.3, 0.4, 0.5] }, (entry) => {
    const isMostlyShown = entry.intersectionRatio >= 0.5 || entry.intersectionRect.height >= innerHeight / 2
    visible = entry.isIntersecting ? (isMostlyShown ? 'inView' : 'atEdge') : null
    // A figure that starts out in view was not scrolled to, so it only waits for the others' positions.
    if (isNew && visible !== null) setTimeout(assignFrames)
    isNew = false
  })
  figures.add(figure)
  signal.addEventListener('abort', () => {
    figures.delete(figure)
    reschedule()
  })
}

/** Reassigns the frames: at once if a call is waiting for one, and otherwise when the page has stopped scrolling fast. */
export function reschedule(): void {
  if ([...figures].some(({ isInUse, isAlive }) => isInUse && !isAlive)) queueMicrotask(assignFrames)
  if (isWaiting) return
  isWaiting = true
  const nearby = [...figures].find(({ position }) => position !== 'away')
  const measureTop = (): number => nearby?.element.getBoundingClientRect().top ?? 0
  const before = measureTop()
  setTimeout(() => {
    isWaiting = false
    const hasArrived = nearby === undefined && [...figures].some(({ position }) => position !== 'away')
    if (hasArrived || Math.abs(measureTop() - before) > FAST_SCROLL_PX) reschedule()
    else assignFrames()
  }, SETTLE_MS)
}

function assignFrames(): void {
  const candidates = [...figures].filter(({ hasFailed }) => !hasFailed)
  const chosen = chooseAlive(candidates)
  for (const figure of candidates) if (figure.isAlive && !chosen.includes(figure)) figure.unload()
  for (const figure of chosen) if (canLoad(figure, candidates)) figure.load()
}
