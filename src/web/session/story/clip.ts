import { computeNextStoryPosition, type StoryMachineContext } from './story-state.ts'
import type { Session } from '../session.ts'
import type { StoryClip } from '../store/app-state.ts'

/** Returns whether a clip is at its last caption. A question there stays unanswered. */
export function isAtClipEnd(context: StoryMachineContext, { last }: StoryClip): boolean {
  return context.step >= last || computeNextStoryPosition(context) === null
}

/** Plays a clip to its next caption. From its end, it starts over. A clip of one step replays the way to that step. */
export function playClip({ story }: Pick<Session, 'story'>, clip: StoryClip): void {
  const now = story.getSnapshot()
  if (!now.matches('here') || !isAtClipEnd(now.context, clip)) story.send({ type: 'NEXT' })
  else if (now.context.step <= clip.first) story.send({ type: 'REPLAY' })
  else story.send({ type: 'REPLAY_FROM', step: clip.first })
}
