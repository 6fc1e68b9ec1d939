import { expect, test } from 'vitest'

import { findIsolatedMember } from './input.ts'

test('a partition isolates a member only if it has two groups and that member is alone in one', () => {
  expect(findIsolatedMember([['n1', 'n2', 'n4', 'n5'], ['n3']])).toBe('n3')
  expect(findIsolatedMember([['n1'], ['n2', 'n3']])).toBe('n1')
  expect(findIsolatedMember([['n1'], ['n2']])).toBe('n2')
  expect(
    findIsolatedMember([
      ['n1', 'n2'],
      ['n3', 'n4', 'n5'],
    ]),
  ).toBeNull()
  expect(findIsolatedMember([['n1'], ['n2'], ['n3']])).toBeNull()
})
