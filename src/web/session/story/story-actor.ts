import { createActor, fromCallback, fromPromise } from 'xstate'
import type { StoreApi } from 'zustand/vanilla'

import { comparePos } from '../../../model/position.ts'
import type { PlayedStoryCaption } from '../../../story/story.ts'
import {
  toStoryLoadRequest,
  storyMachine,
  type StoryLoadRequest,
  type StoryActor,
  type StoryMachineEvent,
  type StoryPlayRequest,
} from './story-machine.ts'
import { getStoryCaptionAt, type LoadedStory, type StoryMoment } from './story-state.ts'
import type { StepSequence } from '../steps/step-machine.ts'
import type { AppState } from '../store/app-state.ts'
import { sideViewToViewState } from '../store/side-view-state.ts'
import type { StoryLoaderDeps } from './story-loader.ts'
import type { SessionParts } from '../session-parts.ts'

/** Maximum time in milliseconds to play to the next story step. Longer stretches are sped up. */
const MAX_STEP_PLAYBACK_MS = { cluster: 7000, inside: 11_000 }
/** The same for a figure with a simple picture, which has less to follow, and a text that waits for its reader. */
const MAX_FIGURE_STEP_PLAYBACK_MS = { cluster: 4000, inside: 5000 }
/** The same for a wait within a step of a recorded session. A shorter one plays in real time. */
const MAX_IDLE_MS = 3000
/** The states in which a story is at one of its steps or on the way to one. */
const NARRATED_STATES = ['seeking', 'here', 'playing'] as const

/**
 * Creates the story actor with its side effects: simulating pages in the worker, and handing each step to the step
 * player.
 */
export function createStoryActor({
  store,
  frames,
  run,
  modes,
  client,
  player,
  commands,
}: Omit<SessionParts, 'story'>): StoryActor {
  const toSequence = ({ run: { recording }, pos, from, idle = [] }: StoryMoment): StepSequence => {
    const { embed, detail, inside } = store.getState().view
    const isFigure = embed !== null && detail.arrangement !== undefined
    const maxMs = (isFigure ? MAX_FIGURE_STEP_PLAYBACK_MS : MAX_STEP_PLAYBACK_MS)[
      inside === null ? 'cluster' : 'inside'
    ]
    const beats = [
      ...idle.flatMap((stretch) => [
        { until: stretch.from, minMs: 0, maxMs },
        { until: stretch.to, minMs: 0, maxMs: Math.min(MAX_IDLE_MS, (stretch.to - stretch.from) / 1000) },
      ]),
      { until: pos.at, minMs: 0, maxMs },
    ].filter(({ until }, i, all) => until > (from ?? pos).at || i === all.length - 1)
    return {
      kind: 'story',
      steps: [{ recording, from: from ?? pos, to: pos, beats, caption: null, view: null }],
    }
  }

  /**
   * Has the player show a moment, or play the way to it: from the playhead, again, or from a share of it. This is a follow-up, so
   * the view has followed the story by then. Returns a function that cancels it.
   * @param onEnd Called with whether the player rests at that moment.
   */
  const goTo = (
    how: 'show' | 'play' | 'replay' | { readonly share: number },
    moment: StoryMoment,
    onEnd: (hasArrived: boolean) => void,
  ): (() => void) => {
    let cancel = commands.followUp(() => {
      const sequence = toSequence(moment)
      if (typeof how === 'object') player.send({ type: 'SCRUB', sequence, index: 0, ...how })
      else if (how === 'show') player.send({ type: 'SHOW', sequence })
      else player.send({ type: 'OPEN', sequence, rewinds: how === 'replay' })
      const subscription = player.subscribe((now) => {
        const isOpen = now.context.sequence === sequence
        if (!isOpen || now.matches('resting')) onEnd(isOpen)
      })
      cancel = () => subscription.unsubscribe()
    })
    return () => cancel()
  }

  const playTo = fromCallback<StoryMachineEvent, StoryPlayRequest>(({ input: moment, sendBack }) => {
    const { pos, from, isReplay, share } = moment
    const { motion, embed } = store.getState().view
    const isStill = from === null || comparePos(from, pos) >= 0 || motion === 'reduced'
    const how = isStill ? 'show' : isReplay ? 'replay' : share === null ? 'play' : { share }
    // In an embed, Next comes from its player, and is never a late attempt to skip.
    const arrival = isStill || embed !== null ? 'shown' : 'played'
    return goTo(how, moment, (hasArrived) =>
      sendBack({ type: 'ARRIVED', how: hasArrived ? arrival : 'left' }),
    )
  })

  /** The Markdown parser and the guide's pages are loaded with the first story. */
  const importLoader = () => import('./story-loader.ts')
  const staging: StoryLoaderDeps = { store, client, commands, currentPos: () => frames.currentPos() }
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
        pause: () => modes.send({ type: 'PAUSE' }),
      },
      actors: {
        load: fromPromise<LoadedStory, StoryLoadRequest>(({ input }) => stage(input)),
        seek: fromCallback<StoryMachineEvent, StoryMoment>(({ input, sendBack }) =>
          goTo('show', input, () => sendBack({ type: 'ARRIVED', how: 'shown' })),
        ),
        playTo,
        watchPlayhead: fromCallback<StoryMachineEvent, StoryMoment>(({ sendBack }) => {
          const subscription = player.subscribe((now) => {
            if (!now.matches('resting')) sendBack({ type: 'DIVERGE' })
          })
          return () => subscription.unsubscribe()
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
  actor.subscribe((now) => {
    const isNarrated = NARRATED_STATES.some((state) => now.matches(state))
    if (!isNarrated && player.getSnapshot().context.sequence?.kind === 'story') player.send({ type: 'CLOSE' })
  })
  syncViewWithStory(actor, store)
  syncStoryLanguage(actor, store, stage)
  return actor
}

/** Opens the side view of each caption as the story reaches it. */
function syncViewWithStory(actor: StoryActor, store: StoreApi<AppState>): void {
  let shown: PlayedStoryCaption | null = null
  actor.subscribe(({ context }) => {
    const caption = getStoryCaptionAt(context.story, context)
    if (caption === shown) return
    shown = caption
    if (caption === null) return
    store.setState(({ view }) => ({
      view: {
        ...view,
        ...sideViewToViewState(caption.sideView),
        ...(caption.beside !== null && { inside: null, focus: null }),
        showsFirstActionHint: false,
      },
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
