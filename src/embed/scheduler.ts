/** Decides which of a page's figures have a frame. Each frame runs a simulation, so there are only a few at a time. */

const MAX_ALIVE = 3
/** How close a figure must be to load. `scrollMargin` covers scrolling elements and slides, and adds to `rootMargin`. */
const NEAR = { rootMargin: '600px', scrollMargin: '600px 100%' }
/** No event reports a change of opacity or visibility, so a figure in the viewport checks them at this interval. */
const VISIBILITY_CHECK_MS = 200
/** No figure loads while the page moves more than `FAST_SCROLL_PX` in `SETTLE_MS`. */
const SETTLE_MS = 100
const FAST_SCROLL_PX = 100

/**
 * Where a figure is, by rising claim to a frame. It is `inView` if it shows at least half of what the viewport can. One
 * that is in the viewport but invisible, as on the next slide, is `near`.
 */
const POSITIONS = ['away', 'near', 'atEdge', 'inView'] as const
export type Position = (typeof POSITIONS)[number]

export function isSeen(position: Position): boolean {
  return position === 'atEdge' || position === 'inView'
}

export interface Candidate {
  readonly position: Position
  /** Whether it has a frame, even one that is still loading or being saved. */
  readonly isAlive: boolean
  /** Whether its frame is loading, and has not stalled. */
  readonly isLoading: boolean
  /** Whether it has the focus or a pending call. */
  readonly isInUse: boolean
  /** When it last came into view, or further into it, on the clock of `performance.now()`. 0 if it never has. */
  readonly arrivedMs: number
  /** When it was last loaded or called, on the same clock. */
  readonly lastUsedMs: number
}

export interface ScheduledFigure extends Candidate {
  readonly element: Element
  readonly hasFailed: boolean
  moveTo(position: Position): void
  /** Reports whether it is in view, but others have all the frames. */
  setLeftOut(isLeftOut: boolean): void
  load(): void
  /** May finish later, and then calls `reschedule`. */
  unload(): void
}

function claim({ isInUse, position }: Candidate): number {
  return isInUse ? POSITIONS.length : POSITIONS.indexOf(position)
}

/**
 * Returns the figures that should have a frame. Spare frames go to the neighbors of the figure that came into view last,
 * one of which is next, whichever way the reader is going.
 * @param figures In document order.
 */
export function chooseAlive<T extends Candidate>(figures: readonly T[]): readonly T[] {
  const [latest] = figures.toSorted(
    (a, b) => Number(isSeen(b.position)) - Number(isSeen(a.position)) || b.arrivedMs - a.arrivedMs,
  )
  const distance = (figure: T): number =>
    figure.isInUse || isSeen(figure.position)
      ? 0
      : Math.abs(figures.indexOf(figure) - figures.indexOf(latest ?? figure))
  return figures
    .filter((figure) => figure.isAlive || claim(figure) > 0)
    .sort(
      (a, b) =>
        claim(b) - claim(a) ||
        distance(a) - distance(b) ||
        Number(b.isAlive) - Number(a.isAlive) ||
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
  let inViewport: Position | null = null
  let timer: ReturnType<typeof setTimeout> | undefined
  const update = (): void => {
    clearTimeout(timer)
    if (inViewport !== null) timer = setTimeout(update, VISIBILITY_CHECK_MS)
    const position = inViewport !== null && isVisible(figure.element) ? inViewport : isNear ? 'near' : 'away'
    if (position === figure.position) return
    figure.moveTo(position)
    reschedule()
  }
  const observe = (options: IntersectionObserverInit, note: (entry: IntersectionObserverEntry) => void) => {
    const observer = new IntersectionObserver((entries) => {
      entries.forEach(note)
      update()
    }, options)
    observer.observe(figure.element)
    signal.addEventListener('abort', () => observer.disconnect())
  }
  observe(NEAR, ({ isIntersecting }) => (isNear = isIntersecting))
  observe({ threshold: [0, 0.1, 0.2, 0.3, 0.4, 0.5] }, (entry) => {
    const isMostlyShown = entry.intersectionRatio >= 0.5 || entry.intersectionRect.height >= innerHeight / 2
    inViewport = entry.isIntersecting ? (isMostlyShown ? 'inView' : 'atEdge') : null
    // A figure that starts out in view was not scrolled to, so it only waits for the others' positions.
    if (isNew && inViewport !== null) setTimeout(assignFrames)
    isNew = false
  })
  figures.add(figure)
  signal.addEventListener('abort', () => {
    clearTimeout(timer)
    figures.delete(figure)
    reschedule()
  })
}

/** Safari before 17.4 lacks `checkVisibility`. */
function isVisible(element: Partial<Element>): boolean {
  return element.checkVisibility?.({ opacityProperty: true, visibilityProperty: true }) ?? true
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
  const candidates = [...figures]
    .filter(({ hasFailed }) => !hasFailed)
    .sort((a, b) =>
      a.element.compareDocumentPosition(b.element) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1,
    )
  const chosen = chooseAlive(candidates)
  for (const figure of candidates) if (figure.isAlive && !chosen.includes(figure)) figure.unload()
  for (const figure of candidates) figure.setLeftOut(figure.position === 'inView' && !chosen.includes(figure))
  for (const figure of chosen) if (canLoad(figure, candidates)) figure.load()
}
