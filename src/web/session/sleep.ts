/**
 * An embed sleeps while its frame is scrolled out of view: playback is suspended and the frame loop stops, so it costs
 * the host page nothing. A page that is not in a frame never sleeps.
 */

const listeners = new Set<() => void>()
let isOffScreen = false
let wakeLocks = 0

export function isAsleep(): boolean {
  return isOffScreen && wakeLocks === 0
}

/** Calls `listener` whenever `isAsleep` changes. Returns an unsubscribe function. */
export function subscribeToSleep(listener: () => void): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

/** Prevents sleep until the returned function is called, once. For playback with an end that a caller awaits. */
export function keepAwake(): () => void {
  update(() => wakeLocks++)
  return () => update(() => wakeLocks--)
}

/** Starts watching whether this frame is in the top-level viewport, which also works across origins. */
export function sleepWhileOffScreen(): void {
  if (window.parent === window) return
  new IntersectionObserver((entries) =>
    update(() => (isOffScreen = entries.at(-1)?.isIntersecting === false)),
  ).observe(document.documentElement)
}

function update(change: () => unknown): void {
  const before = isAsleep()
  change()
  if (isAsleep() !== before) for (const listener of listeners) listener()
}
