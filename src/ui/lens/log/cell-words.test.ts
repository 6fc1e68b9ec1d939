import { expect, test } from 'vitest'

import { cellWords } from './cell-words.ts'

function shown(write: string, letters: number, onlyKey: string | null = null): string {
  const [key = '', value = ''] = write.split('=')
  return cellWords(
    { index: 1, term: 1, kind: 'put', key, value, subject: '', bytes: 0 },
    letters,
    'en',
    onlyKey,
  ).shown
}

test.each([
  ['color=red', 9, 'color=red'],
  ['color=red', 7, '…=red'],
  ['color=blue', 5, 'blue'],
  ['bread=1', 6, 'bread'],
  ['apple=v12', 7, 'apple=…'],
  ['x=a long value', 9, 'x=…'],
  ['registry/pods/web=v1', 9, 'registry…'],
  ['颜色/背景=深红色', 9, '…=深红色'],
])('%s in %i letters is %s', (write, letters, expected) => {
  expect(shown(write, letters)).toBe(expected)
})

test('where all writes are of one key, their values tell them apart', () => {
  expect([shown('count=12', 6, 'count'), shown('color=yellow', 5, 'color')]).toEqual(['…=12', 'yell…'])
})

test('a cell is never too long, and cuts no word where the key has room', () => {
  for (const key of ['a', 'milk', 'bread', 'strawberry'])
    for (const value of ['', '1', 'v12', 'red', 'yellow'])
      for (let letters = 3; letters < 20; letters++) {
        const words = shown(`${key}=${value}`, letters)
        expect(words.length).toBeLessThanOrEqual(letters)
        if (key.length <= letters) expect(words).not.toMatch(/\w…/)
      }
})
