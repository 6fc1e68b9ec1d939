import { shallow } from 'zustand/shallow'
import { createStore, type StoreApi } from 'zustand/vanilla'

import { comparePos, type Pos } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { FULL_DETAIL_LEVEL, hasLayer } from '../../../model/frames/layers.ts'
import type { StorySlider } from '../../../story/story.ts'
import type { StoryUrlRef } from '../../../story/story-ref.ts'
import { isAsleep } from '../activity.ts'
import { routeToStoryPage } from '../pages/pages.ts'
import { PLAYGROUND_ROUTE } from '../pages/route.ts'
import { getStoryStep } from '../steps/step-machine.ts'
import { timeRest } from '../steps/step-timing.ts'
import { type CompiledStoryStep, type Step, compileAction } from '../steps/step.ts'
import type { SessionParts, FirstRun } from '../session-parts.ts'
import type { Command, CommandHandlers } from '../commands/command.ts'
import { listPendingCommands } from '../commands/command-machine.ts'
import { isStoryNarrating, getDetailLevel, isAttemptingTask } from '../story/story-state.ts'
import type { SavedEmbed } from './saved-embed.ts'
import { changeView } from '../methods/view-methods.ts'
import { isPlayingOrHidden } from '../modes/modes.ts'

/**
 * The model of an embed's control bar. It maps the bar to the step player while a story plays, and to free play once the
 * reader has taken over. A **progress** is a place on the bar's slider, from 0 to 1.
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
  /** Returns what `restore` needs. It can be passed to `postMessage`. */
  save(): SavedEmbed
  /** Continues where another session with the same URL was saved. Call it once that URL has been opened. */
  restore(saved: SavedEmbed): Promise<void>
  /** Called once per animation frame, with a monotonic time in milliseconds. */
  frame(nowMs: number): void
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

/** The slider of free play spans at least this much playback, so that its thumb moves. */
const MIN_FREE_PLAY_MS = 30_000
/** A longer time between two frames, as after a sleep, does not count toward a delay. */
const MAX_FRAME_MS = 250
/** The real milliseconds for which a task's start is shown before its solution, if the reader had changed it. */
const SOLUTION_DELAY_MS = 1000
/** A solution that would play for longer is sped up. */
const MAX_SOLUTION_MS = 12_000
/** The part of a step's stretch of the slider that its motion gets, if the step also rests. */
const MOTION_PART = 0.6
/** A progress this close to a dot is at that dot. */
const EPSILON = 1e-6

/**
 * Creates the player, and the handlers of the commands that its methods send.
 * @param start The run that the embed's URL names.
 */
export function createEmbedPlayer(deps: SessionParts, start: FirstRun) {
  const { store, modes, frames, player, story, commands } = deps
  const startView = store.getState().view
  const status = createStore<EmbedStatus>(() => ({
    playback: 'paused',
    step: 0,
    stepCount: 0,
    dots: [],
    slider: null,
  }))
  const findStep = (): CompiledStoryStep | undefined =>
    isNarrating() ? getStoryStep(player.getSnapshot().context) : undefined
  /** This includes a story that is still loading, or has failed to. */
  const isNarrating = (): boolean => isStoryNarrating(story.getSnapshot())
  /** The progress that the reader has scrubbed to, for as long as playback is paused in that step. */
  let scrubbed: { readonly step: Step; readonly progress: number } | null = null
  /** The reader's last place in a story, or null before any. */
  let place: Pick<SavedEmbed, 'progress' | 'track'> | null = null
  let storySource: StoryUrlRef | null = null
  let isTakenOver = false
  /** The real milliseconds for which playback is still held before a solution. */
  let solutionDelayMs = 0
  /** The simulated time at which the slider of free play starts. A shared moment can be rewound to its beginning. */
  const startSince = startView.embed?.playground === undefined ? 0 : (start.at?.at ?? 0)
  let since = startSince
  let lastFrameMs = 0

  const send = async (command: Command): Promise<void> => {
    await commands.dispatch(command)
  }

  /** Returns the playback milliseconds at the start of free play's slider, and those that it spans. */
  const measureFreePlay = (): readonly [number, number] => {
    const fromMs = frames.viewMs(story.getSnapshot().context.story?.task?.begins.at ?? since)
    const untilMs = frames.viewMs(Math.max(frames.clock().at, store.getState().run.seenTo))
    return [fromMs, Math.max(MIN_FREE_PLAY_MS, untilMs - fromMs)]
  }
  const progressAtTime = (at: number): number => {
    const [fromMs, spanMs] = measureFreePlay()
    return Math.max(0, (frames.viewMs(at) - fromMs) / spanMs)
  }

  /** Returns the part of a step's stretch of the slider, from 0 to 1, that belongs to its motion. */
  const motionPart = (step: Step): number =>
    !player.hasMotion(step) ? 0 : timeRest(step, true) === 0 ? 1 : MOTION_PART

  const progress = (): number => {
    const [step, now] = [findStep(), player.getSnapshot()]
    if (step === undefined) return isNarrating() ? 0 : progressAtTime(frames.clock().at)
    if (scrubbed?.step === step) return scrubbed.progress
    const { first, count, slot } = step.track
    const [part, played] = [motionPart(step), player.playedShare()]
    const share = now.matches('moving') ? part * played : part + (1 - part) * played
    // An answer has no place of its own on the slider.
    return Math.min(1, (slot + (now.context.index === first + slot ? share : 1)) / count)
  }

  const hasEnded = (): boolean => findStep()?.next === null && player.getSnapshot().matches('waiting')
  const isRunning = (): boolean => isPlayingOrHidden(modes.getSnapshot())

  const listDots = (count: number): readonly number[] => {
    if (isNarrating()) return Array.from({ length: Math.max(0, count - 1) }, (_, i) => (i + 1) / count)
    const actions = store.getState().run.userActions.filter(({ pos }) => pos.at >= since)
    // Rounding keeps the bar from rendering in every frame while the slider's span grows.
    return actions.map(({ pos }) => Math.round(200 * progressAtTime(pos.at)) / 200)
  }

  const publish = (): void => {
    const { slot = 0, count = 0 } = findStep()?.track ?? {}
    const [dots, before] = [listDots(count), status.getState()]
    const next: EmbedStatus = {
      playback: hasEnded() ? 'ended' : isRunning() ? 'playing' : 'paused',
      step: slot,
      stepCount: count,
      dots: shallow(dots, before.dots) ? before.dots : dots,
      slider: before.slider,
    }
    if (!shallow(next, before)) status.setState(next)
  }

  /** Offers the playground's actions, and starts the slider at the playhead. */
  const becomePlayground = (): void => {
    const { embed } = store.getState().view
    since = frames.clock().at
    if (embed !== null) changeView(store, { embed: { playground: 'cluster', ...embed } })
  }

  /** Notices that the reader has left the story by acting or seeking. */
  const followStory = (): void => {
    const step = findStep()
    if (isRunning()) scrubbed = null
    if (step !== undefined) place = { progress: progress(), track: step.track.first }
    else if (!isNarrating() && place !== null && store.getState().view.embed?.playground === undefined)
      becomePlayground()
  }

  const play = (): Promise<void> | void => {
    if (hasEnded()) return startOver()
    modes.send({ type: 'PLAY' })
    player.send({ type: 'RESUME' })
  }

  const pause = (): void => modes.send({ type: 'PAUSE' })

  const scrub = async (wanted: number): Promise<void> => {
    pause()
    const to = Math.min(1, Math.max(0, wanted))
    if (!isNarrating()) {
      const [fromMs, spanMs] = measureFreePlay()
      await commands.perform({ type: 'scrub', at: frames.atViewMs(fromMs + to * spanMs) })
      return
    }
    const { first = 0, count = 0 } = findStep()?.track ?? {}
    // A dot belongs to the step that ends there.
    const slot = Math.max(0, Math.ceil(to * count - EPSILON) - 1)
    const index = first + slot
    const step = player.getSnapshot().context.sequence?.steps[index]
    if (step === undefined) return
    scrubbed = { step, progress: to }
    const [share, part] = [to * count - slot + EPSILON, motionPart(step)]
    if (share < part) player.send({ type: 'SCRUB', index, share: share / part })
    else player.send({ type: 'GO', index, share: Math.min(1, (share - part) / (1 - part)) })
  }

  const stepToDot = async (direction: 1 | -1): Promise<void> => {
    if (!isNarrating()) {
      await commands.perform({ type: 'step', n: direction, unit: 'caption' })
      return
    }
    const { slot = 0, count = 1 } = findStep()?.track ?? {}
    const hasArrived = !player.getSnapshot().matches('moving')
    await scrub(Math.max(1, slot + 1 + (direction < 0 ? -1 : Number(hasArrived))) / count)
  }

  const slide = async (index: number): Promise<void> => {
    const { slider } = status.getState()
    if (slider === null) return
    status.setState({ slider: { ...slider, index } })
    pause()
    if (isNarrating()) story.send({ type: 'SLIDE', index })
    else await startOver()
    await scrub(1)
  }

  const leaveStory = async (): Promise<void> => {
    isTakenOver = true
    player.send({ type: 'CLOSE' })
    const detail = getDetailLevel(story.getSnapshot(), store.getState().view)
    await commands.perform({ type: 'navigate', route: PLAYGROUND_ROUTE })
    // The story's layers stay, without the annotation of its step, unless they would not show the reader's writes.
    changeView(store, {
      detail: hasLayer(detail, 'value') || hasLayer(detail, 'log') ? detail : FULL_DETAIL_LEVEL,
    })
  }

  const takeOver = async (): Promise<void> => {
    pause()
    const [at, { recording }] = [frames.currentPos(), store.getState().run]
    if (recording === null) return
    await leaveStory()
    becomePlayground()
    await commands.perform({ type: 'load', recording: truncateRecording(recording, at), at })
    if (store.getState().view.motion === 'full') modes.send({ type: 'PLAY' })
  }

  const restartExercise = async (): Promise<void> => {
    story.send({ type: 'AGAIN' })
    await commands.settle()
  }

  const playSolution = async (): Promise<void> => {
    const { task, runs } = story.getSnapshot().context.story ?? {}
    if (task?.solution === undefined) return
    const { begins, solution } = task
    const hasActed = store.getState().run.recording?.inputs.length !== runs?.[0]?.recording.inputs.length
    await restartExercise()
    await commands.perform({ type: 'load', recording: solution.recording, at: begins })
    if (hasActed) {
      if (solutionDelayMs <= 0) modes.send({ type: 'HOLD' })
      solutionDelayMs = SOLUTION_DELAY_MS
    }
    const beats = [{ until: solution.ends.at, minMs: 0, maxMs: MAX_SOLUTION_MS }]
    const steps = [{ from: begins, to: solution.ends, beats, caption: null, view: null }]
    await play()
    player.send({ type: 'OPEN', sequence: compileAction(steps, store.getState().view.lang) })
  }

  const startOver = async (): Promise<void> => {
    if (isAttemptingTask(story.getSnapshot())) {
      await restartExercise()
      if (store.getState().view.motion === 'full') await play()
      return
    }
    const { embed, stage } = startView
    ;[isTakenOver, place, since] = [false, null, startSince]
    modes.send({ type: 'PAUSE' })
    if (storySource !== null) {
      const { slider } = status.getState()
      changeView(store, { embed, selection: null })
      await commands.perform({
        type: 'navigate',
        route: routeToStoryPage(storySource, embed?.clip?.first ?? 0),
      })
      // While paused, the slider would skip to the end of a first step that moves.
      modes.send({ type: 'PLAY' })
      if (slider !== null) story.send({ type: 'SLIDE', index: slider.index })
    } else {
      player.send({ type: 'CLOSE' })
      changeView(store, { embed, stage, selection: null, line: null })
      await commands.perform({
        type: 'load',
        recording: start.recording,
        at: start.at,
        options: { undo: [] },
      })
    }
    modes.send({ type: 'PLAY' })
  }

  const save = (): SavedEmbed => {
    followStory()
    const { run: shown, view } = store.getState()
    const { recording, userActions: undo } = shown
    return {
      story: storySource,
      sliderIndex: status.getState().slider?.index ?? null,
      isPlaying: isRunning(),
      ...(place ?? { progress: 0, track: 0 }),
      run:
        isNarrating() || recording === null
          ? null
          : { recording, at: frames.currentPos(), undo, view: view.stage, since, isTakenOver },
    }
  }

  const restore = async (saved: SavedEmbed): Promise<void> => {
    if (saved.story !== null && !shallow(saved.story, storySource)) {
      await commands.perform({ type: 'navigate', route: routeToStoryPage(saved.story, 0) })
    }
    if (saved.sliderIndex !== null) story.send({ type: 'SLIDE', index: saved.sliderIndex })
    // A story that the reader has left still decides which layers are drawn.
    const hasStory = isNarrating()
    if (hasStory) {
      player.send({ type: 'GO', index: Math.trunc(saved.track) })
      await scrub(saved.progress)
    }
    place = hasStory ? { progress: saved.progress, track: saved.track } : null
    await commands.settle()
    if (saved.run !== null) {
      if (saved.run.isTakenOver) await leaveStory()
      else player.send({ type: 'CLOSE' })
      if (hasStory || isTakenOver) becomePlayground()
      since = saved.run.since
      // Any site can frame an embed and send this, so it must not reach the other settings.
      changeView(store, { stage: saved.run.view })
      const { recording, at, undo } = saved.run
      await commands.perform({ type: 'load', recording, at, options: { undo } })
    }
    if (saved.isPlaying) await play()
  }

  const frame = (nowMs: number): void => {
    const ms = Math.min(MAX_FRAME_MS, nowMs - lastFrameMs)
    lastFrameMs = nowMs
    if (!commands.isIdle()) return
    if (solutionDelayMs > 0 && (solutionDelayMs -= ms) <= 0) modes.send({ type: 'LEAVE' })
    followStory()
    publish()
  }

  let previous = story.getSnapshot().context
  story.subscribe((now) => {
    const { context } = now
    storySource = context.source ?? storySource
    if (context.story !== null && context.story !== previous.story)
      status.setState({ slider: context.story.slider ?? null })
    previous = context
  })

  commands.actor.subscribe(() => {
    if (!commands.isIdle() || store.getState().view.embed === null) return
    followStory()
    publish()
  })

  const handlers = {
    'embed.play': play,
    'embed.pause': pause,
    'embed.toggle': () => (isRunning() ? pause() : play()),
    'embed.scrub': (to) => scrub(to.progress),
    'embed.skipToEnd': () => (isNarrating() ? scrub(1) : undefined),
    'embed.step': ({ direction }) => stepToDot(direction),
    'embed.slide': ({ index }) => slide(index),
    'embed.takeOver': takeOver,
    'embed.startOver': startOver,
    'embed.playSolution': playSolution,
    'embed.restore': ({ saved }) => restore(saved),
  } satisfies Partial<CommandHandlers>
  const embed: EmbedPlayer = {
    status,
    // The thumb follows the pointer, even while the picture is on its way.
    progress: () =>
      listPendingCommands(commands.actor.getSnapshot()).findLast((one) => one.type === 'embed.scrub')
        ?.progress ?? progress(),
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
    save,
    restore: (saved) => send({ type: 'embed.restore', saved }),
    frame,
  }
  return { embed, handlers }
}

/** Returns the part of a recording that has happened at `at`. An input runs right after the step at its position. */
function truncateRecording({ version, seed, config, inputs, typed }: Recording, at: Pos): Recording {
  const hasHappened = ({ pos }: { readonly pos: Pos }): boolean => comparePos(pos, at) < 0
  return {
    version,
    seed,
    config,
    inputs: inputs.filter(hasHappened),
    ...(typed && { typed: typed.filter(hasHappened) }),
  }
}
