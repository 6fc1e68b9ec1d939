import { expect, test } from 'vitest'

import type { TimelineMarker } from '../../../model/frames/event-log.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import { buildTrack } from './track.ts'

const at = (time: number) => ({ id: time, at: time, seq: 0 })
const put = (time: number, client: string): TimelineMarker => ({
  ...at(time),
  kind: 'action',
  input: { kind: 'client', client, request: { verb: 'put', key: 'k', value: 'v' }, to: ['n1'] },
})
const build = (...markers: TimelineMarker[]) => buildTrack(markers, 500, (time) => time)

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

test('only the user’s writes get a star, and of two symbols that overlap, the more important one stays', () => {
  const { symbols } = build(
    put(20, USER_CLIENT_NAME),
    put(60, 'app'),
    put(100, USER_CLIENT_NAME),
    { ...at(104), kind: 'action', input: { kind: 'crash', member: 'n1' } },
    { ...at(200), kind: 'elected', member: 'n2', term: 3 },
    { ...at(300), kind: 'wal-file' },
  )
  expect(symbols.map(({ name, x }) => `${name} ${x}`)).toEqual([
    'star 20',
    'cross 104',
    'crown 200',
    'file 300',
  ])
})
