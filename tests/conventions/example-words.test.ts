import { expect, test } from 'vitest'

import { LANGS } from '../../src/base/lang.ts'
import { EXAMPLE_WORDS } from '../../src/model/input/example-words.ts'
import { readGuide } from '../../src/node/read-guide.ts'

const COLOR_OR_NUMBER =
  /\b(colou?r|red|orange|yellow|green|blue|purple|pink|brown|black|white|gray|gold)\b|^\d+$/i
/** Keys whose number is the point of their story. */
const COUNTERS = ['seats', 'tickets']
/** Matches the key and value of a put in a command, a button or a transaction. */
const PUT = /(?:etcdctl(?: --\S+)* |button |\\n)put ([^\s\\]+) ([^\s\\]+)/g

test('no example word is a color or a number', () => {
  const words = Object.entries(EXAMPLE_WORDS).flatMap(([key, lists]) => [
    key,
    ...Object.values<readonly string[]>(lists).flat(),
  ])
  expect(words.filter((word) => COLOR_OR_NUMBER.test(word))).toEqual([])
})

test.each(LANGS)('no story in %s writes a color or a number', (lang) => {
  const puts = [...readGuide(lang).cards.values()].flatMap(({ name, text }) =>
    [...text.matchAll(PUT)].map(([, key = '', value = '']) => ({ name, key, value })),
  )
  const wrong = puts.filter(
    ({ key, value }) => !COUNTERS.includes(key) && [key, value].some((word) => COLOR_OR_NUMBER.test(word)),
  )
  expect(puts).not.toEqual([])
  expect(wrong.map(({ name, key, value }) => `${name}: ${key}=${value}`)).toEqual([])
})
