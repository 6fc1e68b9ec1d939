import { expect, test } from 'vitest'

import { findForbiddenDrillVerb } from './drill-restrictions.ts'

test.each([
  ['etcdctl member list', null],
  ['restart n2', null],
  ['wait 5s', null],
  ['put colour red', null],
  ['heal', 'heal'],
  ['  cut n1 -> n3', 'cut'],
  ['restart n2\nslow-disk n1 4ms', 'slow-disk'],
  ['set members=5', 'set'],
])('during a drill, the forbidden verb in "%s" is %s', (typed, verb) => {
  expect(findForbiddenDrillVerb(typed)).toBe(verb)
})
