import type { StoryWording } from '../story-wording.ts'

export const storyWording: StoryWording = {
  // Conditions are written in English. To translate them, build a sentence from `syntax`.
  formatGoal: ({ text }) => text,
  goalInstructions: {
    writes: () => 'Make writes succeed again.',
    writesAndUpToDate: () => 'Make writes succeed, and bring every member up to date.',
    leader: () => 'Get a leader elected again.',
    upToDate: () => 'Bring every member up to date.',
    memberLeads: (name) => `Make ${name} the leader.`,
    memberRemoved: (name) => `Remove ${name} from the cluster.`,
  },
}
