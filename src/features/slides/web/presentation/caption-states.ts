import type { StepMachineState } from '../../../../web/session/steps/step-machine.ts'
import {
  positionOfAnswer,
  positionOfStep,
  type StoryPosition,
} from '../../../../web/session/story/story-position.ts'
import type { StoryState } from '../../../../web/session/story/story-state.ts'
import { listStoryVariants, type PlayedStory } from '../../../../story/story.ts'

/** The state that decides the text under the stage: the story's, and the answer that led there. */
export interface CaptionState {
  readonly now: StoryState
  readonly turn?: StepMachineState['context']['turn']
}

/** Returns a state for each text that the open story can show. Empty while it loads. */
export function listCaptionStates(now: StoryState): readonly CaptionState[] {
  const { context } = now
  if (context.story === null) return []
  const listStates = (story: PlayedStory): readonly CaptionState[] => {
    const restAt = (position: StoryPosition): StoryState => ({
      phase: 'here',
      context: { ...context, ...position, story, hasAppeared: true },
    })
    return story.steps.flatMap(({ answers, followUps }, step) => [
      { now: restAt(positionOfStep(step)), turn: null },
      ...[...answers, ...followUps].flatMap(({ captions }, answer) => {
        const positions = [
          positionOfAnswer(story, step, answer),
          ...captions.map((_, part) => ({ step, answer, part })).slice(1),
        ]
        // The verdict is worded differently if Next has chosen the answer.
        return positions.flatMap((position) =>
          [answer, null].map((choice) => ({ now: restAt(position), turn: { index: step, choice } })),
        )
      }),
    ])
  }
  return listStoryVariants(context.story).flatMap(listStates)
}
