import type { Session } from '../session.ts'
import { isOwnStory } from '../../../story/story-ref.ts'
import { getReachedStep, saveGuideProgress } from '../store/progress.ts'
import { readCapabilities } from '../capabilities.ts'

/**
 * Saves the user's place in each story of the guide. A story is finished only if no step was skipped. Opening one at a
 * search result, or beyond the steps reached, saves nothing until the user goes to another step.
 */
export function trackProgress(session: Session): void {
  let openedAt: number | null = null
  session.story.subscribe(({ context: { source, story, step, solved, isLookup } }) => {
    openedAt = story === null ? null : (openedAt ?? step)
    if (source === null || source.kind === 'story' || source.kind === 'demo' || story === null) return
    // *Continue* must not lead into the stories of someone's link.
    if (source.list?.split(',').some(isOwnStory) === true) return
    // A figure in someone's page is not a place to come back to.
    if (!readCapabilities(session).canNavigate) return
    if (solved !== null) return saveGuideProgress(source, step, true)
    const reached = getReachedStep(source)
    if (isLookup || (step === openedAt && step > reached)) return
    const isInOrder = step <= reached + 1
    const isExercise = story.task !== null || story.beforeTask === true
    const ended = isInOrder && !isExercise && step === story.steps.length - 1
    saveGuideProgress(source, step, ended, isInOrder ? step : reached)
  })
}
