import type { SimMicros } from '../../../model/position.ts'
import { selectPlaybackMode } from '../../../web/session/machines/modes.ts'
import type { Session } from '../../../web/session/session.ts'
import type { RemoteRequest } from '../model/remote-requests.ts'
import { useLiveStore } from './live-store.ts'

/** The part that is played of a stream, such as a watch, or of a request without a response. */
const MAX_OPEN_MICROS: SimMicros = 300_000
/** Playback pauses this long after the end of a request. */
const TAIL_MICROS: SimMicros = 5000

const POLL_MILLIS = 50

let stopWatching = (): void => undefined

/** Seeks to a request, plays it in slow motion, and pauses on its result. */
export async function playRequest(
  session: Session,
  { request, sentAt, doneAt, state }: RemoteRequest,
): Promise<void> {
  const { store, modes } = session
  stopWatching()
  useLiveStore.getState().controls?.leave()
  session.pause()
  const isStream = state === 'listening' || state === 'canceled'
  const endsAt = doneAt === null || isStream ? Math.min(doneAt ?? Infinity, sentAt + MAX_OPEN_MICROS) : doneAt
  await session.pickRequest({ request, sentAt, endsAt })
  session.chooseSpeed('auto')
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
