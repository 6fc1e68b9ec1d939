import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

import { detectLang, type Lang } from '../../../base/lang.ts'
import { readGuide } from '../../../node/read-guide.ts'
import { ARTICLE_PAGE, isArticleFigure } from '../../../story/story-ref.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'
import { getUnplayedText, listPassages } from '../../../story/guide/passages.ts'
import { createGuideSearch, type SearchHit } from './search-guide.ts'
import { listIndexTerms, splitAtMatches } from './search-terms.ts'

const createSearch = (lang: Lang) => createGuideSearch(readGuide(lang), getLanguagePack(lang).glossary)
const SEARCHES = { en: createSearch('en'), zh: createSearch('zh') }

/** Returns a function that lists a query's matches. The nearest results do not count as matches. */
function searchIn(lang: Lang): (query: string) => readonly string[] {
  return (query) => {
    const { hits, isApproximate } = SEARCHES[lang](query)
    return isApproximate ? [] : hits.map(({ kind, id }) => `${kind} ${id}`)
  }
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
  test('a page’s title finds it among the first three results, unless it is a figure or on the Teach page', () => {
    const guide = readGuide(lang)
    const missed = [...guide.cards.values()].filter(
      ({ name, title }) =>
        search(title).slice(0, 3).includes(`page ${name}`) ===
        (isArticleFigure(name) || guide.groups.at(-1)!.links.some((link) => link.name === name)),
    )
    expect(missed.map(({ title }) => title)).toEqual([])
  })

  test('a page’s title opens it at its start', () => {
    const late = [...readGuide(lang).cards.values()].filter(({ name, title }) => {
      const hit = SEARCHES[lang](title).hits.find(({ kind, id }) => kind === 'page' && id === name)
      return hit?.kind === 'page' && hit.passage > 0
    })
    expect(late.map(({ title }) => title)).toEqual([])
  })
})

test('the text of a story is searched, but its script is not', () => {
  expect(en('force-new-cluster')).toContain('page lesson-disaster-recovery')
  expect(en('127.0.0.1:32379 printf')).toEqual([])
})

test('an unfinished word and a typo still match', () => {
  expect(en('defrag')).toContain('term defragmentation')
  expect(en('tombstome')).toContain('term tombstone')
  for (const word of ['compactio', 'compction']) expect(en(word)).toContain('term compaction')
  expect(en('leder election')[0]).toBe('page leader-election')
})

test('a short word is no match for a longer or a similar one', () => {
  expect(SEARCHES.en('AP').hits).toEqual([])
  expect(en('quorum AP majority')).toEqual(en('quorum majority'))
  expect(en('CAS')).toEqual([])
})

test.each([
  ['en', 'tombstone zookeeper', 'tombstone'],
  ['en', 'leedar', 'leader'],
  ['zh', '墓碑 苹果', 'tombstone'],
] as const)('in %s, "%s" has no match, and offers the nearest results', (lang, query, id) => {
  const { hits, isApproximate } = SEARCHES[lang](query)
  expect(isApproximate).toBe(true)
  expect(hits.map((hit) => hit.id)).toContain(id)
})

describe('plain questions', () => {
  /**
   * The questions and their right answers are model-labelled. The search's options were chosen on the set `tuning`, and
   * the set `fresh` was written afterward.
   */
  const questions = readFileSync(new URL('search-questions.tsv', import.meta.url), 'utf8')
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => {
      const [set, question, answers] = line.split('\t') as [string, string, string]
      return { set, question, answers: answers.split(' ') }
    })
  const sections = listPassages(readGuide('en').cards.get(ARTICLE_PAGE)!).map(({ heading }) =>
    heading === null ? ARTICLE_PAGE : `${ARTICLE_PAGE}#${heading.id}`,
  )
  const getName = (hit: SearchHit): string =>
    hit.kind === 'term' ? `term:${hit.id}` : hit.id === ARTICLE_PAGE ? sections[hit.passage]! : hit.id

  test('every answer exists', () => {
    const terms = Object.keys(getLanguagePack('en').glossary).map((id) => `term:${id}`)
    const known = new Set([...readGuide('en').cards.keys(), ...sections, ...terms])
    expect(questions.flatMap(({ answers }) => answers).filter((name) => !known.has(name))).toEqual([])
  })

  // These are the measured levels, so many questions still miss. The nearest results count, since the reader sees them.
  test.each([
    { set: 'tuning', total: 60, first: 40, firstThree: 50 },
    { set: 'fresh', total: 20, first: 13, firstThree: 14 },
  ])('of $total in the set $set, $first are answered first, and $firstThree in the first three', (level) => {
    const ranks = questions
      .filter(({ set }) => set === level.set)
      .map(({ question, answers }) =>
        SEARCHES[detectLang(question)](question).hits.findIndex((hit) => answers.includes(getName(hit))),
      )
    expect(ranks).toHaveLength(level.total)
    expect(ranks.filter((rank) => rank === 0).length).toBeGreaterThanOrEqual(level.first)
    expect(ranks.filter((rank) => rank >= 0 && rank < 3).length).toBeGreaterThanOrEqual(level.firstThree)
  })
})

test.each([
  'zookeeper',
  '?!',
  'what is the',
  'how to bake a pizza',
  'how to make pizza',
  '苹果',
  '怎么做披萨',
])('"%s" finds nothing', (query) => expect([en(query), zh(query)]).toEqual([[], []]))

test.each([
  ['what is a quorum', en, 'quorum'],
  ['what is a term', en, 'term'],
  ['What are WALs?', en, 'write-ahead-log'],
  ['什么是任期', zh, 'term'],
  ['leader 是什么', zh, 'leader'],
])('"%s" finds its definition first', (query, search, term) => {
  expect(search(query)[0]).toBe(`term ${term}`)
})

test.each([
  ['MsgTimeoutNow', 'leadership-transfer'],
  ['What happens if an odd cluster becomes even because a node fails?', 'how-etcd-works'],
  ['What happens if the leader is not in the new configuration?', 'faq-removing-the-leader'],
  ['Keys disappear from my lease before it expires', 'faq-detached-keys'],
  ['Watch hangs forever when my member is partitioned', 'faq-silent-watch'],
])('"%s" finds %s among the first three results', (query, page) => {
  expect(en(query).slice(0, 3)).toContain(`page ${page}`)
})

test('two words find what the guide writes as one', () => {
  expect(en('how do I back up etcd')[0]).toBe('term backup')
  expect(en('how do I back up etcd')).toContain('page lesson-disaster-recovery')
})

test('a word that the guide lacks does not hide the answer', () => {
  expect(en('What metadata does a snapshot contain?')).toContain('page how-etcd-works')
})

test.each(['en', 'zh'] as const)('no passage in %s has markup', (lang) => {
  const texts = [...readGuide(lang).cards.values()]
    .filter(({ name }) => !isArticleFigure(name))
    .flatMap(listPassages)
    .flatMap(({ paragraphs }) => paragraphs.map(getUnplayedText))
  expect(texts.filter((text) => /<\/|<!--|\]\(|\*\*|`/.test(text))).toEqual([])
})

test.each([
  ['en', 'difference between .snap and db', /^If you look into a real data directory/],
  ['zh', '.snap 文件是不是备份', /\.snap.*备份/],
] as const)('in %s, "%s" finds a paragraph of the article’s section on snapshots', (lang, query, text) => {
  const hit = SEARCHES[lang](query).hits.find(({ id }) => id === 'how-etcd-works')
  const passages = listPassages(readGuide(lang).cards.get('how-etcd-works')!)
  const passage = hit?.kind === 'page' ? passages[hit.passage] : undefined
  expect(passage?.heading?.id).toBe('section-6-2')
  expect(passage?.paragraphs.map(getUnplayedText)[hit?.paragraph ?? -1]).toMatch(text)
})

test('a story is one result, which is its start if the title matches', () => {
  const find = (query: string) => SEARCHES.en(query).hits.filter(({ id }) => id === 'space-quota')
  expect(find('database space exceeded')).toMatchObject([{ passage: 0 }])
  expect(find('prevent a recurrence')).toMatchObject([{ passage: 3, terms: ['prevent', 'recurr'] }])
})

test('a result can be shown in either language, as both have the same passages', () => {
  const listPlaces = (lang: Lang) =>
    [...readGuide(lang).cards.values()]
      .filter(({ name }) => !isArticleFigure(name))
      .map(
        (page) =>
          `${page.name} ${listPassages(page)
            .map((one) => one.heading?.id ?? one.step)
            .join(' ')}`,
      )
      .sort()
  expect(listPlaces('zh')).toEqual(listPlaces('en'))
})

test.each([
  ['Leader and leaders.', 'the leader', ['', 'Leader', ' and ', 'leaders', '.']],
  ['n1 的选举超时到了', '选举超时', ['n1 的', '选举超时', '到了']],
])('"%s" is split at its matches', (text, query, parts) => {
  expect(splitAtMatches(text, listIndexTerms(query))).toEqual(parts)
})
