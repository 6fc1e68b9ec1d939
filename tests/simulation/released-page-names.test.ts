/** Every name that a built-in page has ever had still leads to a page. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { LANGS } from '../../src/base/lang.ts'
import { figureName } from '../../src/embed/frame-url.ts'
import { migrateLinkParams } from '../../src/migrations/link.ts'
import { migratePageName, migratePageRef, PAGE_SUCCESSORS } from '../../src/migrations/page-names.ts'
import { main } from '../../src/node/cli/main.ts'
import { readGuide } from '../../src/node/read-guide.ts'
import { pageNameToStoryRef } from '../../src/story/story-ref.ts'

const LIST = 'tests/fixtures/released/page-names.txt'
const released = readFileSync(new URL(`../../${LIST}`, import.meta.url), 'utf8')
  .trim()
  .split('\n')

test.each(LANGS)('every released name leads to a page in %s', (lang) => {
  const { cards } = readGuide(lang)
  const lost = released.filter((name) => !cards.has(migratePageName(name)))
  expect(lost, 'give these a successor in src/migrations/page-names.ts').toEqual([])
})

test('every page is in the list of released names', () => {
  const unlisted = [...readGuide('en').cards.keys()].filter((name) => !released.includes(name))
  expect(unlisted, `add these to ${LIST}`).toEqual([])
})

test.each(Object.entries(PAGE_SUCCESSORS))('%s is gone, and the story %s succeeds it', (name, successor) => {
  const { cards } = readGuide('en')
  expect([released.includes(name), cards.has(name), cards.get(successor)?.links]).toEqual([true, false, null])
  expect(migratePageRef(pageNameToStoryRef(name))).toEqual(pageNameToStoryRef(successor))
})

test.each([
  ['scene=two-data-centers', 'lesson=partitions'],
  ['exercise=wal-name&lang=zh', 'lang=zh&lesson=rotation-and-snapshots'],
  ['scene=faq-key-ttl', 'scene=lease-keepalive'],
  ['scene=article-rotation&step=2&until=2&option=3&embed=stage', 'embed=stage&scene=article-snapshot'],
  [
    'playlist=single-server,log-truncation,figure-8&step=2',
    'playlist=single-server,figure-7,figure-8&step=2',
  ],
  ['playlist=log-truncation,figure-7,learner&step=2', 'playlist=figure-7,learner'],
  ['playlist=raft-lecture&scene=log-truncation&step=4', 'playlist=raft-lecture&scene=figure-7'],
  // The reader's own run opens by itself, and a submission stays one.
  ['playlist=raft-lecture&scene=log-truncation&step=4&r=RUN&t=3s', 'r=RUN&t=3s'],
  ['exercise=wal-name&by=Ada&r=RUN', 'exercise=wal-name&by=Ada&r=RUN'],
  ['scene=figure-8&step=3&t=1s', 'scene=figure-8&step=3&t=1s'],
  ['scene=constructor', 'scene=constructor'],
])('#%s opens as #%s', (link, expected) => {
  const params = migrateLinkParams([...new URLSearchParams(link)])
  expect(params.map((param) => param.join('=')).join('&')).toBe(expected)
})

test('a figure of a deleted page has the still of its successor', () => {
  expect(figureName((key) => (key === 'scene' ? 'two-data-centers' : null))).toBe('lesson-partitions')
})

test.each([
  [['story', 'wal-name', '--quick'], /^ok +wal-name {2}WAL rotation and snapshots/],
  [['run', '#playlist=faq-key-ttl,nowhere'], /there is no story "nowhere", so the playlist skips it/],
])('etcdscope %j follows the name', async (args, expected) => {
  let printed = ''
  const print = (text: string): void => void (printed += text)
  expect(await main(args, { out: print, err: print })).toBe(0)
  expect(printed).toMatch(expected)
})
