import { expect, test } from 'vitest'
import { createActor, fromPromise, SimulatedClock, waitFor } from 'xstate'

import { ourStory } from '../../../../tests/played.ts'
import { storyMachine, type Order, type Walked } from './story-machine.ts'
import type { Staged, Stop } from './story-state.ts'

const SCENE: Staged = { source: { kind: 'scene', id: 'one-server' }, text: '', story: ourStory('one-server') }

/** At the second stop, to which time has played, or which was shown at once. */
async function come(how: Walked) {
  const clock = new SimulatedClock()
  const story = createActor(
    storyMachine.provide({
      actors: {
        stage: fromPromise<Staged, Order>(() => Promise.resolve(SCENE)),
        walk: fromPromise<Walked, Stop>(() => Promise.resolve(how)),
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

test('a press that meets a sentence just as it comes was meant for the wait, and skips nothing', async () => {
  const { story, step } = await come('played')
  story.send({ type: 'NEXT' })
  expect(step()).toBe(1)
  story.send({ type: 'NEXT' })
  expect(step()).toBe(2)
})

test('whoever has seen the sentence, or called it, goes on with the first press', async () => {
  const seen = await come('played')
  seen.clock.increment(1000)
  seen.story.send({ type: 'NEXT' })
  expect(seen.step()).toBe(2)

  const called = await come('shown')
  called.story.send({ type: 'NEXT' })
  expect(called.step()).toBe(2)
})
