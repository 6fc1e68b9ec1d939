import { expect, test } from 'vitest'

import { loadTexts, texts } from '../src/i18n/texts.ts'
import { EVERYTHING, type Sign } from '../src/protocol/view/signs.ts'
import { isCutOff } from '../src/scene/stage-scene.ts'
import { stillScene } from '../src/scene/still-scene.ts'
import { entryKey, EntryTexts } from '../src/session/store/entry-texts.ts'
import { parseShown, SHOWN_WORDS } from '../src/story/shown.ts'
import { calmAt, SIGN_TABLE, wholeAt } from '../src/ui/kit/sign-table.ts'
import { FIGURES } from '../src/ui/lens/subject/Subject.tsx'
import { sceneTexts } from '../src/ui/stage/scene-words.ts'
import { stillsOf } from '../src/worker/guide/stills.ts'
import { ourStory } from './played.ts'

const STAGES = [
  { width: 1366, height: 531 },
  { width: 390, height: 399 },
]

test('where the table brings a sign, the picture has its word, on a desk and on a phone', async () => {
  await loadTexts('zh')
  for (const [page, all] of Object.entries(SIGN_TABLE)) {
    // The line of time is no mark of the picture.
    const rows = all.filter(({ brings }) => brings !== undefined && brings !== 'time')
    if (rows.length === 0) continue
    const stills = stillsOf(ourStory(page))
    for (const { stop } of rows) {
      const [still, shown] = [stills[stop - 1]!, calmAt(page, stop - 1)!]
      for (const size of STAGES)
        for (const lang of ['en', 'zh'] as const) {
          const marks = stillScene(still, null, size, sceneTexts(texts(lang), [], shown), shown)
          const isExplained = marks.some(({ id }) => id === 'meaning:word' || id === 'brace:0:does')
          expect(isExplained, `${page} ${stop}, ${size.width}, ${lang}`).toBe(true)
        }
    }
  }
})

test('the lessons draw no sign that they have not brought', () => {
  // These are words themselves. `disk` is a way of drawing the log, and is explained once an entry is on one.
  const known = new Set<Sign>(['name', 'value', 'client'])
  for (const rows of Object.values(SIGN_TABLE))
    for (const [i, { draws, brings }] of rows.entries()) {
      if (brings !== undefined) known.add(brings)
      const early = rows[i + 1]?.brings === 'disk' ? 'disk' : null
      expect(draws.filter((sign) => !known.has(sign) && sign !== early)).toEqual([])
    }
})

test('a later story explains each sign once, and none to whoever knows them', () => {
  const { stops } = ourStory('lesson-the-life-of-a-write')
  const signs = wholeAt(stops, []).flatMap(({ explains }) => explains ?? [])
  expect(signs).toEqual(['log', 'disk', 'commit'])
  expect(wholeAt(stops, signs)).toEqual(stops.map(() => EVERYTHING))
})

test('all that a story may show has a figure, or is a lens', () => {
  const without = SHOWN_WORDS.filter((words) => !(parseShown(words.split(' '))!.what in FIGURES))
  expect(without).toEqual(['runs', 'console', 'logs n1', 'nothing'])
})

test('a leader with a majority of its own list of members is not called cut off', () => {
  const { world } = stillsOf(ourStory('two-majorities-at-once'))[1]!
  const leaders = world.members.filter(({ role }) => role === 'leader')
  expect(leaders.map((one) => isCutOff(one, world))).toEqual([false, false])
})

test('two entries of one index and term are told apart by who has them', () => {
  const put = (member: string, value: string) =>
    ({ index: 9, term: 2, kind: 'put', key: 'color', value, subject: '', bytes: 9, member }) as const
  const known = EntryTexts.NONE.with([put('n1', 'blue')])
    .with([put('n4', 'red'), put('n2', 'blue')])
    .with([put('n3', 'red')])
  const values = ['n1', 'n2', 'n3', 'n4'].map((member) => known.get(entryKey(9, 2), member)?.value)
  expect(values).toEqual(['blue', 'blue', 'red', 'red'])
})
