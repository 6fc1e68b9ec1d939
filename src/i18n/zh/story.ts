import type { StoryWording } from '../story-wording.ts'
import { translateCondition } from './from-model/conditions.ts'

export const storyWording: StoryWording = {
  formatGoal: ({ syntax }) => translateCondition(syntax),
}
