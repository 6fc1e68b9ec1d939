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

const SHEET = 'server,1,2,3,4\na,1,1,2,2\nb,1,1,,\nc,1,1,2,4\n'

test.each([
  SHEET,
  SHEET.replaceAll(',', ';'),
  SHEET.replaceAll(',', '\t'),
  `\uFEFF${SHEET.replaceAll(/\w+/g, '"$&"').replaceAll('\n', '\r\n')}`,
  `sep=;\nFigure 7: logs;;;;\n;;;;\n${SHEET.replaceAll(',', ';')};;;;\n`,
  SHEET.replace('server', ''),
  SHEET.replaceAll(/^\w+/gm, '$&,'),
  `~~~csv\n${SHEET}Total,3,3,4,6\n~~~`.replaceAll('~', '`'),
  SHEET.replace('server', '服务器'),
  SHEET.replace('1,2,3,4', 'Index 1,Index 2,Index 3,Index 4'),
  SHEET.replaceAll(/^(?=\w)/gm, ','),
  SHEET.replaceAll(/\d/g, '$&.0'),
  SHEET.replace(/.*\n/, ''),
])('reads the spreadsheet %j', (text) => {
  expect(read(text)).toBe('a: 1 1 2 2; b: 1 1; c: 1 1 2 4')
})

test.each([
  ['node,3,4\n"a (down, term 8)",2,2\nb,,', 'a (down, term 8): 1 1 2 2; b: 1 1'],
  ['a,,\nS2,1,1\nS3,1,', 'a:; S2: 1 1; S3: 1'],
  ['a*,1,1,3\nb,1,2', 'a: 1 1 3; b: 1 2'],
  ['a*:,1,2,3\nb,1,2', 'a: 1 2 3; b: 1 2'],
  [',1,2,3\na*,1,2,3\nb,1,2', 'a: 1 2 3; b: 1 2'],
  ['Node ID,1,2\na,1,2', 'a: 1 2'],
  ['Raft,Index 1,Index 2\na,1,2', 'a: 1 2'],
  ['alice:,1,2\nbob,1,', 'alice: 1 2; bob: 1'],
  ['alice,1,2\nbob,1,', 'Row 1 (alice) could be a header or a server'],
  ['server,1,2,4\na,1,1,1', 'Row 1 (server) could be a header or a server'],
  ['server,1,2,3\na,1,,2', 'Row 1 (a) has "_"'],
  ['index,S1,S2\n1,1,1\n2,1,1', 'Row 1 (index) has "S1"'],
])('the spreadsheet %j gives %j', (text, expected) => {
  expect(read(text)).toContain(expected)
})

test.each(['a*', 'leader for term 3', '领导者', 'i', 'S', 'Q1'])(
  'a first row of %s and 1, 2, 3 is not guessed',
  (label) => {
    expect(read(`${label},1,2,3\nb,1,2\nc,1`)).toMatch(/could be a header or a server.* put a colon after/)
  },
)
