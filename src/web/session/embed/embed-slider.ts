/**
 * The slider of an embed's control bar. It spans the steps of a story, or the playback of free play. A **progress** is a place
 * on it, from 0 to 1. It has no state: everything follows from the step player and the playhead.
 */
import type { SimMicros } from '../../../model/position.ts'
import type { SessionParts } from '../session-parts.ts'
import { getStoryStep } from '../steps/step-machine.ts'
import { timeRest } from '../steps/step-timing.ts'
import type { CompiledStoryStep, Step } from '../steps/step.ts'
import { isStoryNarrating } from '../story/story-state.ts'

/** The slider of free play spans at least this much playback, so that its thumb moves. */
const MIN_FREE_PLAY_MS = 30_000
/** The part of a step's stretch of the slider that its motion gets, if the step also rests. */
const MOTION_PART = 0.6
/** A progress this close to a dot is at that dot. */
const EPSILON = 1e-6

/**
 * Creates the functions that read and move the slider.
 * @param startsAt The simulated time at which free play's slider starts, until the reader takes over.
 */
export function createEmbedSlider(
  { store, playback, frames, player, story, commands }: SessionParts,
  startsAt: SimMicros,
) {
  const findStep = (): CompiledStoryStep | undefined =>
    isNarrating() ? getStoryStep(player.getSnapshot().context) : undefined
  /** This includes a story that is still loading, or has failed to. */
  const isNarrating = (): boolean => isStoryNarrating(story.getSnapshot())
  const since = (): SimMicros => story.getSnapshot().context.takenOverAt ?? startsAt

  /** Returns the playback milliseconds at the start of free play's slider, and those that it spans. */
  const measureFreePlay = (): readonly [number, number] => {
    const fromMs = frames.viewMs(story.getSnapshot().context.story?.task?.begins.at ?? since())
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
    const { first, count, slot } = step.track
    const [part, played] = [motionPart(step), player.playedShare()]
    const share = now.matches('moving') ? part * played : part + (1 - part) * played
    // An answer has no place of its own on the slider.
    return Math.min(1, (slot + (now.context.index === first + slot ? share : 1)) / count)
  }

  const listDots = (): readonly number[] => {
    const count = findStep()?.track.count ?? 0
    if (isNarrating()) return Array.from({ length: Math.max(0, count - 1) }, (_, i) => (i + 1) / count)
    const actions = store.getState().run.userActions.filter(({ pos }) => pos.at >= since())
    // Rounding keeps the bar from rendering in every frame while the slider's span grows.
    return actions.map(({ pos }) => Math.round(200 * progressAtTime(pos.at)) / 200)
  }

  const scrub = async (wanted: number): Promise<void> => {
    playback.pause()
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

  return { isNarrating, findStep, progress, listDots, scrub, stepToDot }
}
