import { expect, test } from 'vitest'

import { eventsOfKind, playLabScript } from '../../../../tests/support/play.ts'
import type { ReplyFacts } from '../../../model/events/reply.ts'

const SETUP = `set members=3
set workload=0
wait until healthy
transfer n1
wait 1s
etcdctl put a 1
etcdctl put a 2`
const txn = (compare: string, otherwise = ''): string =>
  `printf '${compare}\\n\\nput b 1\\n\\n${otherwise}\\n\\n' | etcdctl txn`

test.each<[string, ReplyFacts]>([
  ['etcdctl get a', {}],
  ['etcdctl get b --prefix', { finding: { kind: 'no-keys' } }],
  ['etcdctl del a', {}],
  ['etcdctl del b', { finding: { kind: 'nothing-deleted' } }],
  ['etcdctl alarm list', { finding: { kind: 'alarms', alarms: [] } }],
  ['etcdctl endpoint status --endpoints=127.0.0.1:2379', { finding: { kind: 'leader' } }],
  ['etcdctl endpoint status --endpoints=127.0.0.1:22379', { finding: { kind: 'not-leader' } }],
  [
    'crash n1\ncrash n3\nwait 3s\netcdctl endpoint status --endpoints=127.0.0.1:22379',
    { finding: { kind: 'no-leader' } },
  ],
  ['etcdctl auth status', { finding: { kind: 'auth-off' } }],
  ['etcdctl lease grant 9\netcdctl lease list', { finding: { kind: 'leases', count: 1 } }],
  ['etcdctl lease timetolive 1a', { finding: { kind: 'lease-expired' } }],
  [txn('value("a") = "2"'), {}],
  [
    txn('value("a") = "1"', 'put b 2'),
    { finding: { kind: 'condition-failed', hasElse: true, isKeyMissing: false } },
  ],
  [txn('value("c") = "1"'), { finding: { kind: 'condition-failed', hasElse: false, isKeyMissing: true } }],
  ['etcdctl get a --rev=9', { failure: 'future-revision' }],
  ['etcdctl compact 3\netcdctl get a --rev=2', { failure: 'compacted' }],
  ['etcdctl compact 3\netcdctl watch a --rev=2', { failure: 'compacted' }],
  ['crash n2\ncrash n3\netcdctl put a 3', {}],
  ['crash n2\ncrash n3\netcdctl put a 3 --command-timeout=20s', { failure: 'server-timeout' }],
  ['etcdctl put log "etcdserver: mvcc: database space exceeded"\netcdctl get log', {}],
])('the last reply to %j has the facts %j', (lines, facts) => {
  const { sim } = playLabScript(`${SETUP}\n${lines}`)
  const { finding, failure } = eventsOfKind(sim, 'client-done').at(-1) ?? expect.unreachable()
  expect({ finding, failure }).toEqual(facts)
})

test('a full db refuses a write, and reports its alarm', () => {
  const fill = `etcdctl put a ${'v'.repeat(30_000)}\nwait 200ms\n`.repeat(4)
  const { sim } = playLabScript(
    `set quotaBytes=65536\n${SETUP}\n${fill}etcdctl alarm list\netcdctl endpoint status`,
  )
  const alarms = { finding: { kind: 'alarms', alarms: ['NOSPACE'] } }
  const replies = eventsOfKind(sim, 'client-done')
  expect(replies.findLast(({ what }) => what.verb === 'put')?.failure).toBe('no-space')
  expect(replies.slice(-2)).toMatchObject([alarms, alarms])
})
