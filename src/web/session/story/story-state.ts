import type { Pos } from '../../../model/position.ts'
import type { CaptionValues } from '../../../story/caption-value.ts'
import type { StoryUrlRef } from '../../../story/story-ref.ts'
import {
  storyAtSliderIndex,
  type StoryBranch,
  type PlayedStoryRun,
  type PlayedStoryCaption,
  type StoryStep,
  type PlayedStory,
} from '../../../story/story.ts'

/** The user's position in a story. */
export interface StoryPosition {
  /** Zero-based index of the story step. */
  readonly step: number
  /**
   * Index of the chosen quiz answer or follow-up question, with follow-ups numbered after the answers. Null if none is
   * chosen.
   */
  readonly answer: number | null
  /** Index of the caption within the chosen answer. */
  readonly part: number
}

/** Result of checking the user's run against an assignment's goal. */
export interface ExerciseGoalStatus {
  /** Position at which the goal was reached, or null while unsolved. */
  readonly solved: Pos | null
  /** For each of the assignment's goals, whether it is reached. */
  readonly goalsReached: readonly boolean[]
  /** Placeholder values for the caption shown on success. */
  readonly captionValues: CaptionValues
  /** Whether the run's setup differs from the exercise's, in which case it cannot count as a solution. */
  readonly setupDiffers: boolean
}

/** A story whose page has been loaded and simulated. */
export interface LoadedStory {
  readonly source: StoryUrlRef
  readonly text: string
  readonly story: PlayedStory
}

export interface StoryMachineContext extends StoryPosition, ExerciseGoalStatus {
  readonly source: StoryUrlRef | null
  /** Markdown source of the story. Empty until it has loaded. */
  readonly text: string
  readonly story: PlayedStory | null
  /** The option that the user has chosen on the story's slider, or null for its default. It survives a change of language. */
  readonly sliderIndex: number | null
  /** Furthest step that the user has seen. The titles of later steps are hidden. */
  readonly furthest: number
  /** The quiz answer that led directly to this step, which displays it. Null for other steps. */
  readonly replied: { readonly step: number; readonly answer: number } | null
  /** Whether the user picked the answer. A skipped question shows the correct one instead. */
  readonly chosen: boolean
  /** Position whose caption matches the stage, or null until the first step is displayed. */
  readonly captionAt: StoryPosition | null
  /** Whether playback has only just reached the step, so that a Next press came before the user could read it. */
  readonly fresh: boolean
  /** The adjustable settings as the user has set them, and the number of hints revealed. */
  readonly settings: Readonly<Record<string, string>>
  readonly hints: number
  /** Whether the current run is kept as the user's attempt. */
  readonly resumes: boolean
  /** English message explaining why the story cannot be shown, or null. */
  readonly problem: string | null
}

export const INITIAL_GOAL_STATUS: ExerciseGoalStatus = {
  solved: null,
  goalsReached: [],
  captionValues: {},
  setupDiffers: false,
}

export const CLOSED_STORY_CONTEXT: StoryMachineContext = {
  ...INITIAL_GOAL_STATUS,
  source: null,
  text: '',
  story: null,
  sliderIndex: null,
  step: 0,
  answer: null,
  part: 0,
  furthest: 0,
  replied: null,
  chosen: false,
  captionAt: null,
  fresh: false,
  settings: {},
  hints: 0,
  resumes: false,
  problem: null,
}

/**
 * A moment of a story and the run it belongs to. `from` is where playback toward it starts, or null to show it at once.
 */
export interface StoryMoment {
  readonly run: PlayedStoryRun
  readonly pos: Pos
  readonly from: Pos | null
  readonly idle?: PlayedStoryCaption['idle']
}

/**
 * Returns whether the open page is a narrated story or an exercise, or null if none is open. For a
 * user-written page, this is only known once it has loaded.
 */
export function getStoryMode({ source, story }: StoryMachineContext): 'story' | 'exercise' | null {
  if (source === null) return null
  if (story !== null) return story.task === null ? 'story' : 'exercise'
  return source.kind === 'exercise' ? 'exercise' : 'story'
}

/** Returns the current story step, or null if no story is loaded. */
export function getCurrentStoryStep({
  story,
  step,
}: Pick<StoryMachineContext, 'story' | 'step'>): StoryStep | null {
  return story?.steps[step] ?? null
}

/** Returns a step's quiz answer or follow-up question by index. Follow-ups are numbered after the answers. */
export function getQuizBranch(current: StoryStep | null, index: number | null): StoryBranch | null {
  return current === null || index === null
    ? null
    : ([...current.answers, ...current.followUps][index] ?? null)
}

/** Returns the caption at a position in a story. */
export function getStoryCaptionAt(
  story: PlayedStory | null,
  { step, answer, part }: StoryPosition,
): PlayedStoryCaption | null {
  const current = getCurrentStoryStep({ story, step })
  return getQuizBranch(current, answer)?.captions[part] ?? current
}

/**
 * Returns the context update for Next, or null at the end of the story. An open quiz question gets its correct answer.
 */
export function computeNextStoryPosition(context: StoryMachineContext): Partial<StoryMachineContext> | null {
  const { story, step, answer, part } = context
  const current = getCurrentStoryStep(context)
  if (story === null || current === null) return null
  const right = current.answers.findIndex((one) => one.isCorrect === true)
  if (answer === null && right >= 0) return applyQuizAnswer(context, right, false)
  if (part + 1 < (getQuizBranch(current, answer)?.captions.length ?? 0)) return { part: part + 1 }
  // After a follow-up question, return to the quiz question, which is still unanswered.
  if (answer !== null && right >= 0 && answer >= current.answers.length) return { answer: null, part: 0 }
  return step + 1 < story.steps.length ? { ...storyPositionAtStep(context, step + 1), replied: null } : null
}

/**
 * Returns the context update for choosing an answer. An answer with no caption of its own advances to the next step.
 */
export function applyQuizAnswer(
  context: StoryMachineContext,
  answer: number,
  chosen: boolean,
): Partial<StoryMachineContext> {
  const { story, step } = context
  const hasNoCaption = getQuizBranch(getCurrentStoryStep(context), answer)?.captions.length === 0
  const isAside = answer >= (getCurrentStoryStep(context)?.answers.length ?? 0)
  return hasNoCaption && !isAside && story?.steps[step + 1] !== undefined
    ? { ...storyPositionAtStep(context, step + 1), chosen, replied: { step, answer } }
    : { answer, part: 0, chosen, replied: null }
}

export function storyPositionAtStep(
  { furthest }: StoryMachineContext,
  step: number,
): StoryPosition & Pick<StoryMachineContext, 'furthest' | 'replied'> {
  return { step, answer: null, part: 0, furthest: Math.max(furthest, step), replied: null }
}

/**
 * Returns the context update for moving the story's slider. The step stays, and the last step stays the last.
 * @param isMoving Whether the story is on its way to that step, and so shows the caption of the one before.
 */
export function applySliderIndex(
  context: StoryMachineContext,
  sliderIndex: number,
  isMoving: boolean,
): Partial<StoryMachineContext> {
  if (context.story === null) return { sliderIndex }
  const story = storyAtSliderIndex(context.story, sliderIndex)
  const last = story.steps.length - 1
  const isAtEnd = context.step === context.story.steps.length - 1
  const step = isAtEnd ? last : Math.min(context.step, last)
  const captionAt = { step: isMoving ? Math.max(0, step - 1) : step, answer: null, part: 0 }
  return { ...storyPositionAtStep(context, step), story, sliderIndex, captionAt }
}

/** Returns the moment that the story is showing or moving to. Throws if no story is loaded. */
export function getStoryMoment(context: StoryMachineContext): StoryMoment {
  const { story, step, answer, part } = context
  const caption = getStoryCaptionAt(story, context)
  const run = story?.runs[caption?.run ?? -1]
  if (story === null || caption === null || run === undefined)
    throw new Error('an open story must have a current step and its run')
  if (story.task !== null) return { run, pos: story.task.begins, from: null }
  const before =
    answer === null
      ? story.steps[step - 1]
      : getStoryCaptionAt(story, { step, answer: part > 0 ? answer : null, part: part - 1 })
  const earlier = story.runs[before?.run ?? -1]
  return {
    run,
    pos: caption.pos,
    idle: caption.idle,
    from: before == null || earlier === undefined ? null : matchingPos(earlier, before.pos, run),
  }
}

/**
 * Returns the position from which the current caption is dimmed during playback, or null to dim it at once because
 * playback does not start from it.
 */
export function captionFadePos(context: StoryMachineContext): Pos | null {
  const { story, captionAt, step, answer, part } = context
  const to = getStoryCaptionAt(story, context)
  const last = captionAt === null ? null : getStoryCaptionAt(story, captionAt)
  const before =
    answer === null
      ? story?.steps[step - 1]
      : getStoryCaptionAt(story, { step, answer: part > 0 ? answer : null, part: part - 1 })
  return to !== null && last !== null && last === before && last.run === to.run ? to.previousExpiresAt : null
}

/**
 * Maps `pos` in one run to the matching position in another if both ran the same script lines up to there. Otherwise
 * returns null.
 */
function matchingPos(one: PlayedStoryRun, pos: Pos, other: PlayedStoryRun): Pos | null {
  if (one === other) return pos
  const done = (run: PlayedStoryRun): readonly PlayedStoryRun['lines'][number][] =>
    run.lines.filter(({ text }) => !text.startsWith('set '))
  const before = done(one).filter(({ to }) => to.at < pos.at || (to.at === pos.at && to.seq <= pos.seq))
  const same = done(other).slice(0, before.length)
  const isSame = same.length === before.length && same.every(({ text }, i) => text === before[i]?.text)
  return isSame ? (same.at(-1)?.to ?? null) : null
}

/** Returns whether the open story is an exercise about whole logs, which has Campaign buttons. */
export function isTermsExercise({ story }: StoryMachineContext): boolean {
  return story?.task != null && story.steps[0]?.sideView.view === 'terms'
}
