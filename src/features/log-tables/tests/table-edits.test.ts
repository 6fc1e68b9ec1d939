import { expect, test } from 'vitest'

import { addRow, removeEntry, setTerm } from '../web/table-edits.ts'

const row = (name: string) => ({ name, terms: [1, 2], isDown: false })

test.each([
  ['the name', 0, [5, 2], [2]],
  ['the last entry', 2, [1, 5], [1]],
  ['the cell after the log', 3, [1, 2, 5], [1]],
])('on %s (cell %i), typing 5 gives %j and deleting gives %j', (_, index, typed, deleted) => {
  const cell = { row: 0, index }
  expect(setTerm([row('a')], cell, 5).table[0]?.terms).toEqual(typed)
  expect(removeEntry([row('a')], cell).table[0]?.terms).toEqual(deleted)
})

test.each([
  ['a', 'b'],
  ['S1', 'S2'],
])('the server after %s is named %s', (name, next) => {
  expect(addRow([row(name)])?.table.at(-1)?.name).toBe(next)
})
