import { createActor, fromCallback, fromPromise, toObserver, type ActorRefFrom, type Observer } from 'xstate'
import { shallow } from 'zustand/shallow'

import { defined } from '../../../base/assert.ts'
import type { Lang } from '../../../base/lang.ts'
import type { StoryUrlRef } from '../../../story/story-ref.ts'
import { getStoryStep, type StepPlayer } from '../steps/step-machine.ts'
import type { StepSequence } from '../steps/step.ts'
import { compileStory, viewOfCaption } from './compile-story.ts'
import {
  toStoryLoadRequest,
  storyMachine,
  type StoryLoadRequest,
  type StoryMachineEvent,
  type LoadedStory,
  type StoryMachineContext,
} from './story-machine.ts'
import type { StoryLoaderDeps } from './story-loader.ts'
import type { SessionParts } from '../session-parts.ts'
import { positionOfStep } from './story-position.ts'
import { type StoryState, deriveStoryState, isTermsExercise, type StoryActor } from './story-state.ts'
import { changeView } from '../store/change-view.ts'

/** The factor on the automatic speed in an exercise about whole logs, whose election and repairs take 25 s at the usual one. */
const TERMS_EXERCISE_SPEED_FACTOR = 2

/** The Markdown parser and the guide's pages are loaded with the first story. */
const importLoader = () => import('./story-loader.ts')

/** Fetches a story that the user is about to open, so that it starts at once. Opening it reports any failure. */
export function prefetchStory(source: StoryUrlRef, lang: Lang): void {
  importLoader()
    .then(({ findStory }) => findStory(source, lang))
    .catch(() => undefined)
}

/** Creates the story machine with its side effects: loading a story, handing its steps to the player and checking its goal. */
export function createStoryActor({
  store,
  frames,
  run,
  playback,
  client,
  player,
  commands,
  notices,
}: Omit<SessionParts, 'story'>): StoryActor {
  const { embed } = store.getState().view
  const isFigure = embed !== null
  let isFast = false
  const compile = ({ source, story }: StoryMachineContext): StepSequence =>
    compileStory(defined(story, 'the story has loaded'), embed, isFigure || source?.kind === 'demo')

  const present = (context: StoryMachineContext, event: StoryMachineEvent): void => {
    const wanted =
      event.type === 'GO' && event.step !== undefined ? positionOfStep(event.step) : context.bookmark
    const sequence = compile(context)
    const index = sequence.steps.findIndex((step) => 'position' in step && shallow(step.position, wanted))
    const show = (share: number): void => player.send({ type: 'SHOW', sequence, index, share })
    // A demo must not play on from a caption that the user has looked up.
    if (event.type === 'GO' || (context.isLookup && index > 0)) return show(1)
    if (event.type !== 'SLIDE') return index === 0 ? player.send({ type: 'OPEN', sequence }) : show(0)
    if (!player.getSnapshot().matches('moving')) return show(player.playedShare())
    // The start of a paused motion would not show what the slider changes.
    if (!playback.isPlaying()) return show(1)
    player.send({ type: 'OPEN', sequence, index })
  }

  const loaderDeps: StoryLoaderDeps = {
    isFigure,
    linkBase: embed?.linkBase,
    store,
    client,
    commands,
    notices,
    currentPos: () => frames.currentPos(),
  }
  const loadStory = async (request: StoryLoadRequest): Promise<LoadedStory> => {
    prefetchStory(request.source, store.getState().view.lang)
    const [loader] = await Promise.all([importLoader(), run.opened()])
    return loader.loadAndSimulateStory(loaderDeps, request)
  }

  const actor = createActor(
    storyMachine.provide({
      actions: {
        present: ({ context, event }) => present(context, event),
        updateCaptions: ({ context }) => {
          if (player.getSnapshot().context.sequence?.kind === 'story')
            player.send({ type: 'TRANSLATE', sequence: compile(context) })
        },
        dropSteps: () => {
          if (player.getSnapshot().context.sequence?.kind === 'story') player.send({ type: 'CLOSE' })
        },
        // While the exercise stays open, the user's choice holds.
        applySpeedFactor: ({ context }) => {
          if (isFast === isTermsExercise(context)) return
          isFast = !isFast
          frames.pacer.setSpeedFactor(isFast ? TERMS_EXERCISE_SPEED_FACTOR : 1)
        },
        openTaskView: ({ context }) => {
          const caption = defined(context.story?.steps[0], 'a task has a caption')
          changeView(store, viewOfCaption(caption))
        },
        startAttempt: () => {
          player.send({ type: 'CLOSE' })
          const { motion } = store.getState().view
          playback.setPlaying(motion === 'full' && !isFigure)
        },
      },
      actors: {
        load: fromPromise<LoadedStory, StoryLoadRequest>(({ input }) => loadStory(input)),
        checkGoal: fromCallback<StoryMachineEvent, LoadedStory>(({ input, sendBack }) => {
          let isOver = false
          let leave = (): void => undefined
          void importLoader().then(({ monitorExerciseGoal }) => {
            if (!isOver)
              leave = monitorExerciseGoal(loaderDeps, input, (goalStatus) =>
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
  player.subscribe((now) => {
    if (actor.getSnapshot().matches('open') && now.context.sequence?.kind !== 'story')
      return actor.send({ type: 'INTERRUPTED', at: frames.clock().at })
    const position = getStoryStep(now.context)?.position
    const isOnScreen = now.context.isShown && !now.matches('seeking')
    if (position !== undefined && isOnScreen && position !== actor.getSnapshot().context.bookmark)
      actor.send({ type: 'REACHED', position })
  })
  syncStoryLanguage(actor, { store, commands }, loadStory)
  return combineWithPlayer(actor, player)
}

/** Derives the story's state from both machines. A state keeps its identity until something in it changes. */
function combineWithPlayer(actor: ActorRefFrom<typeof storyMachine>, player: StepPlayer): StoryActor {
  let inputs = [actor.getSnapshot(), player.getSnapshot()] as const
  let state = deriveStoryState(...inputs)
  const getSnapshot = (): StoryState => {
    if (inputs[0] === actor.getSnapshot() && inputs[1] === player.getSnapshot()) return state
    inputs = [actor.getSnapshot(), player.getSnapshot()]
    const next = deriveStoryState(...inputs)
    if (next.phase !== state.phase || !shallow(next.context, state.context)) state = next
    return state
  }
  return {
    getSnapshot,
    subscribe: (listener: Observer<StoryState> | ((now: StoryState) => void)) => {
      let seen = getSnapshot()
      const notify = (): void => {
        if (seen !== getSnapshot()) toObserver(listener).next?.((seen = getSnapshot()))
      }
      const subscriptions = [actor.subscribe(notify), player.subscribe(notify)]
      return { unsubscribe: () => subscriptions.forEach((one) => one.unsubscribe()) }
    },
    send: (event) => actor.send(event),
    start: () => actor.start(),
    stop: () => actor.stop(),
  }
}

/** Reloads the story when the language changes, keeping the user's position. Both translations have the same blocks. */
function syncStoryLanguage(
  actor: ActorRefFrom<typeof storyMachine>,
  { store, commands }: Pick<SessionParts, 'store' | 'commands'>,
  loadStory: (request: StoryLoadRequest) => Promise<LoadedStory>,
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
    void loadStory(toStoryLoadRequest(context)).then(
      (loaded) =>
        commands.followUp(() => {
          const isWanted = actor.getSnapshot().context.story === story && store.getState().view.lang === lang
          if (isWanted && loaded.story.steps.length === story.steps.length)
            actor.send({ type: 'TRANSLATE', loaded })
        }),
      // If loading fails, for example offline, keep the current language.
      () => undefined,
    )
  }
  store.subscribe(({ view }, before) => {
    if (view.lang !== before.view.lang) sync()
  })
  actor.subscribe(sync)
}
