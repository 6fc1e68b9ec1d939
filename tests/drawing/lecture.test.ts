import { expect, test } from 'vitest'

import { readGuide } from '../../src/node/read-guide.ts'
import { drawStepPoster } from '../../src/renderer/poster/step-poster.ts'
import { getPlaylistLinks } from '../../src/story/guide/guide.ts'
import { proseToText } from '../../src/story/page/page.ts'
import { playBuiltInStory } from '../support/play-story.ts'
import { getStoryStills } from '../support/story-stills.ts'

const LECTURE = getPlaylistLinks(readGuide('en'), 'raft-lecture').map(({ name }) => name)
const PROJECTOR = { width: 709, height: 309, isPresenting: true }

/** Returns the marks of a step's picture whose IDs match, in paint order. `step` counts from 1. */
function readMarks(name: string, step: number, id: RegExp) {
  const story = playBuiltInStory(name)
  const { wide } = drawStepPoster(story, story.steps[step - 1]!, getStoryStills(name)[step - 1]!, PROJECTOR)
  return wide.filter((mark) => id.test(mark.id))
}

function readTexts(name: string, step: number, id: RegExp): string {
  return readMarks(name, step, id)
    .flatMap((mark) => (mark.kind === 'text' ? mark.text : []))
    .join(' ')
}

test.each(LECTURE)('in %s, no picture answers its question', (name) => {
  for (const [i, { answers }] of playBuiltInStory(name).steps.entries())
    if (answers.length > 0) expect(readTexts(name, i + 1, /./)).not.toMatch(/needed|old term|a majority/)
})

test('the captions name the paper’s five properties', () => {
  const captions = LECTURE.flatMap((name) => playBuiltInStory(name).steps)
    .map(({ headline, note }) => proseToText([...headline, ...(note ?? [])]))
    .join()
  const properties = [
    'Election Safety',
    'Leader Append-Only',
    'Log Matching',
    'Leader Completeness',
    'State Machine Safety',
  ]
  expect(properties.filter((property) => !captions.includes(property))).toEqual([])
})

test.each([
  ['split-vote', 3, /:votedFor$/, 'vote: – vote: n2 vote: n2 vote: n4 vote: n4'],
  ['two-leaders', 2, /^currentTerm/, 'term 2 2 3 3 3'],
  ['two-leaders', 2, /^bracket:/, '3 of 5 votes for n5'],
  ['figure-7', 1, /^votedFor/, 'vote L L L – – L L'],
  ['figure-7', 1, /^index:/, '13 12 11 10 9 8 7 6 5 4 3 2 1'],
  ['figure-7', 2, /^nextIndex:f/, '11'],
  ['figure-7', 3, /^nextIndex:f/, '4'],
  ['figure-7', 3, /^message:/, '4 4 5 5 6 6 6'],
  ['up-to-date-log', 4, /^compared:/, 'older term newer term'],
  ['figure-8', 4, /^lost:S1/, '2 4'],
  ['up-to-date-log', 5, /^lost:.*label/, 'x=1 x=2 x=3'],
])('%s, step %i, draws %s as "%s"', (name, step, id, texts) => {
  expect(readTexts(name, step, id)).toBe(texts)
})

test.each([
  [4, 'f:4 f:5 f:6 f:7 f:8 f:9 f:10 f:11'],
  [5, 'e:6 e:7'],
  [6, 'c:11 d:11 d:12'],
])('figure-7, step %i, strikes out %s', (step, entries) => {
  const struck = readMarks('figure-7', step, /^lost:\w+:\d+$/).map(({ id }) => id.replace('lost:', ''))
  expect(struck.join(' ')).toBe(entries)
})

test('an append that has no room between the rows rests on its sender’s', () => {
  const [token] = readMarks('figure-7', 3, /^message:\d+:4$/)
  const [entry] = readMarks('figure-7', 3, /^entry:L:4$/)
  expect(token!.y).toBeCloseTo(entry!.y)
})
