import { asks, type StoryState } from '../../session/machines/story-machine.ts'
import { saidAt } from '../../session/machines/story-state.ts'

/** Whether the count beside a sentence may be seen. It would answer many a question; but what a leader knows is drawn nowhere else. */
export function isCounted(now: StoryState): boolean {
  const checks = saidAt(now.context.story, now.context)?.checks ?? []
  return !asks(now) || checks.some((one) => /\bha(s|ve) confirmed\b/.test(one))
}
