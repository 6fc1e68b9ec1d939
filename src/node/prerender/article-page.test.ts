import { parseHTML } from 'linkedom'
import { expect, test } from 'vitest'

import { playBuiltInStory } from '../../../tests/support/play-story.ts'
import { LANGS, type Lang } from '../../base/lang.ts'
import { PLAYGROUND_VIEWS } from '../../embed/frame-url.ts'
import { ARTICLE_PAGE } from '../../story/story-ref.ts'
import { proseToTextParts } from '../../i18n/prose-parts.ts'
import { partsToPlainText } from '../../i18n/text-part.ts'
import { readGuide } from '../read-guide.ts'
import { buildArticlePage, listArticleFigures, type FigureAttributes } from './article-page.ts'

/** The 21 claims that the article must show, each with its figure and the words of a caption that makes the point. */
const CLAIMS: readonly (readonly [claim: string, figure: string, caption: string])[] = [
  ['a follower times out, and a majority elects it', 'election', 'A majority votes'],
  ['a failed leader is replaced, and returns as a follower', 'failover', 'stays a follower'],
  ['a stale log gets no vote', 'stale-log', 'log is stale'],
  ['a dead member counts toward the quorum', 'add-first', 'still counts as a member'],
  ['remove a dead member before adding one', 'remove-first', 'You remove the dead member'],
  ['etcd refuses the opposite order', 'add-first', 'etcd refuses'],
  ['every member returns the same value', 'linearizable-read', 'and returns 8'],
  ['a majority commits a write', 'commit', 'The entry is committed'],
  ['history can be read and watched', 'watch', 'even past ones'],
  ['nothing is overwritten', 'history', 'Nothing is overwritten'],
  ['compaction bounds the history', 'compaction', 'would grow forever'],
  ['an atomic change is one revision', 'watch', 'both change at revision'],
  ['a key has generations and versions', 'generations', 'ended the first generation'],
  ['compaction keeps only current values', 'compaction', 'already superseded'],
  ['the B+tree stores one row per change', 'index', 'Each row holds one change'],
  ['an in-memory index points to the rows', 'index', 'a B-tree in memory'],
  ['a write is logged before it commits', 'recovery', 'write-ahead log (WAL) and flushed it'],
  ['the WAL and the db recover a member together', 'recovery', 'reapplied the entry'],
  ['a snapshot lets old segments be purged', 'snapshot', 'a purge deletes segments'],
  ['segments are named in hexadecimal', 'rotation', 'from 0x21 to 0x31'],
  [
    'a snapshot is named after a term and an index',
    'snapshot',
    'The .snap file is named after the term and index',
  ],
]

const cardOf = (lang: Lang) => readGuide(lang).cards.get(ARTICLE_PAGE)!
const figures = listArticleFigures(cardOf('en').text)
const clips = figures.filter(({ playground }) => playground === undefined)

/** Returns the English captions of the steps that a clip plays. */
function captionsOf({ scene, lesson, step, until }: FigureAttributes): readonly string[] {
  return playBuiltInStory(scene ?? `lesson-${lesson}`)
    .steps.slice(Number(step) - 1, Number(until))
    .map(({ headline, values }) => partsToPlainText(proseToTextParts(headline, values, 'en')))
}

test.each(CLAIMS)('a figure shows that %s', (_, id, caption) => {
  expect(captionsOf(clips.find((clip) => clip.id === id)!).join('\n')).toContain(caption)
})

test('every clip plays at least two existing steps, and every playground appears', () => {
  expect(CLAIMS).toHaveLength(21)
  for (const clip of clips) {
    const count = Number(clip.until) - Number(clip.step) + 1
    expect([clip.id, captionsOf(clip).length, count > 1]).toEqual([clip.id, count, true])
  }
  expect(new Set(figures.flatMap(({ view }) => view ?? []))).toEqual(new Set(PLAYGROUND_VIEWS))
})

// If this fails, a story has changed. Check the clip's steps and the text around it in each language, then update.
test('the clips show what the text was written for', () => {
  expect(Object.fromEntries(clips.map((clip) => [clip.id, captionsOf(clip)]))).toMatchSnapshot()
})

test.each(LANGS)(
  'the page has the same figures and sections as in English, and its anchors resolve (%s)',
  (lang) => {
    const [document, english] = [lang, 'en' as const].map(
      (one) => parseHTML(buildArticlePage(cardOf(one), one).body.html).document,
    )
    const idsOf = (page: typeof document) => [...page!.querySelectorAll('[id]')].map(({ id }) => id)
    const ids = idsOf(document)
    const anchors = [...document!.querySelectorAll('a[href^="#"]')].map((a) =>
      a.getAttribute('href')!.slice(1),
    )
    const untitled = (all: readonly FigureAttributes[]) => all.map((figure) => ({ ...figure, title: '' }))
    expect(untitled(listArticleFigures(cardOf(lang).text))).toEqual(untitled(figures))
    expect(document!.querySelectorAll('article > figure > etcd-scope[title]')).toHaveLength(figures.length)
    expect(ids).toEqual(idsOf(english))
    expect(new Set(ids).size).toBe(ids.length)
    expect(ids).toEqual(expect.arrayContaining(anchors))
    expect(anchors).toEqual(expect.arrayContaining(ids.filter((id) => id.startsWith('section-'))))
    expect(document!.querySelector('article')!.textContent).not.toContain('*')
    expect(document!.querySelectorAll('a[href$=".md"]')).toHaveLength(0)
  },
)
