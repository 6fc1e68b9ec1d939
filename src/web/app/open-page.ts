import { API_EVENTS, installApi } from '../api/js-api.ts'
import { listenToMessages } from '../api/post-message.ts'
import { createSession } from '../session/create-session.ts'
import { PRIVATE_OPEN, type Session } from '../session/session.ts'
import { keepProgress } from '../session/store/progress.ts'
import { remembered } from '../session/store/stored.ts'
import { readUrl } from './page-url.ts'
import { savedUndoStack, startRouter } from './router.ts'
import { startWorker } from './start-worker.ts'
import { followSigns } from './story-signs.ts'

/** Creates the session for the current URL, and connects it to the browser history and the public API. */
export function openPage(): Session {
  const first = readUrl(location.hash)
  const timeline = remembered('tape')
  const session = createSession({
    spawn: startWorker,
    recording: first.recording,
    at: first.at,
    undo: savedUndoStack(),
    view: {
      ...first.view,
      tape: timeline === null ? !first.isEmpty && first.route.page !== 'story' : timeline === 'open',
      plainLessons: remembered('lessons') !== 'all',
    },
    play: first.play,
    speed: first.url.speed ?? 'director',
  })
  listenToMessages(installApi(session, window), window, {
    allow: first.url.allow,
    // Only another file can put a `file:` page in a frame.
    ownOrigin: location.protocol === 'file:' ? 'null' : location.origin,
    closed: () => (session.store.getState().view.privateOpen ? PRIVATE_OPEN : null),
    events: API_EVENTS,
  })
  trackProgress(session)
  followSigns(session)
  startRouter(session, first)
  return session
}

/** Saves how far the user has come in each story of the guide. */
function trackProgress(session: Session): void {
  session.story.subscribe(({ context: { source, story, step, drawn, solved } }) => {
    if (source === null || source.kind === 'story' || story === null || drawn !== null) return
    keepProgress(source, step, story.task === null ? step === story.stops.length - 1 : solved !== null)
  })
}
