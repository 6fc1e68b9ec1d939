import { createActor, fromCallback, fromPromise } from 'xstate'
import type { StoreApi } from 'zustand/vanilla'

import { comparePos, type Pos } from '../../model/position.ts'
import type { PlayedStoryCaption } from '../../model/story/story.ts'
import type { WorkerClient } from './worker-client.ts'
import type { UiModesActor } from './machines/modes.ts'
import {
  toStoryLoadRequest,
  storyMachine,
  type StoryLoadRequest,
  type StoryActor,
  type StoryMachineEvent,
  type StoryAdvanceResult,
} from './machines/story-machine.ts'
import {
  getStoryMode,
  getStoryCaptionAt,
  type LoadedStory,
  type StoryMoment,
} from './machines/story-state.ts'
import type { FramePlayer } from './playback/frame-player.ts'
import { playUntil } from './playback/play-to.ts'
import type { WorkerRunManager } from './run-client.ts'
import type { AppState } from './store/app-state.ts'
import { sideViewToViewState } from './store/side-view-state.ts'
import type { StoryLoaderDeps } from './story-loader.ts'

/** Maximum time in milliseconds to play to the next story step. Longer stretches are sped up. */
const MAX_STEP_PLAYBACK_MS = { cluster: 7000, inside: 11_000 }
/** Minimum time in milliseconds allotted to the remainder when playback overruns its budget. */
const MIN_REMAINING_MS = 900
/** The states in which a story is at one of its steps or on the way to one. */
const NARRATED_STATES = ['seeking', 'here', 'rewinding', 'playing'] as const

/**
 * Creates the story actor with its side effects: simulating pages in the worker, seeking to steps and playing between
 * them.
 */
export function createStoryActor(
  store: StoreApi<AppState>,
  frames: FramePlayer,
  run: WorkerRunManager,
  modes: UiModesActor,
  client: WorkerClient,
): StoryActor {
  /** The story run loaded last, and the recording that the store held right after loading it. */
  let loaded: { readonly run: string; readonly as: string } | null = null
  const recording = (): string => JSON.stringify(store.getState().run.recording)
  /** Returns whether the session still shows this story run, unmodified by the user. */
  const isLoaded = (staged: StoryMoment['run']): boolean =>
    loaded?.run === JSON.stringify(staged.recording) && loaded.as === recording()

  /** Resolves once the member that the next caption shows is open. Opening it later would move the playhead back. */
  const memberOpened = async (): Promise<void> => {
    // The view follows the story only after the story has started this move.
    await Promise.resolve()
    await run.settled()
  }

  /** Shows a story's run at `pos`. Once `signal` aborts, the run on screen may be the user's again, so it is left alone. */
  const show = async ({ run: staged }: StoryMoment, pos: Pos, signal: AbortSignal): Promise<void> => {
    modes.send({ type: 'PAUSE' })
    await memberOpened()
    if (signal.aborted) return
    if (isLoaded(staged) && comparePos(frames.currentPos(), pos) <= 0) {
      if (!frames.jump(pos)) await run.seek({ kind: 'pos', pos })
      return
    }
    // Reload the run, so that stepping back also discards what was played after that point.
    await run.load(staged.recording, pos)
    loaded = { run: JSON.stringify(staged.recording), as: recording() }
  }

  const walk = async (moment: StoryMoment, signal: AbortSignal): Promise<StoryAdvanceResult> => {
    const { pos, from } = moment
    if (from === null || comparePos(from, pos) >= 0 || store.getState().view.motion === 'reduced') {
      await show(moment, pos, signal)
      return 'shown'
    }
    await memberOpened()
    if (signal.aborted) return 'left'
    // A quiz answer may have switched runs or moved ahead since the previous step.
    if (!isLoaded(moment.run) || comparePos(frames.currentPos(), pos) > 0) await show(moment, from, signal)
    if (signal.aborted) return 'left'
    const end =
      performance.now() + MAX_STEP_PLAYBACK_MS[store.getState().view.inside === null ? 'cluster' : 'inside']
    const hurry = (): void => {
      const leftMs = frames.viewMs(pos.at) - frames.viewMs(frames.micros())
      frames.setSpeedBoost(Math.max(1, leftMs / Math.max(MIN_REMAINING_MS, end - performance.now())))
    }
    hurry()
    // Do not pause at invariant violations, since the story describes them itself.
    frames.setIgnoreViolations(true)
    const timer = setInterval(hurry, 100)
    const arrived = await playUntil(store, modes, () => frames.pos(), pos, signal).finally(() => {
      clearInterval(timer)
      frames.setSpeedBoost(1)
      frames.setIgnoreViolations(false)
    })
    if (!arrived || signal.aborted) return 'left'
    await show(moment, pos, signal)
    // An embed's steps are short, so a quick press of Next there is meant as Next.
    return store.getState().view.embed === null ? 'played' : 'shown'
  }

  /** The Markdown parser and the guide's pages are loaded with the first story. */
  const importLoader = () => import('./story-loader.ts')
  const runScriptedLine: StoryLoaderDeps['runScriptedLine'] = ({ pos, text }) =>
    run.change(() => ({ kind: 'line', at: pos, line: text, watch: true, typed: false }))
  const staging: StoryLoaderDeps = {
    store,
    client,
    currentPos: () => frames.currentPos(),
    runScriptedLine,
  }
  const stage = async (request: StoryLoadRequest): Promise<LoadedStory> => {
    const [loaded] = await Promise.all([importLoader(), run.opened()])
    return loaded.loadAndSimulateStory(staging, request)
  }

  const actor = createActor(
    storyMachine.provide({
      actions: {
        play: () => {
          const { motion, embed } = store.getState().view
          if (motion === 'full' && embed === null) modes.send({ type: 'PLAY' })
        },
      },
      actors: {
        load: fromPromise<LoadedStory, StoryLoadRequest>(({ input }) => stage(input)),
        seek: fromPromise<unknown, StoryMoment>(({ input, signal }) => show(input, input.pos, signal)),
        playTo: fromPromise<StoryAdvanceResult, StoryMoment>(({ input, signal }) => walk(input, signal)),
        watchPlayhead: fromCallback<StoryMachineEvent, StoryMoment>(({ sendBack }) => {
          const here = frames.pos()
          return store.subscribe(() => {
            if (comparePos(frames.pos(), here) !== 0) sendBack({ type: 'DIVERGE' })
          })
        }),
        checkGoal: fromCallback<StoryMachineEvent, LoadedStory>(({ input, sendBack }) => {
          let isOver = false
          let leave = (): void => undefined
          void importLoader().then(({ monitorExerciseGoal }) => {
            if (!isOver)
              leave = monitorExerciseGoal(staging, input, (goalStatus) =>
                sendBack({ type: 'GOAL_CHECKED', goalStatus }),
              )
          })
          return () => {
            isOver = true
            leave()
          }
        }),
      },
    }),
  )
  actor.subscribe((now) => frames.setNarrated(NARRATED_STATES.some((state) => now.matches(state))))
  syncViewWithStory(actor, store)
  syncStoryLanguage(actor, store, stage)
  return actor
}

/** Syncs the view with the story: opens each caption's side view, and hides the cluster during a drill. */
function syncViewWithStory(actor: StoryActor, store: StoreApi<AppState>): void {
  let shown: PlayedStoryCaption | null = null
  let covered: boolean | null = null
  actor.subscribe(({ context }) => {
    const caption = getStoryCaptionAt(context.story, context)
    const covers = getStoryMode(context) === 'drill' ? context.revealedAt === null : null
    const beside =
      caption === null || caption === shown
        ? null
        : {
            ...sideViewToViewState(caption.sideView),
            ...(caption.beside !== null && { inside: null, focus: null }),
            invited: false,
          }
    const drill = covers === covered ? null : { drill: covers === null ? null : { covered: covers } }
    shown = caption
    covered = covers
    if (beside === null && drill === null) return
    // The incident report is shown in the task panel.
    store.setState(({ view }) => ({
      view: { ...view, ...beside, ...drill, ...(covers === false && { panel: 'task' }) },
    }))
  })
}

/** Reloads the story when the language changes, keeping the user's position. Both translations have the same blocks. */
function syncStoryLanguage(
  actor: StoryActor,
  store: StoreApi<AppState>,
  stage: (request: StoryLoadRequest) => Promise<LoadedStory>,
): void {
  let requestedLang = ''
  const sync = (): void => {
    const { context } = actor.getSnapshot()
    const { source, story } = context
    const { lang } = store.getState().view
    if (source === null || story === null || story.lang === lang || source.kind === 'story')
      return void (requestedLang = '')
    if (requestedLang === lang) return
    requestedLang = lang
    void stage(toStoryLoadRequest(context)).then(
      (staged) => {
        const isWanted = actor.getSnapshot().context.story === story && store.getState().view.lang === lang
        if (isWanted && staged.story.steps.length === story.steps.length)
          actor.send({ type: 'TRANSLATE', staged })
      },
      // If loading fails, for example offline, keep the current language.
      () => undefined,
    )
  }
  store.subscribe(({ view }, before) => {
    if (view.lang !== before.view.lang) sync()
  })
  actor.subscribe(sync)
}
