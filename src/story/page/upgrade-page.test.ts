import { expect, test } from 'vitest'

import { LANGS } from '../../base/lang.ts'
import { readGuide } from '../../node/read-guide.ts'
import { playStoryOrThrow } from '../../../tests/support/play-story.ts'
import { addStoryVersion } from '../add-version.ts'
import { checkStory } from '../../sim/story/check-story.ts'
import { parseStory } from '../../sim/story/play-story.ts'
import { parseStoryPage } from './parse-page.ts'
import { listLabBlocks } from './page.ts'
import { upgradeStoryPage } from './upgrade-page.ts'

const story = (lines: string, rest = ''): string =>
  `# T\n\n~~~lab\n${lines.replaceAll('; ', '\n')}\n~~~\n\nA caption.\n\n${rest}`
const withVersion = (version: string, text: string): string => `---\nversion: ${version}\n---\n${text}`
const QUESTION = 'Why?\n\n- [x] Yes\n- [ ] No\n'

function parse(text: string) {
  const page = parseStoryPage(text)
  if (!page.ok) throw new Error(page.error.text)
  return page.value
}

test.each([
  ['layers name list value client brace', 'layers replicas'],
  ['layers name role list value client crown  # no terms yet', 'layers leader'],
  ['layers name role timer', 'layers heartbeats'],
  ['layers name role list value timer crown', 'layers votes'],
  ['layers name role timer votes crown term', 'layers terms'],
  ['layers name role crown term list value client', 'layers cluster'],
  ['layers name list value client crown log disk commit', 'layers log'],
  ['layers name role crown term value log index memory disk commit votes link message', 'layers paper'],
  ['layers name list menu', 'layers all'],
  ['show log with currentTerm nextIndex', 'show logs with currentTerm nextIndex'],
  ['show logs n3', 'show server-log n3'],
  ['show nothing with votedFor', 'show cluster with votedFor'],
  ['show inside n3 with replay db-rows', 'show inside n3'],
  ['show wal with rotation snapshot purge db-rows', 'show wal with db-marker purge'],
  ['show revisions n1 city with history', 'show revisions n1 city'],
  ['show log; show revisions n1; show db', 'show logs; show revisions n1 with db-rows; show db with db-tree'],
  ['show wal n1; spotlight rotation replay', 'layers all; show wal n1 with replay; spotlight'],
  ['show db; spotlight db-file', 'layers all; show db; spotlight'],
  ['spotlight countdowns votes; spotlight off', 'layers all; spotlight timers votes; spotlight'],
  ['spotlight off; messages all', 'layers all'],
  ['light log n3; explain disk; explain check', 'layers all; explain timer'],
  ['messages none; messages all', expect.stringMatching(/; messages request answer votes MsgProp /)],
  [
    'set initialCluster=a=http://a:2380, b=http://b:2380',
    'set initialCluster=a=http://a:2380,b=http://b:2380',
  ],
  ['show log; etcdctl put a "show  log # b" # fails', 'show logs; etcdctl put a "show  log # b" # fails'],
])('"%s" becomes "%s", which parses', (lines, expected) => {
  const [block] = listLabBlocks(upgradeStoryPage(parse(story(lines))).blocks)
  expect(block?.lines.map(({ text }) => text).join('; ')).toEqual(expected)
  expect(parseStory(story(lines))).toMatchObject({ ok: true })
})

test.each(LANGS)('the guide in %s needs no migration', (lang) => {
  for (const { name, text } of readGuide(lang).cards.values()) {
    const page = parse(text)
    expect(upgradeStoryPage(page), name).toEqual(page)
  }
})

test.each([
  ['an old view', story('show log'), true],
  ['an old view and a question', story('show log', QUESTION), false],
  ['a question', story('show logs', QUESTION), true],
  ['a question and version 1', withVersion('1', story('crash n1', QUESTION)), false],
  ['a highlight', story('light quorum'), false],
])('whether a story with %s is plain follows its version', (_, text, isPlain) => {
  expect(parseStory(text)).toMatchObject({ value: { outline: { isPlain } } })
})

test('old words are upgraded under an answer, and as a slider’s value', () => {
  const answer = `${QUESTION}\n  ~~~lab\n  show logs n2\n  ~~~\n\n  Look.\n`
  expect(parseStory(story('slider view [log] keys: View; show $view', answer))).toMatchObject({
    value: { outline: { captions: [{ shown: { view: 'logs' } }, { shown: { view: 'server-log' } }] } },
  })
})

test.each([
  [story('light quorum; show log; layers name ring'), 6, '"name ring" is not a set of layers'],
  [story('light quorum; show log; check n1 is down'), 6, '"n1 is down" is not true here'],
  [withVersion('2', story('show log')), 7, '"log" cannot be shown'],
  [withVersion('two', story('show logs')), 2, 'like this: version: 4'],
  [
    `---\nvoice: calm\nversion: 5\n---\n${story('zoom')}`,
    3,
    'has version 5, and this etcdscope reads versions 1 to 4',
  ],
])('error %# names the author’s line', (text, line, message) => {
  expect(checkStory(text, { seed: 1 }).fault).toEqual({
    line,
    text: expect.stringContaining(message) as string,
  })
})

test('a story that fits both versions, and plays only as the first, does so with a warning', () => {
  const text = story(
    'wait until everybody is up; etcdctl put a 1; wait until request from c1 to n1 is on its way',
    QUESTION,
  )
  expect(checkStory(text, { seed: 1 }).notes?.warnings).toEqual([
    { line: 6, text: expect.stringContaining('plays as version 1') as string },
  ])
  expect(checkStory(withVersion('1', text), { seed: 1 }).notes?.warnings).toEqual([])
  expect(checkStory(withVersion('2', text), { seed: 1 }).fault?.line).toBe(9)
})

test.each([
  [4, story('crash n1')],
  [4, `---\nstill: 1\n---\n${story('crash n1', QUESTION)}`.replaceAll('\n', '\r\n')],
  [1, story('show log')],
  [2, story('wait until everybody is up; etcdctl put a new\u00a0york')],
  [3, withVersion('3', story('crash n1'))],
])('a story that plays as version %i plays the same once it names it', (version, text) => {
  const before = playStoryOrThrow(text)
  const named = addStoryVersion(text, before.version)
  expect(named.match(/^version: \d+/gm)).toEqual([`version: ${version}`])
  expect(playStoryOrThrow(named).runs[0]?.recording).toEqual(before.runs[0]?.recording)
})

test('a student’s copy opens, although its deciding line matters only to the solution', () => {
  const text = story('wait until everybody is up; crash n2 # decides; goal n1 is down')
  expect(checkStory(withVersion('4', text), { seed: 1 }).fault).toBeNull()
})
