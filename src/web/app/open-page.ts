import { PUBLIC_API_EVENT_NAMES, installPublicApi } from '../api/js-api.ts'
import { servePostMessageApi } from '../api/post-message.ts'
import { createSession } from '../session/create-session.ts'
import { createCommandMethods, withSender } from '../session/commands/command-methods.ts'
import type { Dispatch } from '../session/commands/command.ts'
import { isRunPrivate } from '../session/store/app-state.ts'
import { selectDemoId, isAtLastCaption } from '../session/story/story-state.ts'
import { PRIVATE_DATA_OPEN_MESSAGE } from '../session/url/session-link.ts'
import type { Session } from '../session/session.ts'
import { hasStartedCourse } from '../session/store/progress.ts'
import { mayUseBrowserStorage, readBrowserStorage } from '../session/store/browser-storage.ts'
import { urlHashToDestination } from './page-url.ts'
import { readHistoryRunId, returnToArticle, startRouter } from './router.ts'
import { waitForWorker } from '../boot/handoff.ts'
import type { PostedMessage } from '../../model/protocol/posted-message.ts'
import type { WorkerConnection } from '../session/run/worker-connection.ts'
import { captureDrawnItems, captureStageBox } from '../ui/stage/drawing-capture.ts'
import type { DrawnFrame } from '../../embed/api.d.ts'
import type { ElementCalls } from '../../embed/protocol.ts'
import { getTranslator, loadFirstLanguage } from '../../i18n/translator.ts'
import { parseHashParams } from '../../base/hash-params.ts'
import { listFeatures, type WebFeature } from '../session/pages/features.ts'
import { getPage, routeToStoryPage } from '../session/pages/pages.ts'
import type { Route } from '../session/pages/route.ts'
import { formatUrlHash } from '../session/url/format-url.ts'
import { trackProgress } from '../session/story/track-progress.ts'
import { summarizeCluster } from '../../model/frames/cluster-status.ts'
import { EMPTY_URL_HASH_PARAMS } from '../session/url/url-keys.ts'

const boot = globalThis.etcdscopeBoot

/**
 * Creates the session for the current URL, and connects it to the browser history and the public API.
 * @param needed The run opens once it has resolved.
 * @param createElementCalls Given in the frame of an `<etcd-scope>`.
 */
export function createSessionFromUrl(
  needed: Promise<unknown> | undefined,
  createElementCalls?: (session: Session) => ElementCalls,
): Session {
  const first = urlHashToDestination(location.hash)
  const liveRun = findLiveRun(location.hash)
  const texts = loadFirstLanguage(first.view.lang)
  const created = createSession({
    // Frames get captions, so none may arrive before the texts.
    spawn: async () => (await Promise.all([startSimulationWorker(), texts, needed]))[0],
    recording: first.recording,
    at: first.at,
    openedUrl: { to: first, runId: readHistoryRunId() },
    isPersistent: liveRun === undefined && mayUseBrowserStorage(),
    view: {
      ...first.view,
      // A figure has the layers that its author chose, and no switch for them.
      simplifiesLessons: first.url.embed !== null || readBrowserStorage('lessons') !== 'all',
      ...(liveRun && { embed: null }),
    },
    tour: { isActive: first.isInTour && liveRun === undefined },
    isLive: liveRun !== undefined,
    play: first.play,
    leaveApp: returnToArticle,
    speed: first.url.speed ?? 'auto',
  })
  const session = liveRun ? withLivePage(created) : created
  const api = installPublicApi(withSender(session, 'host'), window, () => drawn(session))
  if (boot !== undefined) boot.retry = () => retryLoading(session)
  saveBeforeLeaving(session)
  trackProgress(session)
  if (location.hash.length < 2 && hasStartedCourse())
    import('./offer-to-continue.ts')
      .then(({ offerToContinue }) => offerToContinue(session))
      .catch(() => undefined)
  reloadForLiveRuns(liveRun !== undefined)
  if (liveRun === undefined) startRouter(session, first)
  else
    texts.then(
      () =>
        liveRun
          .follow(session)
          .catch(() => session.live.fail(getTranslator(first.view.lang)('shell.partFailed'))),
      () => undefined,
    )
  const hasShownPrivateRun = watchForPrivateRun(session)
  servePostMessageApi({ ...api, ...createElementCalls?.(session) }, window, {
    allow: first.url.allow ?? [],
    ownOrigin: location.origin,
    blockedReason: () => (hasShownPrivateRun() ? PRIVATE_DATA_OPEN_MESSAGE : null),
    earlyMessages: boot?.takeMessages() ?? [],
    events: PUBLIC_API_EVENT_NAMES,
  })
  return session
}

/** Saves the playhead before the page goes away. */
function saveBeforeLeaving(session: Session): void {
  addEventListener('pagehide', () => session.runs.save())
  // A phone discards a hidden tab without another event.
  document.addEventListener('visibilitychange', () => session.runs.save())
}

/**
 * Returns a function that says whether the page has had a private run since it loaded. Replacing that run does not make the
 * page safe to read: its picture and caption linger, and a window that holds this one can replace it by changing the URL.
 */
function watchForPrivateRun({ store }: Session): () => boolean {
  let hasShownPrivateRun = isRunPrivate(store.getState())
  store.subscribe((state) => (hasShownPrivateRun ||= isRunPrivate(state)))
  return () => hasShownPrivateRun
}

/** Starts a simulation worker, or adopts the one that the boot script has started. Rejects if it fails to load or throws. */
async function startSimulationWorker(): Promise<WorkerConnection> {
  const starting =
    boot?.worker ??
    waitForWorker(
      boot?.startWorker() ?? new Worker(new URL('../../worker/main.ts', import.meta.url), { type: 'module' }),
    )
  if (boot !== undefined) boot.worker = null
  const worker = await starting
  if (worker === null) {
    boot?.reportLoadFailure()
    throw new Error('This browser could not start the worker that runs the cluster.')
  }
  worker.addEventListener('message', ({ data }: MessageEvent<PostedMessage>) => {
    if (data.kind === 'chunk-failed') boot?.reportLoadFailure()
  })
  return worker
}

/**
 * Loads the page again after one of its files has failed to load. A reload restores the run from the URL. Where the URL
 * lacks it, as with a private run or the user's actions in an embed, this page stays and a new tab opens.
 */
function retryLoading(session: Session): void {
  const state = session.store.getState()
  if (isRunPrivate(state) || session.runs.hasPrivateRun()) open(location.href, '_blank', 'noopener')
  else if (state.view.embed !== null && state.run.userActions.length > 0)
    open(session.link(), '_blank', 'noopener')
  else location.reload()
}

/** Reads the caption and the picture from the page. */
function drawn({ story, store }: Session): DrawnFrame {
  const now = story.getSnapshot()
  const id = selectDemoId(now)
  const { moment } = store.getState()
  const caption = document.querySelector('[data-narration]')?.textContent?.trim() ?? ''
  return {
    caption,
    stage: captureStageBox(),
    marks: captureDrawnItems(),
    status: moment && summarizeCluster(moment.world).status,
    demo: id === null || !now.context.hasAppeared ? null : { id, held: isAtLastCaption(now) },
  }
}

/** Returns the feature's live run that a URL hash asks for, if any. */
function findLiveRun(hash: string): WebFeature['liveRun'] {
  const params = parseHashParams(hash)
  return listFeatures().find(({ liveRun }) => liveRun && params.has(liveRun.urlKey))?.liveRun
}

/** Reloads the page when its URL changes to or from a live run, which needs a session of its own. Call it before `startRouter`. */
function reloadForLiveRuns(isLive: boolean): void {
  addEventListener('hashchange', (event) => {
    if (!isLive && findLiveRun(location.hash) === undefined) return
    event.stopImmediatePropagation()
    location.reload()
  })
}

/** Wraps the session of a live run, which keeps its tab: other pages open in a new one, and a restart replays it again. */
function withLivePage(session: Session): Session {
  const navigate = (route: Route): void => {
    if (route.page === 'playground') return
    const { lang } = session.store.getState().view
    const hash = formatUrlHash({ ...EMPTY_URL_HASH_PARAMS, ...getPage(route.page).print(route), lang })
    open(`#${hash}`, '_blank', 'noopener')
  }
  const dispatch: Dispatch = (command, sender) => {
    if (command.type === 'navigate') navigate(command.route)
    else if (command.type === 'openStory') navigate(routeToStoryPage(command.source, command.step))
    else if (command.type === 'restart') location.reload()
    else return session.dispatch(command, sender)
    return Promise.resolve({})
  }
  return { ...session, ...createCommandMethods(session.store, dispatch) }
}
