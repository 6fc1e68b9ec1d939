import { expect, test } from 'vitest'

import { createStaticSession } from '../../../../../tests/support/static-session.tsx'
import { createTestMemberView, createTestWorld } from '../../../../../tests/support/worlds.ts'
import type { DrawnItem } from '../../../../renderer/graphics/mark.ts'
import { findItemAt, getIndexBounds, listColumnIndexes, openLogItem } from './log-navigation.ts'

const item = (x: number, fields: Partial<DrawnItem>): DrawnItem => ({
  id: `${x}`,
  kind: 'entry',
  member: 'n1',
  box: { x, y: 0, width: 10, height: 10 },
  ...fields,
})
const entry = (x: number, index: number) => item(x, { entry: { index, term: 2 } })
const fold = (x: number, first: number, last: number) => item(x, { kind: 'fold', range: { first, last } })
const ITEMS = [fold(0, 1, 8), entry(26, 10), entry(13, 9), entry(60, 9), item(80, { kind: 'member' })]

test('a click hits the nearest entry or fold that is less than 3 pixels away', () => {
  const hits = [5, 24, 25, 38, 39, 85].map((x) => findItemAt({ x, y: 5 }, ITEMS)?.id)
  expect(hits).toEqual(['0', '13', '26', '26', undefined, undefined])
})

test('each drawn index has one column, in ascending order', () => {
  expect(listColumnIndexes(ITEMS)).toEqual([9, 10])
})

test('the index bounds span all logs that have an entry', () => {
  const log = (firstIndex: number, index: number) =>
    createTestMemberView('n1', { firstIndex, last: { index, term: 1 } })
  expect(getIndexBounds(createTestWorld([log(1, 0), log(5, 5), log(7, 12)]))).toEqual({ first: 5, last: 12 })
})

test.each([
  ['an entry selects it', entry(0, 9), { selection: { kind: 'entry', member: 'n1', index: 9, term: 2 } }],
  ['an older fold scrolls to its end', fold(0, 1, 8), { logsEnd: 8 }],
  ['a newer fold scrolls a few columns into it', fold(0, 11, 30), { logsEnd: 14 }],
])('opening %s', (_, opened, view) => {
  const session = createStaticSession()
  openLogItem(session, opened, ITEMS)
  expect(session.store.getState().view).toMatchObject(view)
})
