import { API_EVENTS, installApi } from '../api/js-api.ts'
import { servePostMessageApi } from '../api/post-message.ts'
import { createSession } from '../session/create-session.ts'
import { PRIVATE_DATA_OPEN_MESSAGE, type Session } from '../session/session.ts'
import { saveGuideProgress } from '../session/store/progress.ts'
import { readStored } from '../session/store/browser-storage.ts'
import { readUrl } from './page-url.ts'
import { savedUndoStack, startRouter } from './router.ts'
import { startWorker } from './start-worker.ts'
import { syncStoryLayers } from './story-layers.ts'

/** Creates the session for the current URL, and connects it to the browser history and the public API. */
export function openPage(): Session {
  const first = readUrl(location.hash)
  const timeline = readStored('timeline')
  const session = createSession({
    spawn: startWorker,
    recording: first.recording,
    at: first.at,
    undo: savedUndoStack(),
    view: {
      ...first.view,
      isTimelineOpen:
        timeline === null ? !first.isEmpty && first.route.page !== 'story' : timeline === 'open',
      simplifiesLessons: readStored('lessons') !== 'all',
    },
    play: first.play,
    speed: first.url.speed ?? 'director',
  })
  servePostMessageApi(installApi(session, window), window, {
    allow: first.url.allow,
    // Only another file can put a `file:` page in a frame.
    ownOrigin: location.protocol === 'file:' ? 'null' : location.origin,
    blockedReason: () => (session.store.getState().view.hasPrivateFiles ? PRIVATE_DATA_OPEN_MESSAGE : null),
    events: API_EVENTS,
  })
  trackProgress(session)
  syncStoryLayers(session)
  startRouter(session, first)
  return session
}

/** Saves how far the user has come in each story of the guide. */
function trackProgress(session: Session): void {
  session.story.subscribe(({ context: { source, story, step, randomQuestion, solved } }) => {
    if (source === null || source.kind === 'story' || story === null || randomQuestion !== null) return
    saveGuideProgress(source, step, story.task === null ? step === story.steps.length - 1 : solved !== null)
  })
}
