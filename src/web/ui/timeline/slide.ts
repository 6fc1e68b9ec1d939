/** An element's horizontal position on the timeline, in pixels. */
export interface TimelineElementPosition {
  readonly element: HTMLElement | null
  readonly x: number
}

/**
 * Moves elements to the positions in `keyframes[0]`, then animates them evenly through the remaining keyframes over
 * `ms`.
 *
 * The animation runs on the compositor, without layout, paint or script. Stationary elements snap to half pixels to
 * keep text sharp.
 */
export function animateTimelineElements(
  keyframes: readonly (readonly TimelineElementPosition[])[],
  ms: number,
): void {
  for (const [i, { element, ...from }] of (keyframes[0] ?? []).entries()) {
    if (element === null) continue
    const path = keyframes.map((positions) => positions[i] ?? from)
    if (path.every(({ x }) => Math.abs(x - from.x) < 0.01)) setStatic(element, from)
    else startAnimation(element, path.map(toTransform), ms)
  }
}

const animations = new WeakMap<HTMLElement, Animation>()

function startAnimation(element: HTMLElement, transform: string[], duration: number): void {
  const before = animations.get(element)
  animations.set(element, element.animate({ transform }, { duration, fill: 'forwards' }))
  before?.cancel()
}

function setStatic(element: HTMLElement, { x }: Omit<TimelineElementPosition, 'element'>): void {
  const value = toTransform({ x: Math.round(x * 2) / 2 })
  if (element.style.transform !== value) element.style.transform = value
  animations.get(element)?.cancel()
  animations.delete(element)
}

function toTransform({ x }: Omit<TimelineElementPosition, 'element'>): string {
  return `translateX(${x.toFixed(2)}px)`
}
