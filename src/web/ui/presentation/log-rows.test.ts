import { expect, test } from 'vitest'

import type { TraceEvent } from '../../../model/events/trace.ts'
import { demoEntries, demoWorld } from '../panels/log/log-demo.ts'
import { logRows } from './log-rows.ts'

const gone = { index: 20, term: 2, kind: 'put', key: 'color', value: 'blue', subject: '', bytes: 9 } as const
const struck: TraceEvent = {
  kind: 'truncated',
  member: 'n3',
  from: 20,
  last: 20,
  oldTerm: 2,
  newTerm: 3,
  entries: [gone],
  id: 7,
  at: 5000,
  seq: 0,
  cause: -1,
}

test('a lecture hall sees the newest lines, and what was struck since the last sentence', () => {
  const rows = (since: number) => logRows(demoWorld(), demoEntries(), [struck], since, 4)
  expect(rows(4000).map(({ index }) => index)).toEqual([20, 21, 22])
  expect(rows(4000)[0]?.struck.get('n3')).toBe(gone)
  expect(rows(6000).map(({ index, struck: { size } }) => [index, size])).toEqual([
    [19, 0],
    [20, 0],
    [21, 0],
    [22, 0],
  ])
})
