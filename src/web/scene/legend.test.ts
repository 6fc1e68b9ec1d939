import { expect, test } from 'vitest'

import { getMessageGlyph } from './message-glyphs.ts'
import { memberLegendEntries, faultLegendIcons, messageLegendEntries } from './legend.ts'
import { FIXTURE_SCENE_TEXTS } from '../../../tests/support/worlds.ts'

test('every member state has a distinct legend icon', () => {
  const icons = memberLegendEntries(FIXTURE_SCENE_TEXTS)
  const drawn = icons.map(({ marks }) => JSON.stringify(marks.map((mark) => ({ ...mark, id: '' }))))
  expect(new Set(drawn).size).toBe(icons.length)
  expect(icons.map(({ role }) => role)).toEqual(
    expect.arrayContaining(['leader', 'follower', 'candidate', 'learner', 'paused', 'down', 'removed']),
  )
})

test('every message glyph appears in the legend', () => {
  const kinds = [
    'MsgHeartbeat',
    'MsgApp',
    'MsgVote',
    'MsgPreVote',
    'MsgSnap',
    'MsgReadIndex',
    'MsgTimeoutNow',
    'ClientRequest',
  ] as const
  const glyphs = new Set(kinds.map((type) => getMessageGlyph({ type, reads: false }).glyph))
  const icons = messageLegendEntries()
  expect(glyphs.size).toBe(icons.length)
  expect(icons.every(({ marks }) => marks.every((one) => one.length > 0))).toBe(true)
})

test('a dropped message looks different from a delayed one', () => {
  const { delayed, dropped } = faultLegendIcons()
  expect(dropped.some((mark) => mark.rotate !== 0)).toBe(true)
  expect(delayed.some((mark) => mark.id.endsWith('clock'))).toBe(true)
})
