import type { Pos } from '../../../model/position.ts'
import {
  DEFAULT_RECORDING,
  hasSameSetup,
  PLAYGROUND_START_POS,
  createPlaygroundRecording,
} from '../../../model/recording/default-recordings.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { FULL_DETAIL_LEVEL } from '../../../model/frames/layers.ts'
import { LEARN_ROUTE, PLAYGROUND_ROUTE, type Route } from './route.ts'
import { type AppState, type UiViewState, isRunPrivate } from '../store/app-state.ts'
import { routeToStoryPage, type PageSpec, getPage } from './pages.ts'
import { selectPlaybackMode } from '../modes/modes.ts'
import type { FirstRun, SessionParts } from '../session-parts.ts'
import type { CommandHandlers } from '../commands/command.ts'

/** The screen from which the user opened a story. */
interface StoryOrigin {
  readonly state: Pick<AppState, 'route' | 'view' | 'run'>
  /** Loads the run that was on screen, at the same position. */
  readonly restoreRun: () => Promise<void>
  readonly onReturn: (() => void) | undefined
  /** The story that `openStory` opened. A URL may have replaced it since. */
  readonly storyId?: string
}

/** Changes the top-level page. `app/router.ts` records each change in the URL and the browser history. */
export function createPageNavigator(
  { store, frames, run: manager, modes, story, player }: SessionParts,
  first: FirstRun,
) {
  let origin: StoryOrigin | null = null

  /** Whether the run is that of a recorded story. It must not outlive the story, outside of which nothing locks it. */
  let hasRecordedRun = false

  /** Loads a recording and plays it from `at`, or from the start. */
  const play = (recording: Recording, at?: Pos): Promise<void> => {
    const loaded = manager.load(recording, at ?? null)
    if (store.getState().view.motion === 'full') modes.send({ type: 'PLAY' })
    return loaded
  }

  /** Returns a function that restores the current run, with its playhead, undo stack and playback mode. */
  const saveRun = (): (() => Promise<void>) => {
    const { recording, userActions } = store.getState().run
    const at = frames.currentPos()
    const wasPlaying = selectPlaybackMode(modes.getSnapshot()) === 'playing'
    return async () => {
      modes.send({ type: wasPlaying ? 'PLAY' : 'PAUSE' })
      // A run that has yet to load cannot have been replaced.
      if (store.getState().run.recording === null) return
      if (recording === null) await manager.load(first.recording, first.at, { undo: first.undo ?? [] })
      else await manager.load(recording, at, { undo: userActions })
    }
  }

  const saveOrigin = (route: Route, onReturn?: () => void): StoryOrigin => {
    const { view, run } = store.getState()
    return { state: { route, view, run }, restoreRun: saveRun(), onReturn }
  }

  /** Brings back the run that a story replaced. Without one, a recorded run gives way to the default run. */
  const leaveStoryRun = async (): Promise<void> => {
    const isRecorded = hasRecordedRun
    hasRecordedRun = false
    if (origin !== null) await origin.restoreRun()
    else if (isRecorded) await play(DEFAULT_RECORDING, PLAYGROUND_START_POS)
  }

  /** The browser has already made the history entry of a `url`. A `new-run` always gets one. */
  const showPage = (route: Route, cause?: 'url' | 'new-run'): void => {
    const isNewRun = cause === 'new-run'
    if (isNewRun) hasRecordedRun = false
    player.send({ type: 'CLOSE' })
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
    if (route.page !== 'story') return story.send({ type: 'LEAVE' })
    story.send({ type: 'OPEN', source: route.source, step: route.step, resumes: route.resumes })
  }

  const navigate = async (route: Route, cause?: 'url'): Promise<void> => {
    const { route: from, run } = store.getState()
    // An attempt has replaced the user's run before its story opens.
    if (from.page !== 'story' && route.page === 'story')
      origin = route.resumes || run.recording === null ? null : saveOrigin(LEARN_ROUTE)
    showPage(route, cause)
    if (from.page !== 'story' || route.page === 'story') return
    if (hasRecordedRun || getPage(route.page).run === 'none') await leaveStoryRun()
  }

  // The story machine moves between steps, and resolves a playlist to its first story.
  story.subscribe(({ context }) => {
    const { route } = store.getState()
    const { source, step } = context
    if (context.story !== null) hasRecordedRun = context.story.session !== undefined
    if (route.page === 'story' && source !== null && (source !== route.source || step !== route.step))
      store.setState({ route: { ...route, source, step } })
  })

  // The first run that is loaded after a story shows whether the user has returned to where they were.
  store.subscribe(({ route, run: { recording } }, before) => {
    if (origin === null || route.page === 'story' || recording === before.run.recording) return
    const { state, onReturn } = origin
    origin = null
    if (route.page === state.route.page && isSameRun(recording, state.run.recording)) onReturn?.()
  })

  const storyParent = (): PageSpec['storyParent'] => {
    const { route } = store.getState()
    if (route.page !== 'story' || route.source.id !== origin?.storyId) return undefined
    return getPage(origin.state.route.page).storyParent
  }

  const handlers = {
    navigate: ({ route }) => navigate(route),
    openStory: async ({ source, step, onReturn }) => {
      const from = store.getState().route
      const route = routeToStoryPage(source, step)
      if (from.page === 'story') return navigate(route)
      player.send({ type: 'CLOSE' })
      origin = { ...saveOrigin(from, onReturn), storyId: source.id }
      showPage(route)
    },
    closeStory: async ({ to }) => {
      if (store.getState().route.page !== 'story' && story.getSnapshot().matches('closed')) return
      // Other embeds have no page to return to.
      if (store.getState().view.embed !== null && storyParent() === undefined)
        return navigate(PLAYGROUND_ROUTE)
      const from = origin
      showPage(to ?? from?.state.route ?? LEARN_ROUTE)
      await leaveStoryRun()
      if (from === null || to !== undefined) return
      const { inside, focus, stage, showsNotation, half, panel, isDetailsOpen, selection, detail } =
        from.state.view
      store.setState(({ view }) => ({
        view: { ...view, inside, focus, stage, showsNotation, half, panel, isDetailsOpen, selection, detail },
      }))
    },
    startRun: ({ recording, at }) => {
      showPage(PLAYGROUND_ROUTE, 'new-run')
      return play(recording, at)
    },
    resetRun: async () => {
      const { run } = store.getState()
      const { recording } = run
      if (recording === null) return
      showPage(PLAYGROUND_ROUTE, 'new-run')
      const fresh = isRunPrivate({ run })
        ? DEFAULT_RECORDING
        : createPlaygroundRecording(recording.seed, recording.config)
      await play(fresh, PLAYGROUND_START_POS)
    },
  } satisfies Partial<CommandHandlers>
  return { handlers, storyParent, navigateToUrl: (route: Route) => navigate(route, 'url') }
}

function isSameRun(a: Recording | null, b: Recording | null): boolean {
  return a !== null && b !== null && hasSameSetup(a, b) && a.inputs.length === b.inputs.length
}

/** Returns true if both routes belong to one history entry, such as two steps of a story. */
export function isSameHistoryEntry(a: Route, b: Route): boolean {
  if (a.page !== 'story' || b.page !== 'story') return a.page === b.page
  return a.source.kind === b.source.kind && a.source.id === b.source.id && a.source.list === b.source.list
}

/** Returns the view settings that a page needs when it opens. */
function entryView({ page }: Route): Partial<UiViewState> {
  if (page === 'playground') return { line: null, storyKey: null }
  const cluster = {
    inside: null,
    focus: null,
    stage: 'cluster' as const,
    stretch: null,
    half: null,
    line: null,
    storyKey: null,
  }
  if (getPage(page).opensTaskPanel) return { ...cluster, panel: 'task', detail: FULL_DETAIL_LEVEL }
  return cluster
}
