import type { StoryWording } from '../story-wording.ts'
import { translateCondition } from './from-model/conditions.ts'

export const storyWording: StoryWording = {
  formatGoal: ({ syntax }) => translateCondition(syntax),
  goalInstructions: {
    writes: () => '让写入重新成功。',
    writesAndUpToDate: () => '让写入成功，并让每个成员都跟上。',
    leader: () => '让集群重新选出领导者。',
    upToDate: () => '让每个成员都跟上。',
    memberLeads: (name) => `让 ${name} 成为领导者。`,
    memberRemoved: (name) => `把 ${name} 移出集群。`,
  },
}
