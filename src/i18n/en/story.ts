import type { StoryWording } from '../story-wording.ts'

export const storyWording: StoryWording = {
  // Conditions are written in English. To translate them, build a sentence from `syntax`.
  formatGoal: ({ text }) => text,
}
