import type { Pos } from '../../../model/position.ts'
import {
  DEFAULT_RECORDING,
  hasSameSetup,
  PLAYGROUND_START_POS,
  createPlaygroundRecording,
} from '../../../model/recording/default-recordings.ts'
import { withNormalTimeouts } from '../../../model/recording/config.ts'
import { findTakeOver, type Recording } from '../../../model/recording/recording.ts'
import { FULL_DETAIL_LEVEL } from '../../../model/frames/layers.ts'
import { parkRun, restoreView, unparkRun } from './parked-run.ts'
import { LEARN_ROUTE, PLAYGROUND_ROUTE, type Route } from './route.ts'
import { type ParkedRun, type UiViewState, isRunPrivate } from '../store/app-state.ts'
import { routeToStoryPage, type PageSpec, getPage, isDemoRoute } from './pages.ts'
import type { FirstRun, SessionParts } from '../session-parts.ts'
import type { CommandHandlers } from '../commands/command.ts'
import { CLUSTER_VIEW } from '../../../model/view.ts'
import { readCapabilities } from '../capabilities.ts'
import { createTakeOverCommand } from '../story/take-over.ts'
import { changeView } from '../store/change-view.ts'

/** The screen from which the user opened a story. */
interface StoryOrigin extends ParkedRun {
  readonly onReturn?: (() => void) | undefined
  /** The story that `openStory` opened. A URL may have replaced it since. */
  readonly storyId?: string
}

/**
 * Changes the top-level page. `app/router.ts` records each change in the URL and the browser history.
 * @param leaveApp Goes back to the page outside the app that has opened the story. Returns false if none has.
 */
export function createPageNavigator(parts: SessionParts, first: FirstRun, leaveApp?: () => boolean) {
  const { store, frames, run: manager, modes, story, player, commands, notices } = parts
  let origin: StoryOrigin | null = null

  /** Whether the run is that of a recorded story. It must not outlive the story, outside of which nothing locks it. */
  let hasRecordedRun = false

  /** Loads a recording and plays it from `at`, or from the start. */
  const play = (recording: Recording, at?: Pos): Promise<void> => {
    const loaded = manager.load(recording, at ?? null)
    if (store.getState().view.motion === 'full') modes.send({ type: 'PLAY' })
    return loaded
  }

  /** Brings back the screen that a demo replaced, if any. After a crash, it stays parked until there is a worker again. */
  const leaveDemoRun = async (): Promise<void> => {
    const { parkedRun, status } = store.getState()
    if (parkedRun === null || status.kind === 'halted') return
    store.setState({ parkedRun: null })
    await unparkRun(parts, parkedRun, first)
    await restoreView(parts, parkedRun)
  }

  /** Lets a new run replace the parked one, to which the browser's history leads back. The user's files have no such way back, so they stay. */
  const replaceParkedRun = (): void =>
    store.setState(({ parkedRun }) => ({
      parkedRun: parkedRun && isRunPrivate(parkedRun) ? parkedRun : null,
    }))

  /** Brings back the run that a story replaced. Without one, a recorded run gives way to the default run. */
  const leaveStoryRun = async (): Promise<void> => {
    const isRecorded = hasRecordedRun
    hasRecordedRun = false
    if (origin !== null) await unparkRun(parts, origin, first)
    else if (isRecorded) await play(DEFAULT_RECORDING, PLAYGROUND_START_POS)
  }

  /** The browser has already made the history entry of a `url`. A `new-run` always gets one. A `take-over` keeps the steps of the action that caused it. */
  const showPage = (route: Route, cause?: 'url' | 'new-run' | 'take-over'): void => {
    const isNewRun = cause === 'new-run'
    if (isNewRun) hasRecordedRun = false
    if (cause !== 'take-over') player.send({ type: 'CLOSE' })
    store.setState(({ route: from, visit, view }) => ({
      route,
      visit: isNewRun || (cause !== 'url' && !isSameHistoryEntry(from, route)) ? visit + 1 : visit,
      view: {
        ...view,
        isSummaryOpen: false,
        logsEnd: null,
        ...entryView(route),
        ...(isNewRun && { detail: FULL_DETAIL_LEVEL }),
      },
    }))
    if (route.page === 'playground' && route.demo !== undefined)
      return story.send({ type: 'OPEN', ...route.demo })
    if (route.page !== 'story') return story.send({ type: 'LEAVE' })
    story.send({ type: 'OPEN', source: route.source, step: route.step, resumes: route.resumes })
  }

  const openDemo = async (route: Route, cause?: 'url'): Promise<void> => {
    if (store.getState().status.kind === 'halted') return
    if (store.getState().route.page === 'story') await navigate(LEARN_ROUTE, 'url')
    // A figure has no run to return to.
    if (store.getState().parkedRun === null && readCapabilities(parts).canNavigate)
      store.setState({ parkedRun: parkRun(parts, 'demo') })
    showPage(route, cause)
    notices.dismiss()
    player.send({ type: 'SPEED', speed: 'auto' })
    if (cause !== 'url') modes.send({ type: store.getState().view.motion === 'full' ? 'PLAY' : 'PAUSE' })
  }

  /** Closes a demo, or leaves the cluster of one that the user has taken over. */
  const closeDemo = async (cause?: 'url'): Promise<void> => {
    // A run that the user has taken over keeps its history entry.
    if (cause !== 'url' && !isDemoRoute(store.getState().route))
      store.setState(({ visit }) => ({ visit: visit + 1 }))
    await leaveDemoRun()
    const { logsEnd, line } = store.getState().view
    showPage(PLAYGROUND_ROUTE, cause)
    // A page normally opens without these.
    changeView(store, { logsEnd, line })
  }

  /** Turns a demo that the user has interrupted into free play on its cluster, and reports one that has failed to load. */
  const endStoppedDemo = async (): Promise<void> => {
    const { phase, context } = story.getSnapshot()
    if (context.source?.kind !== 'demo') return
    if (phase === 'takenOver')
      return context.hasAppeared ? showPage(PLAYGROUND_ROUTE, 'take-over') : closeDemo()
    if (phase !== 'failed' || !readCapabilities(parts).canNavigate) return
    // With a new history entry, Back would open the demo again, and fail again.
    await closeDemo('url')
    notices.showError({ why: 'message', text: context.problem ?? '' })
  }

  const navigate = async (route: Route, cause?: 'url'): Promise<void> => {
    if (isDemoRoute(route)) return openDemo(route, cause)
    const bringsRun = getPage(route.page).run === 'user' || (route.page === 'story' && route.resumes)
    if (cause === 'url' && bringsRun) replaceParkedRun()
    else if (isDemoRoute(store.getState().route)) await leaveDemoRun()
    const { route: from, run } = store.getState()
    // An attempt has replaced the user's run before its story opens.
    if (from.page !== 'story' && route.page === 'story')
      origin =
        route.resumes || run.recording === null ? null : { ...parkRun(parts, 'story'), route: LEARN_ROUTE }
    showPage(route, cause)
    if (from.page !== 'story' || route.page === 'story') return
    if (hasRecordedRun || getPage(route.page).run === 'none') await leaveStoryRun()
  }

  // The player moves between steps, and the story machine resolves a playlist to its first story.
  story.subscribe(({ phase, context }) => {
    if (context.source?.kind === 'demo' && (phase === 'takenOver' || phase === 'failed'))
      commands.followUp(endStoppedDemo)
    const { route } = store.getState()
    const { source, step } = context
    if (context.story !== null) hasRecordedRun = context.story.session !== undefined
    if (route.page === 'story' && source !== null && (source !== route.source || step !== route.step))
      store.setState({ route: { ...route, source, step } })
  })

  // The first run that is loaded after a story shows whether the user has returned to where they were.
  store.subscribe(({ route, run: { recording } }, before) => {
    if (origin === null || route.page === 'story' || recording === before.run.recording) return
    const from = origin
    origin = null
    if (route.page === from.route.page && isSameRun(recording, from.run.recording)) from.onReturn?.()
  })

  const storyParent = (): PageSpec['storyParent'] => {
    const { route } = store.getState()
    if (route.page !== 'story' || route.source.id !== origin?.storyId) return undefined
    return getPage(origin.route.page).storyParent
  }

  const handlers = {
    navigate: ({ route }) => navigate(route),
    openStory: async ({ source, step, onReturn }) => {
      const route = routeToStoryPage(source, step)
      if (isDemoRoute(route) || store.getState().route.page === 'story') return navigate(route)
      if (isDemoRoute(store.getState().route)) await closeDemo()
      player.send({ type: 'CLOSE' })
      origin = { ...parkRun(parts, 'story'), onReturn, storyId: source.id }
      showPage(route)
    },
    exploreStory: async () => {
      const [at, { run }, { context }] = [frames.currentPos(), store.getState(), story.getSnapshot()]
      await navigate(PLAYGROUND_ROUTE)
      // After an action, the run is the reader's already.
      if (context.hasAppeared && context.story?.task === null && run.recording !== null && !run.undoable)
        await commands.perform(createTakeOverCommand(run.recording, at, true))
    },
    closeStory: async ({ to }) => {
      const { route, parkedRun } = store.getState()
      if (route.page === 'playground' && parkedRun !== null) return closeDemo()
      if (route.page !== 'story' && story.getSnapshot().phase === 'closed') return
      // Other embeds have no page to return to.
      if (!readCapabilities(parts).canNavigate && storyParent() === undefined)
        return navigate(PLAYGROUND_ROUTE)
      if (to === undefined && origin === null && leaveApp?.() === true) return
      const from = origin
      showPage(to ?? from?.route ?? LEARN_ROUTE)
      await leaveStoryRun()
      if (from !== null && to === undefined) await restoreView(parts, from)
    },
    startRun: ({ recording, at }) => {
      if (recording.config.dataDirs === undefined) replaceParkedRun()
      else store.setState({ parkedRun: null })
      showPage(PLAYGROUND_ROUTE, 'new-run')
      return play(recording, at)
    },
    resetRun: async () => {
      const { run } = store.getState()
      const { recording } = run
      if (recording === null) return
      showPage(PLAYGROUND_ROUTE, 'new-run')
      const config =
        findTakeOver(recording) === null ? recording.config : withNormalTimeouts(recording.config)
      const fresh = isRunPrivate({ run })
        ? DEFAULT_RECORDING
        : createPlaygroundRecording(recording.seed, config)
      await play(fresh, PLAYGROUND_START_POS)
    },
  } satisfies Partial<CommandHandlers>
  return {
    handlers,
    storyParent,
    closeDemoByUrl: () => closeDemo('url'),
    navigateToUrl: (route: Route) => navigate(route, 'url'),
  }
}

function isSameRun(a: Recording | null, b: Recording | null): boolean {
  return a !== null && b !== null && hasSameSetup(a, b) && a.inputs.length === b.inputs.length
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
