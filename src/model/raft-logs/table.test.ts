import { expect, test } from 'vitest'

import { formatLogTable, formatLogTableError, parseLogTable } from './table.ts'

function read(text: string): string {
  const table = parseLogTable(text)
  return table.ok ? formatLogTable(table.value, '; ') : formatLogTableError(table.error)
}

test.each([
  '  - S1: 5 6 7\n  - S2: 5 8',
  '* **S1**: `5 6 7`\r\n• S2: [5, 8]',
  '1. S1: 5 6 7\n2) S2: 5 8',
  '> ```text\n> S1: 5 6 7\n>\n> S2: 5 8\n> ```',
  '    1 2 3\nS1: 5 6 7\nS2: 5 8',
  'index: 1 2 3\nS1: | 5 | 6 | 7 |\nS2: | 5 | 8 |',
  '| # | 1 | 2 | 3 |\n|---|:-:|---|---|\n| S1 | 5 | 6 | 7 |\n| S2 | 5 | 8 | |',
  '| Node | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 5 | 6 | 7 |\n| S2 | 5 | 8 | |',
  'S1: [5][6][7]\nS2: [5][8]',
])('ignores the decorations in %j', (text) => {
  expect(read(text)).toBe('S1: 5 6 7; S2: 5 8')
})

test('indexes that start above 1 are kept, after a common prefix in term 1', () => {
  expect(read('    4 5 6 7\nS1: 3\nS2 (commit 4): 3 3 4')).toBe('S1: 1 1 1 3; S2 (commit 4): 1 1 1 3 3 4')
  expect(read('99999999999 100000000000\nS1: 3')).toContain('more than 50 entries')
})

test('a row that could be a log is never taken for indexes, and a gap in a log is an error', () => {
  expect(read('server: 3\nb: 1 1')).toBe('server: 3; b: 1 1')
  expect(read('1: 2 3\n2: 2')).toBe('1: 2 3; 2: 2')
  expect(read('1 1 2\nb: 1')).toContain('needs a name and a colon')
  expect(read('| a | 1 | | 2 |')).toContain('has "_"')
})
