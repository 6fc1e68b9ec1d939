import { isAsleep, subscribeToSleep } from '../../session/sleep.ts'

/**
 * Subscribes to the page's single animation loop, which runs `move` callbacks before `follow` callbacks. It ticks once
 * per animation frame, or after the delay set by `setFrameLoopDelay`, while it has subscribers and the page is not
 * asleep. Returns an unsubscribe function.
 */
export function subscribeToAnimationFrame(
  callback: (nowMs: number) => void,
  phase: 'move' | 'follow' = 'follow',
): () => void {
  const set = phase === 'move' ? movers : followers
  set.add(callback)
  if (movers.size + followers.size === 1) schedule()
  return () => {
    set.delete(callback)
    if (movers.size + followers.size === 0) stop()
  }
}

/**
 * Sets the delay in milliseconds before the loop's next tick, or null for the next animation frame. Called by the code
 * that moves the playhead.
 */
export function setFrameLoopDelay(ms: number | null): void {
  delayMs = ms
}

const movers = new Set<(nowMs: number) => void>()
const followers = new Set<(nowMs: number) => void>()
let delayMs: number | null = null
let frame = 0
let timer: ReturnType<typeof setTimeout> | undefined

subscribeToSleep(schedule)

function schedule(): void {
  stop()
  if (movers.size + followers.size === 0 || isAsleep()) return
  if (delayMs === null) frame = requestAnimationFrame(tick)
  else timer = setTimeout(() => tick(performance.now()), delayMs)
}

function stop(): void {
  cancelAnimationFrame(frame)
  clearTimeout(timer)
}

function tick(nowMs: number): void {
  try {
    for (const callback of movers) callback(nowMs)
    for (const callback of followers) callback(nowMs)
  } finally {
    schedule()
  }
}
