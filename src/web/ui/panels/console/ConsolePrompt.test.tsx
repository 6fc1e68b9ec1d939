import { expect, test } from 'vitest'

import { applyTabCompletion, getCommandHistoryEntry, addToCommandHistory } from './ConsolePrompt.tsx'

test('a single completion is inserted in full, followed by a space unless it expects a value', () => {
  expect(applyTabCompletion('pu', 2, { from: 0, words: ['put'] })).toEqual({
    line: 'put ',
    at: 4,
    choices: null,
  })
  expect(applyTabCompletion('get --li', 8, { from: 4, words: ['--limit='] })).toEqual({
    line: 'get --limit=',
    at: 12,
    choices: null,
  })
})

test('several completions insert their common prefix, even in the middle of a line', () => {
  expect(applyTabCompletion('get co x', 6, { from: 4, words: ['colour', 'colonel'] })).toEqual({
    line: 'get colo x',
    at: 8,
    choices: ['colour', 'colonel'],
  })
})

test('no completions leave the line unchanged and return an empty list of choices', () => {
  expect(applyTabCompletion('zz', 2, { from: 0, words: [] })).toEqual({ line: 'zz', at: 2, choices: [] })
})

test('history recalls lines newest first and skips consecutive duplicates', () => {
  for (const line of ['put a 1', 'put a 1', '  ', 'get a']) addToCommandHistory(line)
  expect([getCommandHistoryEntry(1), getCommandHistoryEntry(2), getCommandHistoryEntry(3)]).toEqual([
    'get a',
    'put a 1',
    null,
  ])
  addToCommandHistory('put a 1')
  expect([getCommandHistoryEntry(1), getCommandHistoryEntry(2), getCommandHistoryEntry(3)]).toEqual([
    'put a 1',
    'get a',
    'put a 1',
  ])
})
