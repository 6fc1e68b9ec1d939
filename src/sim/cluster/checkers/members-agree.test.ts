import { expect, it } from 'vitest'

import { playLabScript } from '../../../../tests/support/play.ts'

const SETUP = 'set release=3.7\ncampaign n1\nwait 1s'

it('detects a member that starts with different keys after a stale data dir lost a write', () => {
  const { violations, rules } = playLabScript(`${SETUP}
copy-dir n3 as A
partition n1 n3 | n2
etcdctl put color red
wait 300ms
crash n1
crash n3
restore-dir n3 A
restart n3
heal
wait 4s
etcdctl put shape round --endpoints=127.0.0.1:22379
wait 300ms
restart n1`)
  expect(rules).toEqual(['members-agree'])
  expect(violations).toEqual(['n2 and n1 hold different data at revision 2.'])
})

it('allows a cluster restored from a backup to reuse revisions', () => {
  const each = (line: string): string => ['n1', 'n2', 'n3'].map((name) => line.replace('*', name)).join('\n')
  const { rules, out } = playLabScript(`${SETUP}
etcdctl snapshot save a.db
etcdctl put color red
${each('stop *')}
${each('restore * from a.db')}
${each('start *')}
wait until leader
etcdctl put shape round`)
  expect(out.at(-1)).toBe('OK\n')
  expect(rules).toEqual([])
})
