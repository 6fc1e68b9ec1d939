import * as fc from 'fast-check'
import { test } from 'vitest'

import { NOTHING_LOST, SAME_AS_AWAITED } from '../support/command-order.ts'
import { caseCount } from '../support/scale.ts'

const RUNS = { numRuns: caseCount(40) }

test('commands have the same result whether or not each is awaited', () => fc.assert(SAME_AS_AWAITED, RUNS))

test('a pause before a story has the same effect if that story is abandoned while it loads', async () => {
  const presses = [
    ['toggle', 0, 0],
    ['openStory', 0, 0],
    ['openStory', 1, 0],
    ['addMember', 0, 0],
  ] as const
  const [scheduler] = await fc.sample(fc.scheduler(), { seed: 1, numRuns: 1 })
  return fc.assert(SAME_AS_AWAITED, { numRuns: 1, examples: [[presses, scheduler!]] })
})

test('while the run plays, no change is lost or reordered', () => fc.assert(NOTHING_LOST, RUNS))
