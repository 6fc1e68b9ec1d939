import { expect, test } from 'vitest'

import { playLabScript } from '../../../../tests/support/play.ts'

/** Grows a cluster from one voter to three, with n1 as its leader. */
const GROW = `set members=1
wait until leader
etcdctl member add n2 --peer-urls=http://127.0.0.1:22380
start n2
wait until healthy
etcdctl member add n3 --peer-urls=http://127.0.0.1:32380
start n3
wait until healthy
transfer n1
wait 1s
etcdctl put k old`

test('a stale read is reported in a cluster that once had a single voter', () => {
  const { rules, results } = playLabScript(`set rulesOff=read-index-confirmation,check-quorum
${GROW}
partition n1 | n2 n3
wait 4s
etcdctl --endpoints=n2 put k new
etcdctl --endpoints=n1 get k`)
  expect(results.at(-1)?.stdout).toBe('k\nold\n')
  expect(rules).toContain('linearizability')
})

test('a write on one disk of three is reported in a cluster that once had a single voter', () => {
  const { rules, results } = playLabScript(`set rulesOff=majority-quorum
${GROW}
partition n1 | n2 n3
etcdctl --endpoints=n1 put k new`)
  expect(results.at(-1)?.exit).toBe(0)
  expect(rules).toContain('durability-of-acknowledged-writes')
})

test('the writes of a single voter need no second disk once the cluster grows', () => {
  expect(playLabScript(GROW.replace('wait until leader', '$&\netcdctl put early 1')).rules).toEqual([])
})
