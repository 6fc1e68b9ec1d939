import { shallow } from 'zustand/shallow'
import { createStore, type StoreApi } from 'zustand/vanilla'

import { FULL_DETAIL_LEVEL, hasLayer } from '../../../model/frames/layers.ts'
import type { StorySlider } from '../../../story/story.ts'
import { isAsleep } from '../presence.ts'
import { routeToStoryPage } from '../pages/pages.ts'
import { PLAYGROUND_ROUTE } from '../pages/route.ts'
import { compileAction } from '../steps/step.ts'
import type { SessionParts, FirstRun } from '../session-parts.ts'
import type { Command, CommandHandlers } from '../commands/command.ts'
import { resumePlayback } from '../commands/playhead-handlers.ts'
import { listPendingCommands } from '../commands/command-machine.ts'
import { getDetailLevel, isAttemptingTask } from '../story/story-state.ts'
import { isPlayingOrHidden } from '../modes/modes.ts'
import { createEmbedSlider } from './embed-slider.ts'
import { findLatestStory } from '../story/story-machine.ts'
import { createTakeOverCommand } from '../story/take-over.ts'
import { changeView } from '../store/change-view.ts'

/**
 * The model of an embed's control bar. It maps the bar to the step player while a story plays, and to free play once the
 * reader has taken over. Which of the two applies is a state of the story machine. `embed-slider.ts` defines a progress.
 */
export interface EmbedPlayer {
  readonly status: StoreApi<EmbedStatus>
  progress(): number
  /** Returns whether the embed is running, which includes the time for reading a story's caption. */
  isPlaying(): boolean
  /** Plays on. At the end it starts over, and at a question it shows the right answer. */
  play(): void
  pause(): void
  toggle(): void
  /** Pauses and shows the picture at a progress. */
  scrub(progress: number): void
  /** Pauses at the end of the story, and resolves once that is shown. Does nothing in free play. */
  skipToEnd(): Promise<void>
  /** Pauses at the next or the previous dot. */
  step(direction: 1 | -1): void
  /** Moves a story's own slider to an option, and shows that option's ending. If the reader has left the story, it returns there. */
  slide(index: number): void
  /** Turns the displayed moment into a playground with the same picture. What the story would have done later is dropped. */
  takeOver(): Promise<void>
  /** Discards the reader's actions, and plays the embed from its beginning. */
  startOver(): Promise<void>
  /** Starts an exercise over and plays its solution, if it has one. Resolves when that has begun. */
  playSolution(): Promise<void>
}

interface EmbedStatus {
  readonly playback: 'playing' | 'paused' | 'ended'
  /** The zero-based step of a story and the number of steps. Both are 0 in free play. */
  readonly step: number
  readonly stepCount: number
  /** The progress at each dot: between two steps, or in free play at each of the reader's actions. */
  readonly dots: readonly number[]
  /** The slider of the story that was loaded last. It stays after the reader has taken over. */
  readonly slider: StorySlider | null
}

/** The real milliseconds for which a task's start is shown before its solution, if the reader had changed it. */
const SOLUTION_DELAY_MS = 1000
/** A solution that would play for longer is sped up. */
const MAX_SOLUTION_MS = 12_000

/**
 * Creates the player, and the handlers of the commands that its methods send.
 * @param start The run that the embed's URL names.
 */
export function createEmbedPlayer(deps: SessionParts, start: FirstRun) {
  const { store, modes, playback, frames, player, story, commands } = deps
  const { embed: settings, stage: startView } = store.getState().view
  // A shared moment can be rewound to its beginning.
  const slider = createEmbedSlider(deps, settings?.playground === undefined ? 0 : (start.at?.at ?? 0))
  const status = createStore<EmbedStatus>(() => ({
    playback: 'paused',
    step: 0,
    stepCount: 0,
    dots: [],
    slider: null,
  }))

  const { isNarrating } = slider
  const findStory = () => findLatestStory(story.getSnapshot().context)
  const hasEnded = (): boolean => slider.findStep()?.next === null && player.getSnapshot().matches('waiting')
  const isRunning = (): boolean => isPlayingOrHidden(modes.getSnapshot())

  const send = async (command: Command): Promise<void> => {
    await commands.dispatch(command)
  }

  const publish = (): void => {
    // A command passes through states that the bar must not flicker through.
    if (!commands.isIdle()) return
    const { slot = 0, count = 0 } = slider.findStep()?.track ?? {}
    const [dots, before] = [slider.listDots(), status.getState()]
    const next: EmbedStatus = {
      playback: hasEnded() ? 'ended' : isRunning() ? 'playing' : 'paused',
      step: slot,
      stepCount: count,
      dots: shallow(dots, before.dots) ? before.dots : dots,
      slider: findStory()?.slider ?? null,
    }
    if (!shallow(next, before)) status.setState(next)
  }

  const play = (): Promise<void> | void => (hasEnded() ? startOver() : resumePlayback(deps))
  const pause = (): void => playback.pause()

  const slide = async (index: number): Promise<void> => {
    if (findStory()?.slider == null) return
    pause()
    if (isNarrating()) story.send({ type: 'SLIDE', index })
    else await startOver(index)
    await slider.scrub(1)
  }

  const takeOver = async (): Promise<void> => {
    pause()
    const [at, { recording }] = [frames.currentPos(), store.getState().run]
    if (recording === null) return
    const isStory = story.getSnapshot().context.story?.task === null
    story.send({ type: 'TAKE_OVER', at: frames.clock().at })
    const detail = getDetailLevel(story.getSnapshot(), store.getState().view)
    await commands.perform({ type: 'navigate', route: PLAYGROUND_ROUTE })
    // The story's layers stay, without the annotation of its step, unless they would not show the reader's writes.
    changeView(store, {
      detail: hasLayer(detail, 'list') || hasLayer(detail, 'log') ? detail : FULL_DETAIL_LEVEL,
    })
    await commands.perform(createTakeOverCommand(recording, at, isStory))
    playback.autoplay()
  }

  const restartExercise = async (): Promise<void> => {
    story.send({ type: 'AGAIN' })
    await commands.settle()
  }

  /** Holds playback for some real milliseconds. */
  const holdFor = (durationMs: number): void => {
    let leftMs = durationMs
    modes.send({ type: 'HOLD' })
    const stop = frames.onAdvance((ms) => {
      if ((leftMs -= ms) > 0) return
      stop()
      modes.send({ type: 'LEAVE' })
    })
  }

  const playSolution = async (): Promise<void> => {
    const { task, runs } = story.getSnapshot().context.story ?? {}
    if (task?.solution === undefined) return
    const { begins, solution } = task
    const hasActed = store.getState().run.recording?.inputs.length !== runs?.[0]?.recording.inputs.length
    await restartExercise()
    await commands.perform({ type: 'load', recording: solution.recording, at: begins })
    if (hasActed) holdFor(SOLUTION_DELAY_MS)
    const beats = [{ until: solution.ends.at, minMs: 0, maxMs: MAX_SOLUTION_MS }]
    const steps = [{ from: begins, to: solution.ends, beats, caption: null, view: null }]
    await play()
    player.send({ type: 'OPEN', sequence: compileAction(steps, store.getState().view.lang) })
  }

  /** @param sliderIndex The option of the story's slider to play. By default, it stays. */
  const startOver = async (sliderIndex = findStory()?.slider?.index): Promise<void> => {
    if (isAttemptingTask(story.getSnapshot())) {
      await restartExercise()
      if (store.getState().view.motion === 'full') await play()
      return
    }
    pause()
    const source = findStory()?.source
    if (source !== undefined) {
      changeView(store, { selection: null })
      await commands.perform({
        type: 'navigate',
        route: routeToStoryPage(source, settings?.clip?.first ?? 0),
      })
      // While paused, the slider would skip to the end of a first step that moves.
      playback.play()
      if (sliderIndex !== undefined) story.send({ type: 'SLIDE', index: sliderIndex })
    } else {
      player.send({ type: 'CLOSE' })
      story.send({ type: 'HAND_BACK' })
      changeView(store, { stage: startView, selection: null, line: null })
      await commands.perform({
        type: 'load',
        recording: start.recording,
        at: start.at,
        options: { undo: [] },
      })
    }
    playback.play()
  }

  // A side-by-side session shares the modes of the main one, so it must unsubscribe when it ends.
  const subscription = settings === null ? null : modes.subscribe(publish)
  if (settings !== null) {
    commands.actor.subscribe(publish)
    player.subscribe(publish)
    // In free play, the dots move as the slider's span grows.
    frames.onAdvance(publish)
  }

  const handlers = {
    'embed.play': play,
    'embed.pause': pause,
    'embed.toggle': () => (isRunning() ? pause() : play()),
    'embed.scrub': (to) => slider.scrub(to.progress),
    'embed.skipToEnd': () => (isNarrating() ? slider.scrub(1) : undefined),
    'embed.step': ({ direction }) => slider.stepToDot(direction),
    'embed.slide': ({ index }) => slide(index),
    'embed.takeOver': takeOver,
    'embed.startOver': () => startOver(),
    'embed.playSolution': playSolution,
  } satisfies Partial<CommandHandlers>
  const embed: EmbedPlayer = {
    status,
    // The thumb follows the pointer, even while the picture is on its way.
    progress: () =>
      listPendingCommands(commands.actor.getSnapshot()).findLast((one) => one.type === 'embed.scrub')
        ?.progress ?? slider.progress(),
    isPlaying: () => isRunning() && !isAsleep(),
    play: () => void send({ type: 'embed.play' }),
    pause: () => void send({ type: 'embed.pause' }),
    toggle: () => void send({ type: 'embed.toggle' }),
    scrub: (to) => void send({ type: 'embed.scrub', progress: Math.min(1, Math.max(0, to)) }),
    skipToEnd: () => send({ type: 'embed.skipToEnd' }),
    step: (direction) => void send({ type: 'embed.step', direction }),
    slide: (index) => void send({ type: 'embed.slide', index }),
    takeOver: () => send({ type: 'embed.takeOver' }),
    startOver: () => send({ type: 'embed.startOver' }),
    playSolution: () => send({ type: 'embed.playSolution' }),
  }
  return { embed, handlers, stop: () => subscription?.unsubscribe() }
}
