import { expect, test } from 'vitest'

import { labLineCompletions } from './completions.ts'

test('the editor completes layer names', () => {
  expect(labLineCompletions('layers a')?.words).toEqual(['all'])
  expect(labLineCompletions('layers list l')).toEqual({ from: 12, words: ['log', 'link'] })
  expect(labLineCompletions('explain sn')?.words).toEqual(['snapshot'])
})
