import fc from 'fast-check'
import { test } from 'vitest'

import { NOTHING_LOST, SAME_AS_AWAITED } from '../support/command-order.ts'

test('commands have the same result whether or not each is awaited', () => fc.assert(SAME_AS_AWAITED))

test('while the run plays, no change is lost or reordered', () => fc.assert(NOTHING_LOST))
