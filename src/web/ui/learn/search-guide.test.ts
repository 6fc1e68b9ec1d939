import { describe, expect, test } from 'vitest'

import type { Lang } from '../../../base/lang.ts'
import { readGuide } from '../../../node/read-guide.ts'
import { isArticleFigure } from '../../../story/story-ref.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'
import { createGuideSearch } from './search-guide.ts'

function searchIn(lang: Lang): (query: string) => readonly string[] {
  const search = createGuideSearch(readGuide(lang), getLanguagePack(lang).glossary)
  return (query) => search(query).map(({ kind, id }) => `${kind} ${id}`)
}

const [en, zh] = [searchIn('en'), searchIn('zh')]

test('a word finds both stories and glossary entries, at most ten', () => {
  expect(en('learner')).toEqual(expect.arrayContaining(['page learner', 'term learner']))
  expect(zh('墓碑')).toEqual(expect.arrayContaining(['page lesson-revisions', 'term tombstone']))
  expect(en('leader')).toHaveLength(10)
})

describe.each([
  ['en', en],
  ['zh', zh],
] as const)('in %s', (lang, search) => {
  test('the title of every page but the article’s figures finds that page among the first three results', () => {
    const missed = [...readGuide(lang).cards.values()].filter(
      ({ name, title }) => !isArticleFigure(name) && !search(title).slice(0, 3).includes(`page ${name}`),
    )
    expect(missed.map(({ title }) => title)).toEqual([])
  })
})

test('the text of a story is searched, but its script is not', () => {
  expect(en('force-new-cluster')).toContain('page lesson-disaster-recovery')
  expect(en('walSegmentBytes')).toEqual([])
})

test('an unfinished word and a typo still match', () => {
  expect(en('defrag')).toContain('term defragmentation')
  expect(en('tombstome')).toContain('term tombstone')
})

test('a query whose words do not occur finds nothing', () => {
  expect([en('zookeeper'), en('?!'), zh('苹果')]).toEqual([[], [], []])
})
