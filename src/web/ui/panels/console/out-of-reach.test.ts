import { expect, test } from 'vitest'

import { outOfReach } from './out-of-reach.ts'

test.each([
  ['etcdctl member list', null],
  ['restart n2', null],
  ['wait 5s', null],
  ['put colour red', null],
  ['heal', 'heal'],
  ['  cut n1 -> n3', 'cut'],
  ['restart n2\nslow-disk n1 4ms', 'slow-disk'],
  ['set members=5', 'set'],
])('on call, "%s" is out of reach: %s', (typed, verb) => {
  expect(outOfReach(typed)).toBe(verb)
})
