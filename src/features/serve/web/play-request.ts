import type { SimMicros } from '../../../model/position.ts'
import { selectPlaybackMode } from '../../../web/session/machines/modes.ts'
import type { Session } from '../../../web/session/session.ts'
import type { RemoteRequest } from '../model/remote-requests.ts'
import { useLiveStore } from './live-store.ts'

/** The real time that a request takes if automatic pacing has no episode for it, as under heavy traffic. */
const SLOW_MOTION_MICROS = 5_000_000
/** The part of a long request, such as a watch, that sets the speed. */
const MAX_PACED_MICROS: SimMicros = 300_000
/** Playback pauses this long after the response, or after the start of a request that has none. */
const TAIL_MICROS: SimMicros = 5000

const POLL_MILLIS = 50

let stopWatching = (): void => undefined

/** Seeks to a request, plays it in slow motion, and pauses on its result. */
export async function playRequest(session: Session, { sentAt, doneAt, state }: RemoteRequest): Promise<void> {
  const { store, modes } = session
  stopWatching()
  useLiveStore.getState().controls?.leave()
  session.pause()
  const isStream = state === 'listening' || state === 'canceled'
  const endsAt =
    doneAt === null || isStream ? Math.min(doneAt ?? Infinity, sentAt + MAX_PACED_MICROS) : doneAt
  // Going to the end first makes the worker find the request's episode.
  await session.seek({ at: endsAt, seq: 0 })
  await session.seek({ at: sentAt - 1, seq: 0 })
  const isPaced = store
    .getState()
    .run.segments.some(({ keyEvents }) => keyEvents.some(({ event }) => event.at === sentAt))
  const speed = Math.min(endsAt - sentAt, MAX_PACED_MICROS) / SLOW_MOTION_MICROS
  session.chooseSpeed(
    isPaced || endsAt - sentAt > MAX_PACED_MICROS ? 'auto' : Math.max(0.001, Number(speed.toPrecision(1))),
  )
  if (store.getState().view.motion === 'reduced') return
  session.play()
  const { epoch } = store.getState().run
  const timer = setInterval(() => {
    if (store.getState().run.epoch !== epoch || selectPlaybackMode(modes.getSnapshot()) !== 'playing')
      stopWatching()
    else if (session.playhead() >= endsAt + TAIL_MICROS) session.pause()
  }, POLL_MILLIS)
  stopWatching = () => clearInterval(timer)
}
