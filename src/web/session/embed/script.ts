/** Presents a demo and a story alike, as a list of steps that the embed's player can play and scrub. */
import { readingMs } from '../../../i18n/captions.ts'
import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import { comparePos } from '../../../model/position.ts'
import type { Step } from '../../../model/steps/step.ts'
import type { StoryProse } from '../../../story/page/page.ts'
import { isAwaitingQuizAnswer, isStoryNarrating, type StoryActor } from '../story/story-machine.ts'
import { computeNextStoryPosition, getStoryCaptionAt, getStoryMoment } from '../story/story-state.ts'
import { isAtLastStep, type StepActor } from '../steps/step-machine.ts'
import { captionMs, measureShare } from '../steps/step-timing.ts'
import type { FramePlayer } from '../run/frame-player.ts'
import type { UiViewState } from '../store/app-state.ts'

/**
 * A snapshot of the demo or story that an embed shows. Each step is a **motion** followed by a **rest**, either of which
 * may be missing. A caption is read during the motion. A story's rest gives it the time that it still needs.
 */
export interface Script {
  /** The number of steps. It is 0 while a story loads, or if that has failed. */
  readonly count: number
  readonly index: number
  /** `seeking` is on the way to a rest. */
  readonly phase: 'moving' | 'seeking' | 'resting'
  readonly isLast: boolean
  /** Whether a question waits for the reader's answer. */
  readonly isAsking: boolean
  /** Whether the story shows an answer to its step's question, which has no place of its own on the slider. */
  readonly isAside: boolean
  /** Returns the part of a step's stretch of the slider, from 0 to 1, that belongs to its motion. */
  motionPart(index: number): number
  /** Returns the share of the current step's motion that has been played. */
  motionShare(): number
  /** Returns the real milliseconds of the current rest. */
  restMs(): number
  /** Goes on from a rest. */
  next(): void
  /** Shows a step after a share of its motion, or with null at its rest. */
  show(index: number, share: number | null): void
}

export interface ScriptSources {
  readonly frames: FramePlayer
  readonly player: StepActor
  readonly story: StoryActor
}

const STORY_MOTION_PART = 0.6
/** The least time for which a story shows the result of a motion. */
const MIN_REST_MS = 1500
/** A motion takes most of the reader's attention, so only this share of its caption counts as read. */
const SHARE_READ_IN_MOTION = 0.5

/** Returns the script that is open, or null in free play and in an exercise. */
export function readScript(sources: ScriptSources, view: UiViewState): Script | null {
  return isStoryNarrating(sources.story.getSnapshot()) ? readStory(sources, view) : readDemo(sources, view)
}

function readDemo(sources: ScriptSources, { motion, lang }: UiViewState): Script | null {
  const { player } = sources
  const now = player.getSnapshot()
  const { sequence, index } = now.context
  const step = sequence?.steps[index]
  if (sequence?.kind !== 'demo' || step === undefined) return null
  const hasMotion = (of: Step | undefined): boolean =>
    of !== undefined && motion === 'full' && comparePos(of.from, of.to) < 0
  return {
    count: sequence.steps.length,
    index,
    phase: now.matches('resting') ? 'resting' : now.matches('seeking') ? 'seeking' : 'moving',
    isLast: isAtLastStep(now.context),
    isAsking: false,
    isAside: false,
    motionPart: (of) => Number(hasMotion(sequence.steps[of])),
    motionShare: () => measurePlayedShare(sources, lang),
    restMs: () => (hasMotion(step) ? 0 : captionMs(step, lang)),
    next: () => player.send({ type: 'RESUME' }),
    show: (to, share) =>
      player.send(
        share === null
          ? { type: 'SHOW', sequence, index: to }
          : { type: 'SCRUB', sequence, index: to, share },
      ),
  }
}

function readStory(sources: ScriptSources, { motion, lang, embed }: UiViewState): Script {
  const { story: actor } = sources
  const now = actor.getSnapshot()
  const { context } = now
  const { story, step, answer } = context
  const stepCount = story?.steps.length ?? 0
  const last = Math.min(stepCount - 1, embed?.clip?.last ?? Infinity)
  const first = Math.max(0, Math.min(last, embed?.clip?.first ?? 0))
  const hasMotion = (to: number): boolean => {
    if (to <= first || to > last || motion === 'reduced') return false
    const { from, pos } = getStoryMoment({ ...context, step: to, answer: null, part: 0 })
    return from !== null && comparePos(from, pos) < 0
  }
  const restMs = (): number => {
    const caption = getStoryCaptionAt(story, context)
    if (story === null || caption === null) return 0
    const measure = (prose: StoryProse): number =>
      readingMs(partsToPlainText(proseToTextParts(prose, caption.values, story.lang)))
    const [headlineMs, noteMs] = [
      measure(caption.headline),
      caption.note === null ? 0 : measure(caption.note),
    ]
    return Math.max(MIN_REST_MS, noteMs + headlineMs * (hasMotion(step) ? 1 - SHARE_READ_IN_MOTION : 1))
  }
  return {
    count: last + 1 - first,
    index: Math.max(0, step - first),
    phase: now.matches('here') ? 'resting' : now.matches('playing') ? 'moving' : 'seeking',
    // A clip asks no questions: it plays their right answers, except at its last step.
    isLast: embed?.clip === undefined ? computeNextStoryPosition(context) === null : step >= last,
    isAsking: embed?.clip === undefined && isAwaitingQuizAnswer(now),
    isAside: answer !== null,
    motionPart: (index) => (hasMotion(first + index) ? STORY_MOTION_PART : 0),
    motionShare: () => measurePlayedShare(sources, lang),
    restMs,
    next: () => actor.send({ type: 'NEXT' }),
    show: (index, share) => {
      const isThere = now.matches('here') && step === first + index && answer === null
      if (share !== null || !isThere) actor.send({ type: 'SCRUB', step: first + index, share })
    },
  }
}

/** Returns how much of its step the step player has played. */
function measurePlayedShare({ frames, player }: ScriptSources, lang: UiViewState['lang']): number {
  const now = player.getSnapshot()
  const step = now.context.sequence?.steps[now.context.index]
  if (step === undefined || now.matches('rewinding')) return 0
  return now.matches('playing') ? measureShare(step, frames.clock().at, frames, lang) : 1
}
