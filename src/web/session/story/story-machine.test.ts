import { expect, test } from 'vitest'
import { createActor, fromCallback, fromPromise, SimulatedClock, waitFor } from 'xstate'

import { playBuiltInStory } from '../../../../tests/support/play-story.ts'
import {
  storyMachine,
  type StoryMachineEvent,
  type StoryLoadRequest,
  type StoryAdvanceResult,
  type StoryPlayRequest,
} from './story-machine.ts'
import type { LoadedStory, StoryMoment } from './story-state.ts'

const SCENE: LoadedStory = {
  source: { kind: 'scene', id: 'single-server' },
  text: '',
  story: playBuiltInStory('single-server'),
}

/** Starts a story and advances to its second step, either played to or shown at once. */
async function startAtSecondStep(how: StoryAdvanceResult) {
  const clock = new SimulatedClock()
  const story = createActor(
    storyMachine.provide({
      actors: {
        load: fromPromise<LoadedStory, StoryLoadRequest>(() => Promise.resolve(SCENE)),
        seek: fromCallback<StoryMachineEvent, StoryMoment>(({ sendBack }) =>
          sendBack({ type: 'ARRIVED', how: 'shown' }),
        ),
        playTo: fromCallback<StoryMachineEvent, StoryPlayRequest>(({ sendBack }) =>
          sendBack({ type: 'ARRIVED', how }),
        ),
      },
    }),
    { clock },
  ).start()
  story.send({ type: 'OPEN', source: SCENE.source })
  await waitFor(story, (now) => now.matches('here'))
  story.send({ type: 'NEXT' })
  await waitFor(story, (now) => now.matches('here'))
  return { story, clock, step: () => story.getSnapshot().context.step }
}

test('a Next press just as a caption appears is ignored instead of skipping it', async () => {
  const { story, step } = await startAtSecondStep('played')
  story.send({ type: 'NEXT' })
  expect(step()).toBe(1)
  story.send({ type: 'NEXT' })
  expect(step()).toBe(2)
})

test('Next advances at once if the caption has been visible for a while or was jumped to', async () => {
  const seen = await startAtSecondStep('played')
  seen.clock.increment(1000)
  seen.story.send({ type: 'NEXT' })
  expect(seen.step()).toBe(2)

  const jumped = await startAtSecondStep('shown')
  jumped.story.send({ type: 'NEXT' })
  expect(jumped.step()).toBe(2)
})
