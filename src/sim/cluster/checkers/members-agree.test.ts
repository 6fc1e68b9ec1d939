import { expect, it } from 'vitest'

import { play } from '../../../../tests/support/play.ts'

const BEGUN = 'set release=3.7\ncampaign n1\nwait 1s'

it('sees that a member holds other keys when it starts, after an old disk has cost a write', () => {
  const { broken, rules } = play(`${BEGUN}
copy-dir n3 as A
partition n1 n3 | n2
etcdctl put color red
wait 300ms
crash n1
crash n3
put-back n3 A
restart n3
heal
wait 4s
etcdctl put shape round --endpoints=127.0.0.1:22379
wait 300ms
restart n1`)
  expect(rules).toEqual(['members-agree'])
  expect(broken).toEqual(['revision 2 is not the same on n2 and on n1'])
})

it('lets a cluster begin its revisions anew from a backup', () => {
  const each = (line: string): string => ['n1', 'n2', 'n3'].map((name) => line.replace('*', name)).join('\n')
  const { rules, out } = play(`${BEGUN}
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
