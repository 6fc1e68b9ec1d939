import { expect, test } from 'vitest'

import { labLineCompletions } from './completions.ts'

test('the editor completes layer names', () => {
  expect(labLineCompletions('layers a')?.words).toEqual(['all'])
  expect(labLineCompletions('layers l')).toEqual({ from: 7, words: ['leader', 'log'] })
  expect(labLineCompletions('explain cr')?.words).toEqual(['crown'])
})

test('the editor completes a condition after a goal’s label', () => {
  expect(labLineCompletions('goal Take over: n1 lea')?.words).toContain('leads')
})
