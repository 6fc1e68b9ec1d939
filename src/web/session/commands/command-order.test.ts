import fc from 'fast-check'
import { test } from 'vitest'

import { NOTHING_LOST, SAME_AS_AWAITED } from '../../../../tests/support/command-order.ts'

/** `tests/simulation/command-order.test.ts` runs many more. */
const SAMPLE = { seed: 87, numRuns: 8 }

test('commands have the same result whether or not each is awaited', () => fc.assert(SAME_AS_AWAITED, SAMPLE))

test('while the run plays, no change is lost or reordered', () => fc.assert(NOTHING_LOST, SAMPLE))
