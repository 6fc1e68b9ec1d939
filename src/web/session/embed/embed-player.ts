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
import type { UiViewState } from '../store/app-state.ts'
import { isFigureTask } from '../story/story-machine.ts'
import { readScript, type Script } from './script.ts'
import type { SessionParts } from '../session-parts.ts'
import type { Command, CommandHandlers } from '../commands/command.ts'
import { listPendingCommands } from '../commands/command-machine.ts'
import type { SavedEmbed } from './saved-embed.ts'

/**
 * The model of an embed's control bar. It plays a demo or a story from its first step to its last, and free play once the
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
  /** Pauses at the end of the demo or story, and resolves once that is shown. Does nothing in free play. */
  skipToEnd(): Promise<void>
  /** Pauses at the next or the previous dot. */
  step(direction: 1 | -1): void
  /** Moves a story's own slider to an option, and keeps the place in the story. If the reader has left it, it starts over. */
  slide(index: number): void
  /** Turns the displayed moment into a playground with the same picture. What the demo or story would have done later is dropped. */
  takeOver(): Promise<void>
  /** Discards the reader's actions, and plays the embed from its beginning. */
  startOver(): Promise<void>
  playWhatIf(): Promise<void>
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
  /** The zero-based step of a demo or a story and the number of steps. Both are 0 in free play. */
  readonly step: number
  readonly stepCount: number
  /** The progress at each dot: between two steps, or in free play at each of the reader's actions. */
  readonly dots: readonly number[]
  /** The slider of the story that was loaded last. It stays after the reader has taken over. */
  readonly slider: StorySlider | null
}

/** The slider of free play spans at least this much playback, so that its thumb moves. */
const MIN_FREE_PLAY_MS = 30_000
/** A longer time between two frames, as after a sleep, does not count toward reading a caption. */
const MAX_FRAME_MS = 250
/** The real milliseconds for which a task's start is shown before its solution, if the reader had changed it. */
const SOLUTION_DELAY_MS = 1000
/** A solution that would play for longer is sped up. */
const MAX_SOLUTION_MS = 12_000
/** A progress this close to a dot is at that dot. */
const EPSILON = 1e-6

/**
 * Creates the player, and the handlers of the commands that its methods send.
 * @param start The run that the embed's URL names, and whether it plays at once.
 */
export function createEmbedPlayer(
  deps: SessionParts,
  start: { readonly recording: Recording; readonly at: Pos | null; readonly play: boolean },
) {
  const { store, modes, frames, player, story, commands } = deps
  const startView = store.getState().view
  const status = createStore<EmbedStatus>(() => ({
    playback: 'paused',
    step: 0,
    stepCount: 0,
    dots: [],
    slider: null,
  }))
  const findScript = (): Script | null => readScript(deps, store.getState().view)
  /** Whether the script should go on. The modes cannot say, because they are paused during a rest. */
  let wantsPlayback = start.play
  /** The share of the current rest that has passed. */
  let restShare = 0
  /** The progress that the reader has scrubbed to, until playback resumes. */
  let scrubbed: number | null = null
  /** The progress in the last frame that had a script, or null before any. */
  let scriptProgress: number | null = null
  let storySource: StoryUrlRef | null = null
  let [isWhatIf, isTakenOver] = [false, false]
  /** The real milliseconds for which playback is still held before a solution. */
  let solutionDelayMs = 0
  /** The simulated time at which the slider of free play starts. A shared moment can be rewound to its beginning. */
  const startSince = startView.embed?.playground === undefined ? 0 : (start.at?.at ?? 0)
  let since = startSince
  let lastFrameMs = 0

  const send = async (command: Command): Promise<void> => {
    await commands.dispatch(command)
  }
  const changeView = (change: Partial<UiViewState>): void =>
    store.setState(({ view }) => ({ view: { ...view, ...change } }))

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

  const progress = (script = findScript()): number => {
    if (script === null) return progressAtTime(frames.clock().at)
    if (script.count === 0) return 0
    if (scrubbed !== null && findStepAt(scrubbed, script) === script.index) return scrubbed
    const part = script.motionPart(script.index)
    const share = script.phase === 'moving' ? part * script.motionShare() : part + (1 - part) * restShare
    return Math.min(1, (script.index + (script.isAside ? 1 : share)) / script.count)
  }

  const isRestOver = (script: Script): boolean =>
    restShare >= 1 ? script.phase !== 'moving' : script.phase === 'resting' && script.restMs() === 0
  const hasEnded = (script: Script): boolean => script.isLast && isRestOver(script)
  const isRunning = (script: Script | null): boolean => {
    const { playback } = modes.getSnapshot().value
    if (script === null) return playback === 'playing' || playback === 'hidden'
    return wantsPlayback && playback !== 'idle' && !(isRestOver(script) && (script.isAsking || script.isLast))
  }

  const listDots = (script: Script | null): readonly number[] => {
    if (script !== null)
      return Array.from({ length: Math.max(0, script.count - 1) }, (_, i) => (i + 1) / script.count)
    const actions = store.getState().run.userActions.filter(({ pos }) => pos.at >= since)
    // Rounding keeps the bar from rendering in every frame while the slider's span grows.
    return actions.map(({ pos }) => Math.round(200 * progressAtTime(pos.at)) / 200)
  }

  const publish = (): void => {
    const [script, before] = [findScript(), status.getState()]
    const dots = listDots(script)
    const next: EmbedStatus = {
      playback: script !== null && hasEnded(script) ? 'ended' : isRunning(script) ? 'playing' : 'paused',
      step: script?.index ?? 0,
      stepCount: script?.count ?? 0,
      dots: shallow(dots, before.dots) ? before.dots : dots,
      slider: before.slider,
    }
    if (!shallow(next, before)) status.setState(next)
  }

  /** Offers the playground's actions, and starts the slider at the playhead. */
  const becomePlayground = (): void => {
    const { embed } = store.getState().view
    since = frames.clock().at
    if (embed !== null) changeView({ embed: { playground: 'cluster', ...embed } })
  }

  /** Notices that the reader has left the script by acting or seeking. */
  const followScript = (): Script | null => {
    const script = findScript()
    // A story that is still loading may turn out to be an exercise.
    if (script?.count === 0) return script
    if (script !== null) scriptProgress = progress(script)
    else if (scriptProgress !== null && store.getState().view.embed?.playground === undefined)
      becomePlayground()
    return script
  }

  const resetProgress = (): void => {
    scrubbed = null
    restShare = 0
  }

  const advance = (): void => {
    restShare = 0
    findScript()?.next()
  }

  const play = (): Promise<void> | void => {
    const script = findScript()
    if (script !== null && hasEnded(script)) return startOver()
    wantsPlayback = true
    scrubbed = null
    if (script?.isAsking === true && isRestOver(script)) advance()
    // At a rest, the run stays paused while the caption is read.
    else if (script === null || player.getSnapshot().hasTag('moving')) modes.send({ type: 'PLAY' })
  }

  const pause = (): void => {
    wantsPlayback = false
    modes.send({ type: 'PAUSE' })
  }

  const scrub = async (to: number): Promise<void> => {
    const script = findScript()
    pause()
    if (script === null) {
      const [fromMs, spanMs] = measureFreePlay()
      await commands.perform({ type: 'scrub', at: frames.atViewMs(fromMs + to * spanMs) })
      return
    }
    if (script.count === 0) return
    scrubbed = Math.min(1, Math.max(0, to))
    const index = findStepAt(scrubbed, script)
    const [share, part] = [scrubbed * script.count - index + EPSILON, script.motionPart(index)]
    script.show(index, share < part ? share / part : null)
    restShare = share < part ? 0 : part === 1 ? 1 : (share - part) / (1 - part)
  }

  const step = async (direction: 1 | -1): Promise<void> => {
    const script = findScript()
    if (script === null) {
      await commands.perform({ type: 'step', n: direction, unit: 'caption' })
      return
    }
    const hasArrived = script.phase !== 'moving'
    await scrub(Math.max(1, script.index + 1 + (direction < 0 ? -1 : Number(hasArrived))) / script.count)
  }

  const slide = async (index: number): Promise<void> => {
    const { slider } = status.getState()
    if (slider === null) return
    status.setState({ slider: { ...slider, index } })
    if (findScript() === null) return startOver()
    scrubbed = null
    story.send({ type: 'SLIDE', index })
    const script = findScript()
    // The start of a paused motion would not show what the value changes.
    if (script?.phase === 'moving' && !wantsPlayback) await scrub((script.index + 1) / script.count)
  }

  const leaveScript = async (): Promise<void> => {
    isTakenOver = true
    story.send({ type: 'DIVERGE' })
    const { detail } = store.getState().view
    await commands.perform({ type: 'navigate', route: PLAYGROUND_ROUTE })
    // The story's layers stay, without the annotation of its step, unless they would not show the reader's writes.
    changeView({ detail: hasLayer(detail, 'value') || hasLayer(detail, 'log') ? detail : FULL_DETAIL_LEVEL })
  }

  const takeOver = async (): Promise<void> => {
    resetProgress()
    pause()
    const [at, { recording }] = [frames.currentPos(), store.getState().run]
    if (recording === null) return
    await leaveScript()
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
    const steps = [{ recording: null, from: begins, to: solution.ends, beats, caption: null, view: null }]
    await play()
    player.send({ type: 'OPEN', sequence: { kind: 'action', steps } })
  }

  const startOver = async (): Promise<void> => {
    resetProgress()
    if (story.getSnapshot().hasTag('attempting')) {
      await restartExercise()
      if (store.getState().view.motion === 'full') await play()
      return
    }
    const { embed, stage, inside, focus } = startView
    ;[isWhatIf, isTakenOver, scriptProgress, since] = [false, false, null, startSince]
    modes.send({ type: 'PAUSE' })
    if (storySource !== null) {
      const { slider } = status.getState()
      changeView({ embed, selection: null })
      await commands.perform({
        type: 'navigate',
        route: routeToStoryPage(storySource, embed?.clip?.first ?? 0),
      })
      if (slider !== null) story.send({ type: 'SLIDE', index: slider.index })
      wantsPlayback = true
      return
    }
    player.send({ type: 'CLOSE' })
    changeView({ embed, stage, inside, focus, selection: null, line: null })
    await commands.perform({ type: 'load', recording: start.recording, at: start.at, options: { undo: [] } })
    wantsPlayback = true
    if (embed?.demo === undefined) modes.send({ type: 'PLAY' })
    else await commands.perform({ type: 'playDemo', id: embed.demo })
  }

  const playWhatIf = async (): Promise<void> => {
    resetProgress()
    isWhatIf = wantsPlayback = true
    await commands.perform({ type: 'playWhatIf' })
  }

  const save = (): SavedEmbed => {
    const script = followScript()
    const { run: shown, view } = store.getState()
    const { recording, userActions: undo } = shown
    const { stage, inside, focus } = view
    return {
      story: storySource,
      sliderIndex: status.getState().slider?.index ?? null,
      isPlaying: isRunning(script),
      progress: scriptProgress ?? 0,
      isWhatIf,
      run:
        script !== null || recording === null
          ? null
          : { recording, at: frames.currentPos(), undo, view: { stage, inside, focus }, since, isTakenOver },
    }
  }

  const restore = async (saved: SavedEmbed): Promise<void> => {
    resetProgress()
    if (saved.story !== null && !shallow(saved.story, storySource)) {
      await commands.perform({ type: 'navigate', route: routeToStoryPage(saved.story, 0) })
    }
    if (saved.sliderIndex !== null) story.send({ type: 'SLIDE', index: saved.sliderIndex })
    isWhatIf = saved.isWhatIf
    if (isWhatIf && saved.run === null) await commands.perform({ type: 'playWhatIf' })
    // A story that the reader has left still decides which layers are drawn.
    const hasScript = findScript() !== null
    if (hasScript) await scrub(saved.progress)
    scriptProgress = hasScript ? saved.progress : null
    await commands.settle()
    if (saved.run !== null) {
      if (saved.run.isTakenOver) await leaveScript()
      else player.send({ type: 'CLOSE' })
      if (hasScript || isTakenOver) becomePlayground()
      since = saved.run.since
      // Any site can frame an embed and send this, so it must not reach the other settings.
      const { stage, inside, focus } = saved.run.view
      changeView({ stage, inside, focus })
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
    const script = followScript()
    if (script?.phase === 'resting' && wantsPlayback && !modes.getSnapshot().hasTag('held')) {
      restShare = Math.min(1, restShare + ms / (script.restMs() || 1))
      if (isRestOver(script) && !script.isAsking && !script.isLast) void send({ type: 'embed.advance' })
    }
    publish()
  }

  let previous = story.getSnapshot().context
  story.subscribe((now) => {
    const { context } = now
    frames.setTask(store.getState().view.embed !== null && isFigureTask(now))
    const { source, chosen, answer, replied } = context
    const hasAnswered =
      chosen &&
      ((answer !== null && answer !== previous.answer) || (replied !== null && replied !== previous.replied))
    if (hasAnswered || source !== previous.source) resetProgress()
    // The reader's answer plays its consequence.
    if (hasAnswered) wantsPlayback = true
    storySource = source ?? storySource
    if (context.story !== null && context.story !== previous.story)
      status.setState({ slider: context.story.slider ?? null })
    previous = context
  })

  commands.actor.subscribe(() => {
    if (!commands.isIdle() || store.getState().view.embed === null) return
    followScript()
    publish()
  })

  const handlers = {
    'embed.play': play,
    'embed.pause': pause,
    'embed.toggle': () => (isRunning(findScript()) ? pause() : play()),
    'embed.scrub': (to) => scrub(to.progress),
    'embed.skipToEnd': () => (findScript() === null ? undefined : scrub(1)),
    'embed.step': ({ direction }) => step(direction),
    'embed.slide': ({ index }) => slide(index),
    'embed.advance': advance,
    'embed.takeOver': takeOver,
    'embed.startOver': startOver,
    'embed.playWhatIf': playWhatIf,
    'embed.playSolution': playSolution,
    'embed.restore': ({ saved }) => restore(saved),
  } satisfies Partial<CommandHandlers>
  const embed: EmbedPlayer = {
    status,
    // The thumb follows the pointer, even while the picture is on its way.
    progress: () =>
      listPendingCommands(commands.actor.getSnapshot()).findLast((one) => one.type === 'embed.scrub')
        ?.progress ?? progress(),
    isPlaying: () => isRunning(findScript()) && !isAsleep(),
    play: () => void send({ type: 'embed.play' }),
    pause: () => void send({ type: 'embed.pause' }),
    toggle: () => void send({ type: 'embed.toggle' }),
    scrub: (to) => void send({ type: 'embed.scrub', progress: Math.min(1, Math.max(0, to)) }),
    skipToEnd: () => send({ type: 'embed.skipToEnd' }),
    step: (direction) => void send({ type: 'embed.step', direction }),
    slide: (index) => void send({ type: 'embed.slide', index }),
    takeOver: () => send({ type: 'embed.takeOver' }),
    startOver: () => send({ type: 'embed.startOver' }),
    playWhatIf: () => send({ type: 'embed.playWhatIf' }),
    playSolution: () => send({ type: 'embed.playSolution' }),
    save,
    restore: (saved) => send({ type: 'embed.restore', saved }),
    frame,
  }
  return { embed, handlers }
}

/** Returns the index of the step at a progress. A dot belongs to the step that ends there. */
function findStepAt(progress: number, { count }: Script): number {
  return Math.max(0, Math.ceil(progress * count - EPSILON) - 1)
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
