import { createActor, fromCallback } from 'xstate'

import { instantOf } from '../../../model/playhead-time.ts'
import { comparePos, posAtEndOfInstant, type Pos } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { Step } from '../../../model/steps/step.ts'
import { formatStepCaption } from '../../../i18n/captions.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import { stepMachine, type ActiveStep, type StepActor, type StepMachineEvent } from './step-machine.ts'
import { stepToViewState } from './step-view.ts'
import { locateShare, timeBeats, type StepOffset } from './step-timing.ts'
import type { SessionParts } from '../session-parts.ts'

/** The least real time in ms for the rest of a beat that has overrun, because its pacing was not known in advance. */
const MIN_REMAINING_MS = 900
/** A smaller relative change of speed is ignored, because each change updates the store. */
const SPEED_TOLERANCE = 0.05

/** The holds of each kind of sequence. A followed write has those of free play. */
const HOLDS = { story: 'inside', action: 'motion', demo: 'motion', write: 'all' } as const

/**
 * Creates the step machine with its side effects, which move the playhead in follow-ups of the command queue. This is the only
 * module that sets the playback speed.
 */
export function createStepPlayer({
  store,
  frames,
  run,
  modes,
  notices,
  commands,
}: Omit<SessionParts, 'player' | 'story'>): StepActor {
  /** The recording of a step that was loaded last, and the one that the store held right after loading it. */
  let loaded: { readonly wanted: string; readonly stored: string } | null = null
  const storedRecording = (): string => JSON.stringify(store.getState().run.recording)
  /** Returns whether the session shows a step's run, unmodified by the user. */
  const isLoaded = (recording: Recording | null): boolean =>
    recording === null ||
    (loaded?.wanted === JSON.stringify(recording) && loaded.stored === storedRecording())

  /** Stops the playhead and switches to a step's view. Resolves once its member is open, which would move the playhead. */
  const prepare = async (active: ActiveStep): Promise<void> => {
    const { kind } = active.sequence
    frames.direct({ until: frames.clock().at, holds: HOLDS[kind] })
    // A story has set its own view.
    if (kind === 'story') return
    store.setState(({ view }) => ({ view: { ...view, ...stepToViewState(active) } }))
    await run.syncOpenedMember(frames.currentPos())
  }

  const moveTo = async ({ recording }: Step, to: Pos): Promise<void> => {
    const pos = { at: instantOf(to.at), seq: to.seq }
    if (recording !== null && !(isLoaded(recording) && comparePos(frames.currentPos(), pos) <= 0)) {
      // Reload the run, so that stepping back also discards what was played after that point.
      await run.load(recording, pos, { stopsAtEnd: true })
      loaded = { wanted: JSON.stringify(recording), stored: storedRecording() }
    } else if (!frames.jump(pos)) await run.seek({ kind: 'pos', pos })
    frames.seekPhase(to.at)
  }

  /** Returns the actor that goes to the start or the end of a step. */
  const show = (end: 'from' | 'to') =>
    fromCallback<StepMachineEvent, ActiveStep>(({ input: active, sendBack }) =>
      commands.followUp(async () => {
        // Playback resumes first, because an instant at which it stands paused is drawn already finished.
        modes.send({ type: end === 'to' ? 'PAUSE' : 'PLAY' })
        await prepare(active)
        await moveTo(active.step, active.step[end])
        sendBack({ type: 'ARRIVED' })
      }),
    )

  /** Moves to where a step starts to play: a share of it, or else the playhead if that lies within the step. */
  const enter = async ({ step, share }: ActiveStep): Promise<StepOffset | null> => {
    // A quiz answer may have switched runs or moved ahead since the previous step.
    const isPast = step.recording !== null && comparePos(frames.currentPos(), step.to) > 0
    if (!isLoaded(step.recording) || (isPast && share === undefined)) await moveTo(step, step.from)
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

  const play = fromCallback<StepMachineEvent, ActiveStep>(({ input: active, sendBack }) => {
    const { sequence, step } = active
    let dismissNotice = (): void => undefined
    /** Cancels the follow-up or the beat that the step is waiting for. */
    let cancel = commands.followUp(async () => {
      await prepare(active)
      const offset = await enter(active)
      if (sequence.kind === 'story' && offset === null) modes.send({ type: 'PLAY' })
      if (sequence.kind === 'action') dismissNotice = announce(step)
      playFrom(offset?.beat ?? 0, offset?.elapsedMs ?? 0)
    })
    const playFrom = (index: number, startMs: number): void => {
      const until = step.beats[index]?.until
      if (until === undefined) return sendBack({ type: 'ARRIVED' })
      const adjustSpeed = createBeatPacer(step, index, startMs)
      const update = (): void => {
        if (frames.clock().at < until) return adjustSpeed()
        cancel()
        if (!frames.isCoarse()) return playFrom(index + 1, 0)
        // Fast playback batches steps, so reload them at full resolution.
        cancel = commands.followUp(async () => {
          // At the beat's speed, the frames that follow would be batched again.
          frames.setSpeedBoost(1)
          await moveTo({ ...step, recording: null }, posAtEndOfInstant(frames.clock().at))
          playFrom(index + 1, 0)
        })
      }
      cancel = frames.onAdvance(update)
      frames.extendTo(until)
      update()
    }
    return () => {
      cancel()
      dismissNotice()
    }
  })

  /** Returns a function to call in each frame, which fits a beat into what is left of its allotted time after `startMs`. */
  const createBeatPacer = (step: Step, index: number, startMs: number): (() => void) => {
    const until = step.beats[index]?.until ?? step.to.at
    const viewMs = (time: number): number => frames.viewMs(time)
    let [last, elapsedMs, boost] = [frames.clock().at, startMs, 0]
    return () => {
      const { at } = frames.clock()
      if (boost > 0) elapsedMs += Math.max(0, viewMs(at) - viewMs(last)) / boost
      last = at
      const beatMs = timeBeats(step, viewMs, store.getState().view.lang)[index] ?? 0
      const isOverrun = elapsedMs > beatMs - MIN_REMAINING_MS
      const leftMs = Math.max(beatMs - elapsedMs, Math.min(beatMs, MIN_REMAINING_MS))
      const wanted = (viewMs(until) - viewMs(at)) / Math.max(1, leftMs)
      if (isOverrun ? wanted < boost : Math.abs(wanted - boost) <= SPEED_TOLERANCE * boost) return
      boost = wanted
      frames.setSpeedBoost(boost)
    }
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
      actors: { seek: show('to'), rewind: show('from'), play },
    }),
  )
}
