import { expect, test } from 'vitest'

import { parseCondition, parseFigure, UnknownWords } from './condition.ts'
import { DOES } from './does.ts'
import { FIGURES } from './figures.ts'
import { wordsOf } from './pattern.ts'
import { SENTENCES } from './sentences.ts'

const examples = [...DOES, ...SENTENCES].map(({ example }) => example)

test.each([...new Set(examples)])('%s can be written, and is said in Chinese', (example) => {
  const { text, zh } = parseCondition(example)
  expect(text).toBe(example)
  expect(zh).toMatch(/\p{Script=Han}/u)
  expect(zh).not.toMatch(/MEMBER|WRITE|KEY|TEXT|WORD|NODE|RELEASE|MESSAGE/)
})

test.each(FIGURES.map(({ example }) => example))('{%s} can be read', (example) => {
  expect(() => parseFigure(wordsOf(example) ?? [])).not.toThrow()
})

test.each([
  ['only n1 n2 have color=red on disk', '只有 n1、n2 的磁盘上有 color=red'],
  ['3 are voters and everybody is up to date', '3 个成员是投票成员，并且每个成员已跟上'],
  ['term of n3 > term of n1', 'n3 的任期 > n1 的任期'],
  ['"put color red" fails with "space exceeded"', '“put color red”被拒绝：“space exceeded”'],
])('the goal "%s" is %s', (text, zh) => {
  expect(parseCondition(text).zh).toBe(zh)
})

test.each([
  ['n2 is leading', 'no condition reads "n2 is leading". Do you mean "n2 leads"?'],
  ['n2 laeds', 'no condition reads "n2 laeds". Do you mean "n2 leads"?'],
  ['3 has color=red on disks', 'Do you mean "3 have color=red on disk"?'],
  ['terms of n3 > 2', 'there is no {terms of n3}. Do you mean {term of n3}?'],
  ['n1 leads and', 'a condition is missing beside "and" or "or"'],
  ['"get color says red', 'a " is not closed'],
])('%s is refused with what to write instead', (text, words) => {
  expect(() => parseCondition(text)).toThrow(UnknownWords)
  expect(() => parseCondition(text)).toThrow(words)
})
