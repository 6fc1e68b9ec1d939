import { createActor } from 'xstate'

import { stepMachine } from '../../src/web/session/steps/step-machine.ts'
import { storyMachine } from '../../src/web/session/story/story-machine.ts'
import { deriveStoryState } from '../../src/web/session/story/story-state.ts'

/** The story state of a new session, from which tests build others. */
export const CLOSED_STORY = deriveStoryState(
  createActor(storyMachine).getSnapshot(),
  createActor(stepMachine).getSnapshot(),
)
