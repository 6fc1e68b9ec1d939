import fc from 'fast-check'
import { test } from 'vitest'

import { NOTHING_LOST, SAME_AS_AWAITED } from '../support/command-order.ts'
import { caseCount } from '../support/scale.ts'

const RUNS = { numRuns: caseCount(40) }

test('commands have the same result whether or not each is awaited', () => fc.assert(SAME_AS_AWAITED, RUNS))

test('while the run plays, no change is lost or reordered', () => fc.assert(NOTHING_LOST, RUNS))
