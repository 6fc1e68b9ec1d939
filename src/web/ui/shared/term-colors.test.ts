import { expect, test } from 'vitest'

import { termColorStyle } from './term-colors.ts'

test.each([
  [0, 'i3', 'bg3'],
  [1, 't1', 'f1'],
  [8, 't8', 'f8'],
  [9, 't1', 'f1'],
])('term %i has the colors %s and %s', (term, line, fill) => {
  expect(termColorStyle(term)).toEqual({ '--term': `var(--${line})`, '--term-fill': `var(--${fill})` })
})
