import { createActor, fromCallback, fromPromise } from 'xstate'
import type { StoreApi } from 'zustand/vanilla'

import { instantOf } from '../../../model/playhead-time.ts'
import { comparePos, posAtEndOfInstant, type Pos } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { Step } from '../../../model/steps/step.ts'
import { formatStepCaption } from '../../../i18n/captions.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import { selectPlaybackMode, type UiModesActor } from '../modes/modes.ts'
import type { NoticePublisher } from '../notice-publisher.ts'
import type { FramePlayer } from '../run/frame-player.ts'
import type { WorkerRunManager } from '../run/run-manager.ts'
import type { AppState } from '../store/app-state.ts'
import {
  stepMachine,
  type ActiveStep,
  type StepActor,
  type StepMachineEvent,
  type StepSequence,
} from './step-machine.ts'
import { stepToViewState } from './step-view.ts'
import { locateShare, timeBeats, type StepOffset } from './step-timing.ts'

/** The least real time in ms for the rest of a beat that has overrun, because its pacing was not known in advance. */
const MIN_REMAINING_MS = 900
/** A smaller relative change of speed is ignored, because each change updates the store. */
const SPEED_TOLERANCE = 0.05

/** The holds of each kind of sequence. A followed write has those of free play. */
const HOLDS = { story: 'inside', action: 'motion', demo: 'motion', write: 'all' } as const

/** Creates the step machine with its side effects. This is the only module that sets the playback speed. */
export function createStepPlayer(
  store: StoreApi<AppState>,
  frames: FramePlayer,
  run: WorkerRunManager,
  modes: UiModesActor,
  notices: NoticePublisher,
): StepActor {
  /** The recording of a step that was loaded last, and the one that the store held right after loading it. */
  let loaded: { readonly wanted: string; readonly stored: string } | null = null
  const storedRecording = (): string => JSON.stringify(store.getState().run.recording)
  /** Returns whether the session shows a step's run, unmodified by the user. */
  const isLoaded = (recording: Recording | null): boolean =>
    recording === null ||
    (loaded?.wanted === JSON.stringify(recording) && loaded.stored === storedRecording())

  /** The sequence that was opened last, and the run that its steps belong to. */
  let opened: { readonly sequence: StepSequence; readonly run: string } | null = null
  const hasRunChanged = (): boolean => opened?.run !== identifyRun(store.getState())

  /** Stops the playhead and switches to a step's view. Resolves once its member is open, which would move the playhead. */
  const prepare = async (active: ActiveStep, signal: AbortSignal): Promise<void> => {
    const { sequence } = active
    if (opened?.sequence !== sequence) opened = { sequence, run: identifyRun(store.getState()) }
    frames.direct({ until: frames.clock().at, holds: HOLDS[sequence.kind] })
    // A story sets its view after it has started this move, and no state may change during a transition.
    await Promise.resolve()
    if (sequence.kind !== 'story' && !signal.aborted)
      store.setState(({ view }) => ({ view: { ...view, ...stepToViewState(active) } }))
    await run.settled()
    // A story loads its own run if necessary.
    if (sequence.kind === 'story') opened = { sequence, run: identifyRun(store.getState()) }
  }

  const moveTo = async ({ recording }: Step, to: Pos): Promise<void> => {
    const pos = { at: instantOf(to.at), seq: to.seq }
    if (recording !== null && !(isLoaded(recording) && comparePos(frames.currentPos(), pos) <= 0)) {
      // Reload the run, so that stepping back also discards what was played after that point.
      await run.load(recording, pos, { stopsAtEnd: true })
      loaded = { wanted: JSON.stringify(recording), stored: storedRecording() }
      opened &&= { ...opened, run: identifyRun(store.getState()) }
    } else if (!frames.jump(pos))
      // As a change, it cannot arrive after the jump to a step that the user chooses meanwhile.
      run.reportIfError(await run.change(() => ({ kind: 'seek', to: { kind: 'pos', pos }, grain: 0 })))
    frames.seekPhase(to.at)
  }

  /** Once `signal` aborts, the run on screen may be the user's again, so it is left alone. */
  const show = async (active: ActiveStep, end: 'from' | 'to', signal: AbortSignal): Promise<void> => {
    // Playback resumes first, because an instant at which it stands paused is drawn already finished.
    modes.send({ type: end === 'to' ? 'PAUSE' : 'PLAY' })
    await prepare(active, signal)
    if (!signal.aborted && !hasRunChanged()) await moveTo(active.step, active.step[end])
  }

  /** Moves to where a step starts to play: a share of it, or else the playhead if that lies within the step. */
  const enter = async ({ step, share }: ActiveStep, signal: AbortSignal): Promise<StepOffset | null> => {
    // A quiz answer may have switched runs or moved ahead since the previous step.
    const isPast = step.recording !== null && comparePos(frames.currentPos(), step.to) > 0
    if (!isLoaded(step.recording) || (isPast && share === undefined)) await moveTo(step, step.from)
    if (signal.aborted) return null
    if (share === undefined) {
      // Opening a member starts the current hold over.
      if (frames.clock().at < step.from.at) await moveTo(step, step.from)
      return null
    }
    const offset = locateShare(step, share, frames, store.getState().view.lang)
    // The reader is about to move again, so the run is not reloaded on the way back.
    await moveTo({ ...step, recording: null }, offset.pos)
    return offset
  }

  const play = async (active: ActiveStep, signal: AbortSignal): Promise<boolean> => {
    const { sequence, step } = active
    await prepare(active, signal)
    if (signal.aborted || hasRunChanged()) return false
    const offset = await enter(active, signal)
    if (signal.aborted) return false
    if (sequence.kind === 'story' && offset === null) modes.send({ type: 'PLAY' })
    const dismissNotice = sequence.kind === 'action' ? announce(step) : () => undefined
    try {
      for (let index = offset?.beat ?? 0; index < step.beats.length; index++)
        if (!(await playBeat(step, index, index === offset?.beat ? offset.elapsedMs : 0, signal)))
          return false
      return true
    } finally {
      dismissNotice()
    }
  }

  /** Plays one beat in what is left of its allotted time after `startMs`. Resolves to false if the user acts or seeks out of it first. */
  const playBeat = async (
    step: Step,
    index: number,
    startMs: number,
    signal: AbortSignal,
  ): Promise<boolean> => {
    const until = step.beats[index]?.until ?? step.to.at
    let [last, elapsedMs, boost] = [frames.clock().at, startMs, 0]
    const hasArrived = await new Promise<boolean>((resolve) => {
      const update = (): void => {
        const state = store.getState()
        const { at } = frames.clock()
        const hasLeft = instantOf(at) < instantOf(last) || instantOf(at) > until
        if (signal.aborted || hasLeft || hasRunChanged()) return finish(false)
        if (at >= until) return finish(true)
        const viewMs = (time: number): number => frames.viewMs(time)
        if (boost > 0) elapsedMs += Math.max(0, viewMs(at) - viewMs(last)) / boost
        last = at
        const beatMs = timeBeats(step, viewMs, state.view.lang)[index] ?? 0
        const isOverrun = elapsedMs > beatMs - MIN_REMAINING_MS
        const leftMs = Math.max(beatMs - elapsedMs, Math.min(beatMs, MIN_REMAINING_MS))
        const wanted = (viewMs(until) - viewMs(at)) / Math.max(1, leftMs)
        if (isOverrun ? wanted < boost : Math.abs(wanted - boost) <= SPEED_TOLERANCE * boost) return
        boost = wanted
        frames.setSpeedBoost(boost)
      }
      const finish = (result: boolean): void => {
        unsubscribe()
        signal.removeEventListener('abort', update)
        resolve(result)
      }
      const unsubscribe = frames.onMove(update)
      signal.addEventListener('abort', update)
      frames.extendTo(until)
      update()
    })
    // Fast playback batches steps, so reload them at full resolution.
    if (hasArrived && frames.isCoarse()) {
      // At the beat's speed, the frames that follow would be batched again.
      frames.setSpeedBoost(1)
      await moveTo({ ...step, recording: null }, posAtEndOfInstant(until))
    }
    return hasArrived && !signal.aborted
  }

  /** Shows the caption of an action's step as a notice, since the narration continues. Returns a function that dismisses it. */
  const announce = ({ caption }: Step): (() => void) => {
    if (caption === null) return () => undefined
    notices.show('info', partsToPlainText(formatStepCaption(caption, store.getState().view.lang)), {
      isCaption: true,
    })
    const { notice } = store.getState()
    return () => store.getState().notice === notice && notices.dismiss()
  }

  const watch = ({ sequence }: ActiveStep, send: (event: StepMachineEvent) => void): (() => void) => {
    const here = frames.pos()
    const isStory = sequence.kind === 'story'
    if (hasRunChanged()) send({ type: 'CLOSE' })
    const unsubscribe = store.subscribe(() => {
      // Opening a member may move the playhead within its instant.
      const hasMoved = isStory ? comparePos(frames.pos(), here) !== 0 : frames.pos().at !== here.at
      // The user may look around a stage of a write, and then go on to the next.
      if ((hasMoved && sequence.kind !== 'write') || hasRunChanged()) send({ type: 'CLOSE' })
    })
    // Play may have been pressed on the way here.
    if (sequence.kind === 'write' && selectPlaybackMode(modes.getSnapshot()) === 'playing')
      send({ type: 'RESUME' })
    const subscription = modes.subscribe((now) => {
      if (selectPlaybackMode(now) !== 'playing') return
      // An action resumes playback too.
      send({ type: now.hasTag('changing') ? 'CLOSE' : 'RESUME' })
    })
    return () => {
      unsubscribe()
      subscription.unsubscribe()
    }
  }

  return createActor(
    stepMachine.provide({
      guards: { isMotionReduced: () => store.getState().view.motion === 'reduced' },
      actions: {
        release: () => {
          frames.direct(null)
          frames.setSpeedBoost(1)
          if (store.getState().view.demo !== null)
            store.setState(({ view }) => ({ view: { ...view, demo: null, emphasis: null } }))
        },
        applySpeed: ({ event }) => {
          if (event.type === 'SPEED') frames.setSpeed(event.speed)
          if (event.type === 'HURRY') frames.setSpeedBoost(event.factor)
        },
      },
      actors: {
        seek: fromPromise<unknown, ActiveStep>(({ input, signal }) => show(input, 'to', signal)),
        rewind: fromPromise<unknown, ActiveStep>(({ input, signal }) => show(input, 'from', signal)),
        play: fromPromise<boolean, ActiveStep>(({ input, signal }) => play(input, signal)),
        watch: fromCallback<StepMachineEvent, ActiveStep>(({ input, sendBack }) => watch(input, sendBack)),
      },
    }),
  )
}

const runKeys = new WeakMap<Recording, string>()

/** Returns a key that changes with every action, undo and setting, but not with a seek. */
function identifyRun({ run: { recording, userActions } }: AppState): string {
  if (recording === null) return ''
  const { seed, config, inputs } = recording
  const key =
    runKeys.get(recording) ?? JSON.stringify([seed, config, inputs.length, inputs.at(-1), userActions.at(-1)])
  runKeys.set(recording, key)
  return key
}
