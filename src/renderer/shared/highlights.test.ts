import { expect, test } from 'vitest'

import type { CaptionHighlights } from './highlights.ts'
import type { Mark } from './mark.ts'
import { createTestFlight, drawTestStage, createHealthyTestWorld } from '../../../tests/support/worlds.ts'

const HIGHLIGHTS: CaptionHighlights = {
  members: ['n1', 'n2'],
  logEnds: ['n2'],
  entries: [
    { member: 'n1', index: 18, term: 3 },
    // One entry is not in the log yet, and the other is there with a different term.
    { member: 'n1', index: 20, term: 3 },
    { member: 'n1', index: 17, term: 4 },
  ],
  writes: [],
  targets: [{ kind: 'client', client: 'c1' }],
}

const marksOf = (highlights: CaptionHighlights | null): readonly Mark[] =>
  drawTestStage(createHealthyTestWorld(5), { highlights, showsIdleClients: true }).marks

test('highlights never dim a member, which would make it look crashed', () => {
  const glyphs = (light: CaptionHighlights | null) =>
    marksOf(light).filter(({ id }) => id.startsWith('member:'))
  expect(glyphs(HIGHLIGHTS)).toEqual(glyphs(null))
})

test('during a caption, a message sent at that exact moment is hidden unless it is highlighted', () => {
  const flight = createTestFlight(7, { type: 'MsgProp' })
  const isDrawn = (highlights: CaptionHighlights | null, at: number): boolean =>
    drawTestStage(createHealthyTestWorld(5), { highlights, flights: [flight], at, restedAt: at }).marks.some(
      ({ id }) => id.startsWith('message:7'),
    )
  const { at } = flight.sent
  expect(isDrawn(null, at)).toBe(true)
  expect(isDrawn(HIGHLIGHTS, at)).toBe(false)
  expect(isDrawn(HIGHLIGHTS, at + 1000)).toBe(true)
  expect(isDrawn({ ...HIGHLIGHTS, targets: [{ kind: 'message', id: 7 }] }, at)).toBe(true)
})

test('brackets surround highlighted clients and the highlighted entries that exist', () => {
  const highlighted = marksOf(HIGHLIGHTS).flatMap(({ id }) => (id.startsWith('highlight:') ? [id] : []))
  expect(highlighted.sort()).toEqual(['highlight:0', 'highlight:entry:n1:18', 'highlight:entry:n2:19'])
})
