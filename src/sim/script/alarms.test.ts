import { describe, expect, test } from 'vitest'

import { playLabScript, advanceSimBy, eventsOfKind } from '../../../tests/support/play.ts'

describe('the periodic corruption check', () => {
  const CHECKED = `set release=3.7
set autoStart=false
${['n1', 'n2', 'n3'].map((name) => `etcd --name ${name} --corrupt-check-time=3s`).join('\n')}
wait until healthy
transfer n1
wait 1s
etcdctl put a 1
etcdctl put a 2
etcdctl put a 3
wait 1s`

  test('on a stalled leader raises no alarm, even though the others have since written and compacted', () => {
    const { sim, out } = playLabScript(`${CHECKED}
slow-disk n1 20s
etcdctl put z z --endpoints=127.0.0.1:2379 &
wait 5s
etcdctl put a 4 --endpoints=127.0.0.1:22379
etcdctl compact 3 --endpoints=127.0.0.1:22379
slow-disk n1 0ms
wait 25s`)
    expect(out).toContain('compacted revision 3\n')
    expect(eventsOfKind(sim, 'alarm')).toEqual([])
    expect(sim.member('n1').server?.corruptionCheck).toBeNull()
  })

  test('raises an alarm for a follower whose revision is ahead of the leader’s', () => {
    const { sim } = playLabScript(`${CHECKED}\nwait 4s`)
    expect(eventsOfKind(sim, 'alarm')).toEqual([])
    sim.member('n2').server!.kv.rev += 1
    advanceSimBy(sim, 4_000_000)
    expect(eventsOfKind(sim, 'alarm')).toMatchObject([{ subject: 'n2', raised: true }])
  })
})

describe('three members that have filled a quota of 150,000 bytes', () => {
  const FULL = `set release=3.7
set quotaBytes=150000
wait until healthy
${`etcdctl put big ${'x'.repeat(12_000)}\n`.repeat(14)}wait 1s`

  test('are each reported unhealthy with three alarms', () => {
    const { out } = playLabScript(`${FULL}\netcdctl endpoint health`)
    expect(out.at(-1)?.match(/Active Alarm\(s\): (NOSPACE ){3}\n/g)).toHaveLength(3)
  })

  test('accept a put after delete, compact, alarm disarm and defrag', () => {
    const revision = playLabScript(FULL).sim.member('n1').server!.kv.rev + 1
    const { out } = playLabScript(`${FULL}
etcdctl put small 1
etcdctl del big
etcdctl compact ${revision}
etcdctl alarm disarm
etcdctl defrag
etcdctl put small 1
etcdctl alarm list`)
    expect(out.at(-7)).toContain('database space exceeded')
    expect(out.slice(-2)).toEqual(['OK\n', ''])
  })
})
