import { isAwaitingQuizAnswer, type StoryMachineState } from '../../session/machines/story-machine.ts'
import { getStoryCaptionAt } from '../../session/machines/story-state.ts'

/**
 * Returns whether a caption's figure may be shown. It is hidden during a quiz question, which it could give away,
 * unless the question is about acknowledgments, which appear nowhere else.
 */
export function canShowCaptionFigure(now: StoryMachineState): boolean {
  const checks = getStoryCaptionAt(now.context.story, now.context)?.checks ?? []
  return !isAwaitingQuizAnswer(now) || checks.some((one) => /\bha(s|ve) confirmed\b/.test(one))
}
