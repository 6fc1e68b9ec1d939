import { expect, test } from 'vitest'

import { RepeatLimit } from './episode-list.ts'

const countAdmitted = (limit: RepeatLimit, kind: string): number =>
  Array.from({ length: 1000 }).filter(() => limit.admit(kind)).length

test('limits each kind separately, and a clone independently', () => {
  const limit = new RepeatLimit()
  const clone = limit.clone()
  expect([limit, limit, clone].map((one) => countAdmitted(one, 'write'))).toEqual([600, 0, 600])
  expect(limit.admit('election')).toBe(true)
})

test('each action allows more repeats, but only a few once the run has had many', () => {
  const limit = new RepeatLimit()
  const counts = Array.from({ length: 7 }, () => {
    limit.reset()
    return countAdmitted(limit, 'write')
  })
  expect(counts).toEqual([600, 600, 600, 600, 600, 20, 20])
})
