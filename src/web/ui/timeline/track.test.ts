import { expect, test } from 'vitest'

import type { Milestone } from '../../../model/activities/activity.ts'
import { listActivityRows } from '../../../model/activities/rows.ts'
import type { TimelineMarker } from '../../../model/frames/timeline-marker.ts'
import { buildTrack } from './track.ts'

const at = (time: number) => ({ id: time, at: time, seq: 0 })
const build = (...markers: TimelineMarker[]) => buildTrack(markers, [], 500, (time) => time)

test('red covers the leader’s color from each loss of the quorum until it returns, or to the end', () => {
  const { spans } = build(
    { ...at(10), kind: 'lane', member: 'n1', role: 'leader', term: 2, status: 'running' },
    { ...at(100), kind: 'quorum', isLost: true },
    { ...at(200), kind: 'quorum', isLost: false },
    { ...at(300), kind: 'quorum', isLost: true },
  )
  expect(spans).toEqual([
    { from: 10, to: 500, color: 'var(--t2)' },
    { from: 100, to: 200, color: 'var(--bad)' },
    { from: 300, to: 500, color: 'var(--bad)' },
  ])
})

test('each row has a symbol, and of two that overlap, the more important one stays', () => {
  const put = { kind: 'client-sent', client: 'you', what: { verb: 'put' } }
  const milestones = [
    { name: 'request-sent', event: { ...at(20), ...put } },
    { name: 'request-sent', event: { ...at(100), ...put } },
    { name: 'crashed', event: at(104) },
    { name: 'stale-log', event: at(150) },
    { name: 'won', event: { ...at(200), kind: 'election', term: 3 } },
    { name: 'change-sent', event: at(250) },
    { name: 'wal-cut', event: at(300) },
  ].map((one) => ({ ...one, activity: one.event.id, cause: null }) as Milestone)
  const { symbols } = buildTrack([], listActivityRows(milestones), 500, (time) => time)
  expect(symbols.map(({ name, x }) => `${name} ${x}`)).toEqual([
    'star 20',
    'cross 104',
    'rejection 150',
    'crown 200',
    'members 250',
    'file 300',
  ])
})
