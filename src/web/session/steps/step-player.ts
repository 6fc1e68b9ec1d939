import { createActor, fromCallback } from 'xstate'

import { defined } from '../../../base/assert.ts'
import { instantOf } from '../../../model/playhead-time.ts'
import { comparePos, posAtEndOfInstant, type Pos } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import { getInsideView } from '../inside-member.ts'
import { isPlayheadAdvancing } from '../modes/modes.ts'
import {
  stepMachine,
  type ActiveStep,
  type StepMachineEvent,
  getStep,
  type StepPlayer,
} from './step-machine.ts'
import { locateShare, measureBeatFactor, type StepOffset, timeRest, measureShare } from './step-timing.ts'
import type { SessionParts } from '../session-parts.ts'
import type { Step } from './step.ts'
import { withMember } from '../../../model/view.ts'

/** A smaller relative change of speed is ignored, because each change updates the store. */
const SPEED_TOLERANCE = 0.05

/**
 * Creates the step machine with its side effects, which move the playhead in follow-ups of the command queue.
 */
export function createStepPlayer({
  store,
  frames,
  run,
  modes,
  playback,
  notices,
  commands,
}: Omit<SessionParts, 'player' | 'story'>): StepPlayer {
  /** The recording of a step that was loaded last, and the run's version right after that. */
  let loaded: { readonly recording: Recording; readonly version: number } | null = null
  /** The step whose view was opened last. */
  let viewed: Step | null = null
  /** The share of the current motion or rest that has passed. */
  let passedShare = 0

  const isMotionReduced = (): boolean => store.getState().view.motion === 'reduced'
  const hasMotion = (step: Step): boolean => step.beats.length > 0 && !isMotionReduced()

  /** Returns whether the session shows a step's run, unmodified by the user. */
  const isLoaded = (recording: Recording | null): boolean =>
    recording === null || (loaded?.recording === recording && loaded.version === store.getState().run.version)

  /** Stops the playhead and switches to a step's view. Resolves once its member is open, which would move the playhead. */
  const prepare = async (step: Step, isResting: boolean): Promise<void> => {
    frames.pacer.direct({
      until: frames.clock().at,
      hasHolds: step.hasHolds,
      isResting,
      replayed: step.replayed,
    })
    if (step !== viewed)
      store.setState(({ view }) => ({
        view: {
          ...view,
          ...step.view,
          ...(step.member !== undefined && { stage: withMember(view.stage, step.member) }),
        },
      }))
    viewed = step
    // Loading a run opens the member too, but cannot fall back to the cluster if that view fails to load.
    if (isLoaded(step.recording) || getInsideView() === null) await run.syncOpenedMember(frames.pos())
  }

  /** Moves to a position. With a `recording`, going back also discards what was played after that point. */
  const moveTo = async (to: Pos, recording: Recording | null = null): Promise<void> => {
    const pos = { at: instantOf(to.at), seq: to.seq }
    if (recording !== null && !(isLoaded(recording) && comparePos(frames.pos(), pos) <= 0)) {
      const before = store.getState().run.version
      const { sequence } = actor.getSnapshot().context
      // An exercise's staging is part of its task.
      const isNarrated = sequence?.kind === 'story' && sequence.story.task === null
      await run.load(recording, pos, { undo: [], stopsAtEnd: true, ...(isNarrated && { story: 'staged' }) })
      const { version } = store.getState().run
      if (version !== before) loaded = { recording, version }
    } else if (!frames.jump(pos)) await run.seek({ kind: 'pos', pos })
    frames.seekPhase(to.at)
  }

  const seek = fromCallback<StepMachineEvent, ActiveStep>(
    ({ input: { sequence, step, share }, sendBack }) => {
      passedShare = share
      return commands.followUp(async () => {
        frames.pacer.setTemporaryFactor(1)
        await prepare(step, true)
        // Reloading would forget the pacing of the later steps, by which a slider finds its places.
        await moveTo(step.to, sequence.isAutoplay && isLoaded(step.recording) ? null : step.recording)
        if (!isLoaded(step.recording)) return sendBack({ type: 'CLOSE' })
        sendBack({ type: 'SHOWN' })
        sendBack({ type: 'DONE' })
      })
    },
  )

  const read = fromCallback<StepMachineEvent, ActiveStep>(({ input: { sequence, step }, sendBack }) => {
    if (step.next === null && sequence.restsAtEnd !== true) return sendBack({ type: 'DONE' })
    // A story that plays by itself is being watched, however long it is.
    modes.send({ type: 'INTERACTION' })
    const restMs = timeRest(step, hasMotion(step))
    return frames.onAdvance((ms) => {
      if (!isPlayheadAdvancing(modes.getSnapshot())) return
      passedShare = Math.min(1, passedShare + ms / Math.max(1, restMs))
      if (passedShare === 1) sendBack({ type: 'DONE' })
    })
  })

  /** Moves to where a step starts to play: a share of its motion, or for an action the playhead if that is within it. */
  const enter = async ({ step, share }: ActiveStep): Promise<StepOffset | null> => {
    const { from, recording } = step
    const { at } = frames.clock()
    const isElsewhere = recording === null ? at < from.at : at !== from.at && share === 0
    if (isElsewhere || !isLoaded(recording)) await moveTo(from, recording)
    if (share === 0) return null
    const offset = locateShare(step, share, frames)
    // The reader is about to move again, so the run is not reloaded on the way back.
    await moveTo(offset.pos)
    return offset
  }

  const move = fromCallback<StepMachineEvent, ActiveStep>(({ input: active, sendBack }) => {
    const { sequence, step } = active
    passedShare = active.share
    let dismissNotice = (): void => undefined
    /** Cancels the follow-up or the beat that the step is waiting for. */
    let cancel = commands.followUp(async () => {
      // The instant at which the previous step rested is not played again.
      await prepare(step, !step.isContinuous)
      const offset = await enter(active)
      if (!isLoaded(step.recording)) return sendBack({ type: 'CLOSE' })
      sendBack({ type: 'SHOWN' })
      if (!sequence.isAutoplay && offset === null) playback.play()
      if (sequence.kind === 'action') dismissNotice = announce(step)
      playFrom(offset?.beat ?? 0)
    })
    const playFrom = (index: number): void => {
      const until = step.beats[index]?.until
      if (until === undefined) return sendBack({ type: 'DONE' })
      const adjustSpeed = createBeatPacer(step, index)
      const update = (): void => {
        // A hold that the worker has only just reached makes the motion longer, which must not move a slider back.
        // While paused, the slider stays exactly where the reader has put it.
        if (isPlayheadAdvancing(modes.getSnapshot()))
          passedShare = Math.max(passedShare, measureShare(step, frames.clock().at, frames))
        if (frames.clock().at < until) return adjustSpeed()
        cancel()
        if (!frames.isCoarse()) return playFrom(index + 1)
        // Fast playback batches steps, so reload them at full resolution.
        cancel = commands.followUp(async () => {
          // At the beat's speed, the frames that follow would be batched again.
          frames.pacer.setTemporaryFactor(1)
          await moveTo(posAtEndOfInstant(frames.clock().at))
          playFrom(index + 1)
        })
      }
      cancel = frames.onAdvance(update)
      frames.pacer.extendTo(until)
      update()
    }
    return () => {
      cancel()
      dismissNotice()
    }
  })

  /** Returns a function to call in each frame, which sets the factor by which a beat takes its time. */
  const createBeatPacer = (step: Step, index: number): (() => void) => {
    let factor = 0
    return () => {
      const wanted = measureBeatFactor(step, index, (time) => frames.viewMs(time))
      if (Math.abs(wanted - factor) > SPEED_TOLERANCE * factor)
        frames.pacer.setTemporaryFactor((factor = wanted))
    }
  }

  /** Shows the caption of an action's step as a notice, since the narration continues. Returns a function that dismisses it. */
  const announce = ({ caption }: Step): (() => void) => {
    if (caption.length === 0) return () => undefined
    notices.show('info', partsToPlainText(caption), {
      isCaption: true,
    })
    const { notice } = store.getState()
    return () => store.getState().notice === notice && notices.dismiss()
  }

  const actor = createActor(
    stepMachine.provide({
      guards: { hasMotion: ({ context }) => hasMotion(defined(getStep(context), 'a sequence is open')) },
      actions: {
        play: ({ context }) => {
          if (context.sequence?.isAutoplay === true) playback.autoplay()
        },
        pause: () => playback.pause(),
        forgetView: () => void (viewed = null),
        release: () => {
          frames.pacer.direct(null)
          frames.pacer.setTemporaryFactor(1)
        },
        restoreSpeed: ({ context: { sequence } }) => {
          if (sequence?.kind === 'replay' && store.getState().playback.speed === 'auto')
            frames.setSpeed(sequence.speedAfter)
        },
        applySpeed: ({ event }) => {
          if (event.type === 'SPEED') frames.setSpeed(event.speed)
          if (event.type === 'HURRY') frames.pacer.setTemporaryFactor(event.factor)
        },
      },
      actors: { move, seek, read },
    }),
  )

  const playedShare = (): number =>
    ['closed', 'waiting'].includes(actor.getSnapshot().value) ? 1 : passedShare
  return Object.assign(actor, { playedShare, hasMotion })
}
