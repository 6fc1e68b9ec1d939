/** Decides when each of a page's figures gets its frame, which it then keeps. */

/** How close a figure must be to load. `scrollMargin` covers scrolling elements and slides, and adds to `rootMargin`. */
const NEAR = { rootMargin: '600px', scrollMargin: '600px 100%' }
/** No event reports a change of opacity or visibility, so a figure in the viewport checks them at this interval. */
const VISIBILITY_CHECK_MS = 200
/** No figure loads while the page moves more than `FAST_SCROLL_PX` in `SETTLE_MS`. */
const SETTLE_MS = 100
const FAST_SCROLL_PX = 100

/**
 * Where a figure is, by rising claim to load. It is `inView` if it shows at least half of what the viewport can. One
 * that is in the viewport but invisible, as on the next slide, is `near`.
 */
const POSITIONS = ['away', 'near', 'atEdge', 'inView'] as const
export type Position = (typeof POSITIONS)[number]

export function isSeen(position: Position): boolean {
  return position === 'atEdge' || position === 'inView'
}

export interface Candidate {
  readonly position: Position
  /** A `stalled` figure has been loading for so long that the others no longer wait for it. */
  readonly phase: 'idle' | 'loading' | 'stalled' | 'live' | 'failed'
  /** Whether a call or a press is waiting for it. */
  readonly isCalled: boolean
}

export interface ScheduledFigure extends Candidate {
  readonly element: Element
  moveTo(position: Position): void
  load(): void
}

function claim({ isCalled, position }: Candidate): number {
  return isCalled ? POSITIONS.length : POSITIONS.indexOf(position)
}

/**
 * Returns the figures to load now. Frames share the network and the CPU, so they load one at a time, and only a stronger
 * claim or a call does not wait.
 * @param figures In document order.
 */
export function chooseToLoad<T extends Candidate>(figures: readonly T[]): readonly T[] {
  const waiting = figures.filter(({ phase }) => phase === 'idle').sort((a, b) => claim(b) - claim(a))
  const loading = Math.max(0, ...figures.filter(({ phase }) => phase === 'loading').map(claim))
  return waiting.filter((figure, i) => figure.isCalled || (i === 0 && claim(figure) > loading))
}

const figures = new Set<ScheduledFigure>()
let isWaiting = false

/** Tracks a figure's position, and loads it, until `signal` aborts. */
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
    if (isNew && inViewport !== null) setTimeout(loadFigures)
    isNew = false
  })
  figures.add(figure)
  signal.addEventListener('abort', () => {
    clearTimeout(timer)
    figures.delete(figure)
    reschedule()
  })
}

function isVisible(element: Element): boolean {
  return element.checkVisibility({ checkOpacity: true, checkVisibilityCSS: true })
}

/** Loads the next figures: at once if a call is waiting for one, and otherwise when the page has stopped scrolling fast. */
export function reschedule(): void {
  if ([...figures].some(({ isCalled, phase }) => isCalled && phase === 'idle')) queueMicrotask(loadFigures)
  if (isWaiting) return
  isWaiting = true
  const nearby = [...figures].find(({ position }) => position !== 'away')
  const measureTop = (): number => nearby?.element.getBoundingClientRect().top ?? 0
  const before = measureTop()
  setTimeout(() => {
    isWaiting = false
    const hasArrived = nearby === undefined && [...figures].some(({ position }) => position !== 'away')
    if (hasArrived || Math.abs(measureTop() - before) > FAST_SCROLL_PX) reschedule()
    else loadFigures()
  }, SETTLE_MS)
}

function loadFigures(): void {
  const ordered = [...figures].sort((a, b) =>
    a.element.compareDocumentPosition(b.element) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1,
  )
  for (const figure of chooseToLoad(ordered)) figure.load()
}
