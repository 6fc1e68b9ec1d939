import { expect, test } from 'vitest'

import { parseStoryCondition, parseStoryMetric, ConditionSyntaxError } from './parse-condition.ts'
import { STORY_MEMBER_PREDICATES } from './predicates.ts'
import { STORY_METRICS } from './story-metrics.ts'
import { splitConditionWords } from './syntax.ts'
import { STORY_CLUSTER_CONDITIONS } from './cluster-conditions.ts'
import { translateCondition } from '../../i18n/zh/from-model/conditions.ts'

const inChinese = (text: string): string => translateCondition(parseStoryCondition(text).syntax)
const examples = [...STORY_MEMBER_PREDICATES, ...STORY_CLUSTER_CONDITIONS].map(({ example }) => example)

test.each([...new Set(examples)])('%s parses and has a Chinese translation', (example) => {
  const zh = inChinese(example)
  expect(parseStoryCondition(example).text).toBe(example)
  expect(zh).toMatch(/\p{Script=Han}/u)
  expect(zh).not.toMatch(/MEMBER|WRITE|KEY|TEXT|WORD|NODE|MESSAGE/)
})

test.each(STORY_METRICS.map(({ example }) => example))('{%s} parses as a metric', (example) => {
  expect(() => parseStoryMetric(splitConditionWords(example) ?? [], 'placeholder')).not.toThrow()
})

test('every predicate and numeric metric has a Chinese translation', () => {
  const numeric = STORY_METRICS.filter(({ isNumeric }) => isNumeric !== false)
  expect(numeric.filter(({ example }) => inChinese(`${example} > 0`).includes(example))).toEqual([])
  // The subject is always translated, so look for the English words of the predicate.
  const verbs = STORY_MEMBER_PREDICATES.map(({ example }) =>
    inChinese(example).replaceAll(/“.*”|city\S*/g, ''),
  )
  expect(verbs.filter((text) => /[a-z]{2}/.test(text))).toEqual([])
})

test.each([
  ['only n1 n2 have city=oslo on disk', '只有 n1、n2 的磁盘上有 city=oslo'],
  ['3 are voters and everybody is up to date', '3 个成员有投票权，并且每个成员已跟上'],
  ['term of n3 > term of n1', 'n3 的任期 > n1 的任期'],
  ['"put city oslo" fails with "space exceeded"', '“put city oslo”被拒绝：“space exceeded”'],
])('translates the goal "%s" to %s', (text, zh) => {
  expect(inChinese(text)).toBe(zh)
})

test.each([
  ['n2 is leading', 'there is no condition "n2 is leading". Did you mean "n2 leads"?'],
  ['n2 laeds', 'there is no condition "n2 laeds". Did you mean "n2 leads"?'],
  ['3 has city=oslo on disks', 'Did you mean "3 have city=oslo on disk"?'],
  ['terms of n3 > 2', 'there is no value "terms of n3". Did you mean "term of n3"?'],
  ['n1 leads and', 'a condition is missing next to "and" or "or"'],
  ['"get city says oslo', 'a " is not closed'],
])('rejects %s with a hint', (text, expectedError) => {
  expect(() => parseStoryCondition(text)).toThrow(ConditionSyntaxError)
  expect(() => parseStoryCondition(text)).toThrow(expectedError)
})
