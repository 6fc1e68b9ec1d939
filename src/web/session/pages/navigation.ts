import { getTranslator } from '../../../i18n/translator.ts'
import type { Pos } from '../../../model/position.ts'
import {
  DEFAULT_RECORDING,
  PLAYGROUND_START_POS,
  createPlaygroundRecording,
} from '../../../model/recording/default-recordings.ts'
import { withNormalTimeouts } from '../../../model/recording/config.ts'
import { findTakeOver, type Recording } from '../../../model/recording/recording.ts'
import { FULL_DETAIL_LEVEL } from '../../../model/frames/layers.ts'
import type { ParagraphPlace } from '../../../story/guide/passages.ts'
import { LEARN_ROUTE, PLAYGROUND_ROUTE, type Route } from './route.ts'
import { type IdentifiedRun, type RunOrigin, type UiViewState, isRunPrivate } from '../store/app-state.ts'
import {
  bringsOwnRun,
  getShownRoute,
  routeToStoryPage,
  type PageSpec,
  getPage,
  isDemoRoute,
} from './pages.ts'
import type { SessionParts } from '../session-parts.ts'
import type { CommandHandlers } from '../commands/command.ts'
import { CLUSTER_VIEW } from '../../../model/view.ts'
import { readCapabilities } from '../capabilities.ts'
import { takeOverStory } from '../story/take-over.ts'
import { changeView } from '../store/change-view.ts'
import { createKeptRun, identify } from '../kept/kept-run.ts'
import { createWhatIfRun, restoreRules } from '../kept/what-if.ts'
import type { RunKeeper } from '../kept/run-keeper.ts'

/** The screen from which the user opened a story. */
interface StoryOrigin {
  readonly route: Route
  /** The ID of the playground's run at the time. */
  readonly runId: string | undefined
  /** The run of a page that has its own. */
  readonly pageRun?: IdentifiedRun | null
  readonly onReturn?: (() => void) | undefined
  /** The story that `openStory` opened. A URL may have replaced it since. */
  readonly storyId?: string
}

/**
 * Changes the top-level page. `app/router.ts` records each change in the URL and the browser history.
 * @param leaveApp Goes back to the page outside the app that has opened the story. Returns false if none has.
 */
export function createPageNavigator(
  parts: SessionParts,
  keeper: RunKeeper,
  endTour: () => void,
  leaveApp?: () => boolean,
) {
  const { store, frames, modes, playback, story, player, commands, notices } = parts
  const readRoute = (): Route => getShownRoute(store.getState().route, story.getSnapshot())
  let origin: StoryOrigin | null = null

  /** Whether the run is that of a recorded story. It must not outlive the story, outside of which nothing locks it. */
  let hasRecordedRun = false

  /** Shows a new run in the playground, and plays it from `at`, or from the start. */
  const startRun = async (from: RunOrigin, recording: Recording, at: Pos | null): Promise<void> => {
    const plays = store.getState().view.motion === 'full'
    keeper.setAside()
    showPage(PLAYGROUND_ROUTE, 'new-run')
    const loaded = keeper.open(identify(createKeptRun(from, recording, at, plays)))
    playback.autoplay()
    await loaded
  }

  /** Shows a kept run in the playground, with its view. After a crash, that has to wait until there is a worker again. */
  const showKeptRun = async (run: IdentifiedRun | undefined, cause?: 'url'): Promise<void> => {
    const { route, status, kept } = store.getState()
    if (status.kind === 'halted')
      return kept.origin === 'page'
        ? takeOverRun(isDemoRoute(route) ? 'demo' : 'story')
        : showPage(PLAYGROUND_ROUTE)
    // The run that is left keeps its history entry.
    if (cause !== 'url' && isSameHistoryEntry(route, PLAYGROUND_ROUTE))
      store.setState(({ visit }) => ({ visit: visit + 1 }))
    if (!isDemoRoute(route)) showPage(PLAYGROUND_ROUTE, cause)
    await keeper.resume(run)
    await keeper.restoreView(run)
    const { logsEnd, line } = store.getState().view
    showPage(PLAYGROUND_ROUTE, cause)
    // A page normally opens without these.
    changeView(store, { logsEnd, line })
  }

  /** The browser has already made the history entry of a `url`. A `new-run` always gets one. A `take-over` keeps the steps of the action that caused it. */
  const showPage = (route: Route, cause?: 'url' | 'new-run' | 'take-over', lookup?: ParagraphPlace): void => {
    const isNewRun = cause === 'new-run'
    if (isNewRun) hasRecordedRun = false
    if (bringsOwnRun(route)) keeper.setAside()
    if (cause !== 'take-over') player.send({ type: 'CLOSE' })
    if (route.page !== 'playground' || isDemoRoute(route)) endTour()
    const from = readRoute()
    store.setState(({ visit, view }) => ({
      route,
      visit: isNewRun || (cause !== 'url' && !isSameHistoryEntry(from, route)) ? visit + 1 : visit,
      view: {
        ...view,
        storyDialog: lookup?.dialog ?? null,
        ...(cause !== 'url' && { slide: null }),
        logsEnd: null,
        ...entryView(route),
        ...(isNewRun && { detail: FULL_DETAIL_LEVEL }),
      },
    }))
    if (route.page === 'playground' && route.demo !== undefined)
      return story.send({ type: 'OPEN', ...route.demo, lookup })
    if (route.page !== 'story') return story.send({ type: 'LEAVE' })
    modes.send({ type: 'FORGET_PAUSE' })
    const { source, step, resumes, author } = route
    story.send({ type: 'OPEN', source, step, resumes, student: author, lookup })
  }

  const openDemo = (route: Route, cause?: 'url', lookup?: ParagraphPlace): void => {
    if (store.getState().status.kind === 'halted') return
    showPage(route, cause, lookup)
    notices.dismiss()
    player.send({ type: 'SPEED', speed: 'auto' })
    if (cause !== 'url') playback.setPlaying(store.getState().view.motion === 'full')
  }

  /** Returns the run from which the reader has opened a demo, or several in a row. */
  const findRunBeforeDemo = (): IdentifiedRun | undefined => keeper.findLast((from) => from !== 'demo')

  /** Closes a demo, or leaves the cluster of one that the user has taken over. */
  const closeDemo = async (cause?: 'url'): Promise<void> => {
    if (readCapabilities(parts).canNavigate) await showKeptRun(findRunBeforeDemo(), cause)
    else await navigate(PLAYGROUND_ROUTE)
  }

  /** Goes on in the playground with the run of the open story or demo. */
  const takeOverRun = (from: RunOrigin, cause?: 'take-over'): void => {
    keeper.adopt(from)
    showPage(PLAYGROUND_ROUTE, cause)
  }

  /** Turns a demo that the user has interrupted into free play on its cluster, and reports one that has failed to load. */
  const endStoppedDemo = async (): Promise<void> => {
    const { phase, context } = story.getSnapshot()
    if (context.source?.kind !== 'demo') return
    if (phase === 'takenOver') return context.hasAppeared ? takeOverRun('demo', 'take-over') : closeDemo()
    if (phase !== 'failed' || !readCapabilities(parts).canNavigate) return
    // With a new history entry, Back would open the demo again, and fail again.
    await closeDemo('url')
    notices.showError({ why: 'message', text: context.problem ?? '' })
  }

  /** Brings back the playground's run after a page that had its own. */
  const leavePageRun = async (): Promise<void> => {
    const { kept, status } = store.getState()
    hasRecordedRun = false
    if (kept.origin !== 'page') return
    if (status.kind === 'halted') keeper.adopt('story')
    else await keeper.resume(keeper.findLast())
    if (bringsOwnRun(store.getState().route)) keeper.setAside()
  }

  const navigate = async (route: Route, cause?: 'url'): Promise<void> => {
    if (isDemoRoute(route)) return openDemo(route, cause)
    const { route: from, kept } = store.getState()
    const { run } = getPage(route.page)
    const isPlayground = run === 'user' && kept.origin === 'page'
    // The URL's plan loads its run.
    if (cause === 'url' && (run === 'user' || run === 'preview')) return showPage(route, cause)
    // A figure has no other run to return to.
    if (isPlayground && !readCapabilities(parts).canNavigate && !hasRecordedRun) return takeOverRun('new')
    if (isPlayground) return showKeptRun(isDemoRoute(from) ? findRunBeforeDemo() : keeper.findLast())
    if (isDemoRoute(from) && run === 'none') {
      const before = findRunBeforeDemo()
      await keeper.resume(before)
      await keeper.restoreView(before)
    }
    showPage(route, cause)
    if (from.page !== 'story' && route.page === 'story')
      origin =
        route.resumes || keeper.findLast() === undefined ? null : { route: LEARN_ROUTE, runId: undefined }
    if (run === 'none' || (run === 'preview' && hasRecordedRun)) await leavePageRun()
  }

  story.subscribe(({ phase, context }) => {
    if (context.source?.kind === 'demo' && (phase === 'takenOver' || phase === 'failed'))
      commands.followUp(endStoppedDemo)
    if (context.story !== null) hasRecordedRun = context.story.session !== undefined
  })

  // The first run that is loaded after a story shows whether the user has returned to where they were.
  store.subscribe(({ route, run: { recording }, kept }, before) => {
    if (origin === null || route.page === 'story' || recording === before.run.recording) return
    const from = origin
    origin = null
    if (route.page === from.route.page && kept.id === from.runId && from.onReturn)
      commands.followUp(from.onReturn)
  })

  const storyParent = (): PageSpec['storyParent'] => {
    const route = readRoute()
    if (route.page !== 'story' || route.source.id !== origin?.storyId) return undefined
    return getPage(origin.route.page).storyParent
  }

  const handlers = {
    navigate: ({ route }) => navigate(route),
    openStory: async ({ source, step, onReturn, lookup }) => {
      const route = routeToStoryPage(source, step)
      if (isDemoRoute(route)) return openDemo(route, undefined, lookup)
      if (store.getState().route.page === 'story') return navigate(route)
      if (isDemoRoute(store.getState().route)) await closeDemo()
      const { route: from, kept } = store.getState()
      const pageRun = bringsOwnRun(from) ? keeper.captureShown() : null
      origin = { route: from, runId: kept.id, pageRun, onReturn, storyId: source.id }
      showPage(route, undefined, lookup)
    },
    takeOverStory: () => takeOverStory(parts, () => story.send({ type: 'TAKE_OVER', at: frames.clock().at })),
    exploreStory: () =>
      story.getSnapshot().context.hasAppeared
        ? takeOverStory(parts, () => takeOverRun('story'))
        : navigate(PLAYGROUND_ROUTE),
    closeStory: async ({ to }) => {
      const { route, kept } = store.getState()
      if (isDemoRoute(route) || (route.page === 'playground' && kept.origin === 'demo')) return closeDemo()
      if (route.page !== 'story' && story.getSnapshot().phase === 'closed') return
      // Other embeds have no page to return to.
      if (!readCapabilities(parts).canNavigate && storyParent() === undefined)
        return navigate(PLAYGROUND_ROUTE)
      if (to === undefined && origin === null && leaveApp?.() === true) return
      const [from, last] = [origin, keeper.findLast()]
      showPage(to ?? from?.route ?? LEARN_ROUTE)
      if (to === undefined && from?.pageRun != null && store.getState().status.kind !== 'halted') {
        hasRecordedRun = false
        return keeper.resume(from.pageRun)
      }
      await leavePageRun()
      if (from !== null && to === undefined && !bringsOwnRun(from.route)) await keeper.restoreView(last)
    },
    returnToRun: async ({ run: chosen }) => {
      notices.dismiss()
      const run = chosen ?? keeper.findOwn() ?? keeper.findLast((from) => from === 'new' || from === 'link')
      await showKeptRun(run && keeper.protect(run))
      if (run !== undefined && 'isOutdated' in run && run.isOutdated === true)
        notices.show('info', getTranslator(store.getState().view.lang)('shell.outdatedRun'), {
          staysUntilAction: true,
        })
    },
    whatIf: async ({ change }) => {
      const next = await createWhatIfRun(parts, keeper, change)
      if (next === null) return
      keeper.setAside()
      showPage(PLAYGROUND_ROUTE, 'new-run')
      playback.setPlaying(next.value.isPlaying)
      await keeper.open(next)
      // The answer is in the list.
      changeView(store, { isListOpen: true, selection: null })
    },
    startRun: ({ recording, at }) => startRun('own', recording, at ?? null),
    resetRun: async () => {
      const { route, run, kept } = store.getState()
      const { recording } = run
      if (recording === null) return
      const config =
        findTakeOver(recording) === null ? recording.config : withNormalTimeouts(recording.config)
      const fresh = isRunPrivate({ run })
        ? DEFAULT_RECORDING
        : createPlaygroundRecording(recording.seed, restoreRules(config, kept.whatIf))
      const from = kept.origin !== 'page' ? kept.origin : isDemoRoute(route) ? 'demo' : 'story'
      await startRun(from, fresh, PLAYGROUND_START_POS)
    },
  } satisfies Partial<CommandHandlers>
  return {
    handlers,
    storyParent,
    navigateToUrl: (route: Route) => navigate(route, 'url'),
  }
}

/** Returns true if both routes belong to one history entry, such as two steps of a story, or two demos in a row. */
export function isSameHistoryEntry(a: Route, b: Route): boolean {
  if (a.page !== 'story' || b.page !== 'story') return a.page === b.page && isDemoRoute(a) === isDemoRoute(b)
  return (['kind', 'id', 'list', 'version'] as const).every((key) => a.source[key] === b.source[key])
}

/** Returns the view settings that a page needs when it opens. */
function entryView({ page }: Route): Partial<UiViewState> {
  if (page === 'playground') return { line: null, storyKey: null }
  const cluster = { stage: CLUSTER_VIEW, stretch: null, line: null, storyKey: null }
  if (getPage(page).opensTaskPanel) return { ...cluster, panel: 'task', detail: FULL_DETAIL_LEVEL }
  return cluster
}
