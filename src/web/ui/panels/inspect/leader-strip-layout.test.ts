import { expect, test } from 'vitest'

import type { LogMark } from '../../../../model/server-logs/log-report.ts'
import { listDowntimes } from './leader-strip-layout.ts'

const mark = (kind: LogMark['kind'], seconds: number, member = 'a1'): LogMark => ({
  kind,
  member,
  at: seconds * 1000,
})

test.each([
  ['until its restart', [mark('stop', 1), mark('warning', 2), mark('start', 60)], [[1000, 60_000]]],
  ['to the end', [mark('stop', 1), mark('start', 5, 'b2')], [[1000, Infinity]]],
  ['for no known time if its start is missing', [mark('stop', 1), mark('warning', 60)], []],
])('a stopped member is down %s', (_, marks, downtimes) => {
  expect(listDowntimes({ marks }, 'a1')).toEqual(downtimes)
})
