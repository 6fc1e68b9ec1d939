import { expect, test } from 'vitest'

import { buildGuide } from './build-guide.ts'
import { findStoryMarkdown, getLessonNumber, getPlaylistLinks, isChapter } from './guide.ts'

const STORY = '# A story\n\n```lab\nheal\n```\n'
const PAGES = {
  index:
    '# Guide\n## One\n- [a](lesson-votes.md) · 12 min\n- [b](figure-8.md)\n## Empty\n## Two\n- [c](lesson-heartbeats.md)',
  talk: '# Talk\n\nAn hour.\n\n- [b](scenes/figure-8.md)\n- [a](../lessons/lesson-votes.md)\n- [c](https://example.com/faq.md)\n\nThe end.',
  'lesson-votes': STORY,
  'lesson-heartbeats': STORY,
  'figure-8': STORY,
}
const GUIDE = buildGuide('en', new Map(Object.entries(PAGES)))

test('the index gives the chapters, their durations and the lesson numbers', () => {
  expect(GUIDE.groups.map(isChapter)).toEqual([true, false])
  expect(GUIDE.groups[0]?.links.map(({ minutes }) => minutes)).toEqual([12, 0])
  const numbers = ['lesson-votes', 'figure-8', 'lesson-heartbeats'].map((name) =>
    getLessonNumber(GUIDE, name),
  )
  expect(numbers).toEqual([1, null, 2])
})

test('a playlist is a page of links, or the known stories in a list of names', () => {
  const names = (list: string) => getPlaylistLinks(GUIDE, list).map(({ name }) => name)
  expect(names('talk')).toEqual(['figure-8', 'lesson-votes'])
  expect(names('lesson-heartbeats,talk,gone,figure-8')).toEqual(['lesson-heartbeats', 'figure-8'])
  expect(GUIDE.cards.get('talk')?.about).toBe('An hour.')
})

test.each([
  ['scene', 'lesson-votes', { kind: 'lesson', id: 'votes' }],
  ['scene', 'talk', { kind: 'scene', id: 'figure-8', list: 'talk' }],
  ['lesson', 'vots', 'there is no lesson "vots". Did you mean "votes"?'],
  ['lesson', 'figure-8', 'there is no lesson "figure-8"'],
] as const)('#%s=%s resolves to %j', (kind, id, expected) => {
  const found = findStoryMarkdown(GUIDE, { kind, id })
  expect(found.ok ? found.value.source : found.error).toEqual(expected)
})

test('a story whose recorded session is missing is left out, and so is a chapter of such stories', () => {
  const pages = new Map([
    ['index', '# Guide\n\n## Recorded\n\n1. [Replay](kubernetes-apply.md)'],
    ['kubernetes-apply', '---\nrecording: session\n---\n\n# Replay'],
  ])
  const [complete, without] = [buildGuide('en', pages, ['session']), buildGuide('en', pages, [])]
  expect([complete.cards.size, complete.groups.length]).toEqual([1, 1])
  expect([without.cards.size, without.groups.length]).toEqual([0, 0])
})
