import { expect, test } from 'vitest'

import { abbreviateKeyValue, formatLogCell, findKeysWithMultipleValues } from './cell-text.ts'

test.each([
  ['a', '1', 7, 'a=1'],
  ['color', 'red', 9, 'color=red'],
  ['color', 'red', 7, 'co…=red'],
  ['color', 'red', 5, 'c…=r…'],
  ['registry/pods/web', 'running', 11, 'reg…=runni…'],
  ['x', 'a long value', 9, 'x=a long…'],
  ['a-long-key', '1', 9, 'a-long…=1'],
  ['颜色/背景', '深红色', 9, '颜…=深红…'],
  ['颜色/背景', '深红色', 6, '颜=深…'],
  ['颜色/背景', '深红色', 5, '颜=深'],
])(
  '%s=%s in %i characters keeps the start of both the key and the value',
  (key, value, maxChars, expected) => {
    expect(abbreviateKeyValue(key, value, maxChars)).toBe(expected)
  },
)

test('a cell abbreviates the key, and favors the value when all writes use one key', () => {
  const entry = {
    index: 1,
    term: 1,
    kind: 'put',
    key: 'color',
    value: 'blue',
    subject: '',
    bytes: 0,
  } as const
  const shown = (onlyKey: string | null) =>
    [10, 7, 6, 5].map((maxChars) => formatLogCell(entry, maxChars, 'en', onlyKey).shown)
  expect(shown(null)).toEqual(['color=blue', 'c…=blue', 'c…=bl…', 'c…=b…'])
  expect(shown('color')).toEqual(['color=blue', 'c…=blue', '…=blue', '…=bl…'])
})

test('a cell shows the full key when its value does not distinguish visible cells', () => {
  const put = (key: string, value: string) =>
    ({ index: 1, term: 1, kind: 'put', key, value, subject: '', bytes: 0 }) as const
  const visible = [
    put('bread', '1'),
    put('bread', '1'),
    put('count', '1'),
    put('count', '2'),
    put('color', 'red'),
  ]
  const rewritten = findKeysWithMultipleValues(visible)
  const shown = visible.map((one) => formatLogCell(one, 6, 'en', null, rewritten.includes(one.key)).shown)
  expect(shown).toEqual(['bread', 'bread', 'cou…=1', 'cou…=2', 'c…=red'])
})
