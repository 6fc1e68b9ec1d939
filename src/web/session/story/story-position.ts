import type { PlayedStory, StoryStep, StoryBranch, PlayedStoryCaption } from '../../../story/story.ts'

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

/** Returns the current story step, or null if no story is loaded. */
export function getCurrentStoryStep({
  story,
  step,
}: {
  readonly story: PlayedStory | null
  readonly step: number
}): StoryStep | null {
  return story?.steps[step] ?? null
}

/** Returns a step's quiz answer or follow-up question by index. Follow-ups are numbered after the answers. */
function getQuizBranch(current: StoryStep | null, index: number | null): StoryBranch | null {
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

/** Returns the position of a step itself, outside its answers. */
export function positionOfStep(step: number): StoryPosition {
  return { step, answer: null, part: 0 }
}

/** Returns the position that Back leads to. Before the first step, it has no caption. */
export function positionBefore({ step, answer, part }: StoryPosition): StoryPosition {
  if (answer === null) return positionOfStep(step - 1)
  return part > 0 ? { step, answer, part: part - 1 } : positionOfStep(step)
}

/** Returns the position that an answer leads to. An answer without a caption of its own goes on to the next step. */
export function positionOfAnswer(story: PlayedStory, step: number, answer: number): StoryPosition {
  const hasNoCaption = story.steps[step]?.answers[answer]?.captions.length === 0
  return hasNoCaption && step + 1 < story.steps.length ? positionOfStep(step + 1) : { step, answer, part: 0 }
}

/** Returns the position that Next leads to, or null at the end of the story. An open question gets its right answer. */
export function positionAfter(
  story: PlayedStory | null,
  { step, answer, part }: StoryPosition,
): StoryPosition | null {
  const current = getCurrentStoryStep({ story, step })
  if (story === null || current === null) return null
  const right = current.answers.findIndex((one) => one.isCorrect === true)
  if (answer === null && right >= 0) return positionOfAnswer(story, step, right)
  if (part + 1 < (getQuizBranch(current, answer)?.captions.length ?? 0))
    return { step, answer, part: part + 1 }
  // After a follow-up question, return to the quiz question, which is still unanswered.
  if (answer !== null && right >= 0 && answer >= current.answers.length) return positionOfStep(step)
  return step + 1 < story.steps.length ? positionOfStep(step + 1) : null
}
