import type { GoalText } from '../story/story.ts'

/** Wording for the goals of exercises. */
export interface StoryWording {
  readonly formatGoal: (goal: GoalText) => string
}
