import type { GoalInstructionKey } from '../../model/story/assignment-goals.ts'
import type { GoalText } from '../../model/story/story.ts'

/** Wording for goals and generated story pages. `src/model` builds those pages and receives the wording as arguments. */
export interface StoryWording {
  readonly formatGoal: (goal: GoalText) => string
  readonly goalInstructions: Readonly<Record<GoalInstructionKey, (member: string) => string>>
}
