import { selectPlaybackMode } from '../../session/machines/modes.ts'
import type { Session } from '../../session/session.ts'
import { END_OF_INSTANT_SEQ } from '../../../model/position.ts'
import { frameIndexAt } from '../../session/store/reducers.ts'
import { subscribeToAnimationFrame, setFrameLoopDelay } from '../kit/frame-loop.ts'
import { PLAYHEAD_UPDATE_MS } from '../kit/use-playhead-effect.ts'
import { isInEventLog } from '../../../model/events/event-display.ts'

/** Polling interval while nothing moves or the next frame is not loaded yet. */
const IDLE_POLL_MS = 50
/** Minimum time between main-thread updates while the paint worker is active. Closer events are shown together. */
const MIN_SLEEP_MS = 100

/**
 * Advances playback once per animation frame, and returns a function that stops the loop.
 *
 * `paint` is called in each frame of playback. It returns true if the paint worker is drawing, in which case the main
 * thread sleeps until the next event or periodic tick.
 */
export function startFrameLoop(session: Session, paint: (nowMs: number) => boolean): () => void {
  return subscribeToAnimationFrame((nowMs) => {
    session.frame(nowMs)
    if (session.clock().isAdvancing) setFrameLoopDelay(paint(nowMs) ? sleepDuration(session, nowMs) : null)
    else
      setFrameLoopDelay(selectPlaybackMode(session.modes.getSnapshot()) === 'scrubbing' ? null : IDLE_POLL_MS)
  }, 'move')
}

function sleepDuration(session: Session, nowMs: number): number {
  // A plan changes the tempo at the end of each phase, which is not an event.
  if (session.clock().tempo !== 1) return MIN_SLEEP_MS
  const beat = PLAYHEAD_UPDATE_MS - (nowMs % PLAYHEAD_UPDATE_MS)
  const due = Math.max(MIN_SLEEP_MS, msUntilNextFrame(session))
  return Math.min(due, beat < MIN_SLEEP_MS ? beat + PLAYHEAD_UPDATE_MS : beat)
}

/** Returns the real time in ms until the playhead reaches the next frame that has more than heartbeats. */
function msUntilNextFrame(session: Session): number {
  const { at, speed, tempo } = session.clock()
  const { frames } = session.store.getState().run
  const coming = frames.slice(frameIndexAt(frames, { at: Math.floor(at), seq: END_OF_INSTANT_SEQ }) + 1)
  const next = coming.find(({ events }) => events.some(isInEventLog)) ?? coming.at(-1)
  if (next === undefined) return IDLE_POLL_MS
  return speed === 'auto'
    ? (session.viewMs(next.pos.at) - session.viewMs(at)) / tempo
    : (next.pos.at - at) / (1000 * speed)
}
