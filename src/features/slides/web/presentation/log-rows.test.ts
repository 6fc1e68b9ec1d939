import { expect, test } from 'vitest'

import type { TraceEvent } from '../../../../model/events/trace.ts'
import { fixtureEntries, fixtureWorld } from '../../../../web/ui/panels/log/log-fixtures.ts'
import { buildPresentationLogRows } from './log-rows.ts'

const truncatedEntry = {
  index: 20,
  term: 2,
  kind: 'put',
  key: 'color',
  value: 'blue',
  subject: '',
  bytes: 9,
} as const
const truncation: TraceEvent = {
  kind: 'truncated',
  member: 'n3',
  from: 20,
  last: 20,
  oldTerm: 2,
  newTerm: 3,
  entries: [truncatedEntry],
  id: 7,
  at: 5000,
  seq: 0,
  cause: -1,
}

test('the presentation log shows the newest rows and the entries truncated since the previous caption', () => {
  const rows = (since: number) =>
    buildPresentationLogRows(fixtureWorld(), fixtureEntries(), [truncation], since, 4)
  expect(rows(4000).map(({ index }) => index)).toEqual([20, 21, 22])
  expect(rows(4000)[0]?.truncated.get('n3')).toBe(truncatedEntry)
  expect(rows(6000).map(({ index, truncated: { size } }) => [index, size])).toEqual([
    [19, 0],
    [20, 0],
    [21, 0],
    [22, 0],
  ])
})
