import type { StoreApi } from 'zustand'

import type { Pos } from '../../../model/position.ts'
import {
  DEFAULT_RECORDING,
  hasSameSetup,
  PLAYGROUND_START_POS,
  createPlaygroundRecording,
} from '../../../model/recording/default-recordings.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { FULL_DETAIL_LEVEL } from '../../../model/frames/layers.ts'
import type { StoryUrlRef } from '../../../story/story-ref.ts'
import type { StoryActor } from '../story/story-machine.ts'
import type { StepActor } from '../steps/step-machine.ts'
import { LEARN_ROUTE, PLAYGROUND_ROUTE, type Route } from './route.ts'
import { type AppState, type UiViewState, isRunPrivate } from '../store/app-state.ts'
import { routeToStoryPage, type PageSpec, getPage } from './pages.ts'
import { selectPlaybackMode, type UiModesActor } from '../modes/modes.ts'
import type { FramePlayer } from '../run/frame-player.ts'
import type { WorkerRunManager } from '../run/run-manager.ts'

/** Changes the top-level page. `app/router.ts` records each change in the URL and the browser history. */
export interface PageNavigator {
  /**
   * Shows a page. The current run stays, except that a story loads its own, and leaving a story for a page without a run
   * restores the run that the story replaced. So does leaving a recorded story for any page.
   */
  navigate(route: Route): void
  /**
   * Opens a guide page at a zero-based step, and remembers the current screen for `closeStory`.
   * @param onReturn Called once the user is back on this page with this run, by `closeStory` or the Back button.
   */
  openStory(source: StoryUrlRef, step?: number, onReturn?: () => void): void
  /**
   * Leaves the story and restores the run that it replaced.
   * @param to Defaults to the page that the story was opened from, or to Learn if it was opened by its URL.
   */
  closeStory(to?: Route): void
  /** Returns the labels of the page that generated the open story, which `closeStory` returns to, if one did. */
  storyParent(): PageSpec['storyParent']
  /** Plays a new run in the playground from `at`, as a new history entry. Resolves when the run is shown. */
  startRun(recording: Recording, at?: Pos): Promise<void>
  /** Starts over with the current seed and settings, or with the default run after a private run. Back undoes it. */
  resetRun(): Promise<void>
}

/** The screen from which the user opened a story. */
interface StoryOrigin {
  readonly state: Pick<AppState, 'route' | 'view' | 'run'>
  /** Loads the run that was on screen, at the same position. */
  readonly restoreRun: () => Promise<void>
  readonly onReturn: (() => void) | undefined
  /** The story that `openStory` opened. A URL may have replaced it since. */
  readonly storyId?: string
}

export function createPageNavigator(
  store: StoreApi<AppState>,
  frames: FramePlayer,
  manager: WorkerRunManager,
  modes: UiModesActor,
  story: StoryActor,
  player: StepActor,
): PageNavigator {
  let origin: StoryOrigin | null = null
  /** The origin whose run is being restored. Until it arrives, the store still holds the story's run. */
  let restoring: StoryOrigin | null = null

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
      if (recording === null) return
      modes.send({ type: wasPlaying ? 'PLAY' : 'PAUSE' })
      await manager.load(recording, at, { undo: userActions })
    }
  }

  const saveOrigin = (route: Route, onReturn?: () => void): StoryOrigin => {
    const { view, run } = restoring?.state ?? store.getState()
    return { state: { route, view, run }, restoreRun: restoring?.restoreRun ?? saveRun(), onReturn }
  }

  const restore = async (from: StoryOrigin): Promise<void> => {
    restoring = from
    await from.restoreRun()
    if (restoring === from) restoring = null
  }

  /** Brings back the run that a story replaced. Without one, a recorded run gives way to the default run. */
  const leaveStoryRun = async (): Promise<void> => {
    const isRecorded = hasRecordedRun
    hasRecordedRun = false
    if (origin !== null) await restore(origin)
    else if (isRecorded) await play(DEFAULT_RECORDING, PLAYGROUND_START_POS)
  }

  const showPage = (route: Route, isNewRun = false): void => {
    if (isNewRun) hasRecordedRun = false
    player.send({ type: 'CLOSE' })
    store.setState(({ route: from, visit, view }) => ({
      route,
      visit: isNewRun || !isSameHistoryEntry(from, route) ? visit + 1 : visit,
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

  const navigate = (route: Route): void => {
    const { route: from, run } = store.getState()
    // An attempt has replaced the user's run before its story opens.
    if (from.page !== 'story' && route.page === 'story')
      origin = route.resumes || run.recording === null ? null : saveOrigin(LEARN_ROUTE)
    showPage(route)
    if (from.page !== 'story' || route.page === 'story') return
    if (hasRecordedRun || getPage(route.page).run === 'none') void leaveStoryRun()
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

  return {
    navigate,
    storyParent,
    openStory: (source, step, onReturn) => {
      const from = store.getState().route
      const route = routeToStoryPage(source, step)
      if (from.page === 'story') return navigate(route)
      player.send({ type: 'CLOSE' })
      origin = { ...saveOrigin(from, onReturn), storyId: source.id }
      showPage(route)
    },
    closeStory: (to) => {
      // Other embeds have no page to return to.
      if (store.getState().view.embed !== null && storyParent() === undefined)
        return navigate(PLAYGROUND_ROUTE)
      const from = origin
      showPage(to ?? from?.state.route ?? LEARN_ROUTE)
      const { visit } = store.getState()
      void leaveStoryRun().then(() => {
        if (from === null || to !== undefined || store.getState().visit !== visit) return
        const { inside, focus, stage, showsNotation, half, panel, isDetailsOpen, selection, detail } =
          from.state.view
        store.setState(({ view }) => ({
          view: {
            ...view,
            inside,
            focus,
            stage,
            showsNotation,
            half,
            panel,
            isDetailsOpen,
            selection,
            detail,
          },
        }))
      })
    },
    startRun: (recording, at) => {
      showPage(PLAYGROUND_ROUTE, true)
      return play(recording, at)
    },
    resetRun: async () => {
      const { run } = store.getState()
      const { recording } = run
      if (recording === null) return
      showPage(PLAYGROUND_ROUTE, true)
      const fresh = isRunPrivate({ run })
        ? DEFAULT_RECORDING
        : createPlaygroundRecording(recording.seed, recording.config)
      await play(fresh, PLAYGROUND_START_POS)
    },
  }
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
