import { describe, expect, test } from 'vitest'

import { playLabScript, advanceSimBy, eventsOfKind } from '../../../tests/support/play.ts'

/** Regression tests: each script once behaved differently here than on real servers (3.4.23). */

describe('a leader with a slow disk', () => {
  test('sends fewer heartbeats but never stops', () => {
    const { sim } = playLabScript(`set workload=2
wait until healthy
transfer n1
wait 10s
slow-disk n1 700ms
wait 30s`)
    const slow = sim.pos.at - 30_000_000
    const beats = eventsOfKind(sim, 'sent').filter(
      ({ type, from, at }) => type === 'MsgHeartbeat' && from === 'n1' && at > slow,
    )
    const pauses = beats.slice(1).map(({ at }, i) => at - (beats[i]?.at ?? 0))
    expect(beats.length).toBeGreaterThan(30)
    expect(Math.max(...pauses)).toBeLessThan(3_000_000)
  })
})

describe('a connection breaks when its process exits', () => {
  test('a watch resumes when its member is back and misses nothing', () => {
    const { results, sim } = playLabScript(`wait until leader
etcdctl --endpoints=127.0.0.1:2379 watch color &
wait 500ms
etcdctl put color blue
crash n1
wait until leader
etcdctl --endpoints=127.0.0.1:22379,127.0.0.1:32379 put color green
restart n1
wait 5s
etcdctl put color red
wait 1s`)
    expect(results[1]?.stdout).toBe('PUT\ncolor\nblue\nPUT\ncolor\ngreen\nPUT\ncolor\nred\n')
    const again = sim.trace.since(0).flatMap((event) => (event.kind === 'client-retry' ? [event.to] : []))
    expect(again).toEqual([null, 'n1'])
  })

  test('a kept-alive lease survives the crash of the member that served the keep-alives', () => {
    const { out } = playLabScript(`wait until leader
etcdctl lease grant 5
etcdctl put held yes --lease=$lease
etcdctl lease keep-alive $lease &
wait 1s
crash n1
wait 20s
etcdctl --endpoints=127.0.0.1:22379,127.0.0.1:32379 get held --print-value-only`)
    expect(out[7]).toBe('yes\n')
  })

  test('a keep-alive forwarded to a former leader is not lost', () => {
    const { out, sim } = playLabScript(`wait until healthy
transfer n1
wait 2s
etcdctl lease grant 5
etcdctl put held yes --lease=$lease
etcdctl --endpoints=127.0.0.1:22379 lease keep-alive $lease &
wait 1705ms
stop n1
wait 20s
etcdctl --endpoints=127.0.0.1:22379 get held --print-value-only`)
    const deposed = eventsOfKind(sim, 'role').findLast(
      ({ member, from }) => member === 'n1' && from === 'leader',
    )
    const asked = eventsOfKind(sim, 'received').findLast(
      ({ type, to }) => type === 'ClientRequest' && to === 'n1',
    )
    expect(asked).toMatchObject({ from: 'n2' })
    expect(asked?.at).toBeGreaterThan(deposed?.at ?? Infinity)
    expect(out[9]).toBe('yes\n')
  })

  test('a response that arrives after its member crashed does not double the keep-alive rate', () => {
    const { sim } = playLabScript(`wait until healthy
transfer n1
wait 2s
etcdctl lease grant 5
etcdctl --endpoints=127.0.0.1:22379,127.0.0.1:32379 lease keep-alive $lease &
wait 1740ms
crash n2
wait 20s`)
    const crashedAt = eventsOfKind(sim, 'crashed')[0]?.at ?? Infinity
    const replies = eventsOfKind(sim, 'received').filter(({ type }) => type === 'ClientReply')
    const late = replies.filter(({ at }) => at > crashedAt && at < crashedAt + 50_000)
    expect(late.map(({ from }) => from)).toContain('n1')
    // One keep-alive every third of the 5 s TTL.
    expect(replies.filter(({ at }) => at > sim.pos.at - 10_000_000)).toHaveLength(6)
  })

  test('a read is retried on another member, while a write fails with an unknown outcome', () => {
    const { out, sim } = playLabScript(`wait until healthy
etcdctl get a &
etcdctl put a 1 &
crash n1
wait 3s`)
    expect(out.slice(1, 3)).toEqual([
      '',
      'Error: rpc error: code = Unavailable desc = error reading from server: EOF\n',
    ])
    expect(eventsOfKind(sim, 'client-done').map(({ what, status }) => [what.verb, status])).toEqual([
      ['put', 'lost'],
      ['get', 'ok'],
    ])
  })
})

test.each(['3.4', '3.6', '3.7'])(
  'on %s a partition goes unnoticed for five seconds, during which a membership change times out',
  (release) => {
    const asked = (seconds: number): string | undefined =>
      playLabScript(`set release=${release}
wait until healthy
partition n2 n3 | n1
wait ${seconds}s
etcdctl --endpoints=n1 member add n4 --peer-urls=http://127.0.0.1:42380`).out[4]
    expect(asked(3)).toBe('Error: context deadline exceeded\n')
    expect(asked(6)).toBe('Error: etcdserver: unhealthy cluster\n')
  },
)

test('3.7.4 notices neither a partition nor a paused process, and attempts the membership change', () => {
  const { out } = playLabScript(`set release=3.7.4
wait until healthy
partition n1 | n2 n3
wait 6s
etcdctl --endpoints=127.0.0.1:2379 member add n4 --peer-urls=http://127.0.0.1:42380
heal
wait until healthy
pause follower
wait 6s
etcdctl member add n4 --peer-urls=http://127.0.0.1:42380`)
  expect(out[4]).toContain('context deadline exceeded')
  expect(out[9]).toMatch(/^Member [0-9a-f]+ added/)
})

test('a partition need not list a member that has never started', () => {
  const { results } = playLabScript(`wait until healthy
etcdctl member add n4 --peer-urls=http://127.0.0.1:42380
partition n1 | n2 n3
wait 2s
etcdctl put color red`)
  expect(results[2]).toMatchObject({ exit: 0, stderr: '' })
  expect(results[4]?.stderr).toBe('Error: context deadline exceeded\n')
})

test('a removed member learns of its removal on first contact and does not form a second cluster', () => {
  const { sim, out } = playLabScript(`wait until healthy
etcdctl put color green
stop n2
cut n1 -> n3
cut n3 -> n1
wait 5s
stop n1
wait 1s
start n1 --force-new-cluster
wait 3s
restart n2
wait 10s
etcdctl put color red --endpoints=127.0.0.1:2379
etcdctl put color blue --endpoints=127.0.0.1:32379`)
  expect(sim.member('n2').status).toBe('down')
  expect(out.slice(-2)).toEqual(['OK\n', 'Error: context deadline exceeded\n'])
})

test.each([6, 7, 9, 10])('a newly elected leader reports a lease’s TTL (seed %i)', (seed) => {
  const { out } = playLabScript(
    `campaign n1
wait until leader
wait 1s
etcdctl lease grant 60
crash n1
wait until leader
etcdctl lease timetolive $lease`,
    seed,
  )
  expect(out[6]).toMatch(/^lease [0-9a-f]+ granted with TTL\(60s\), remaining\(\d+s\)\n$/)
})

test('a write that exceeds the quota at apply time raises the alarm, like one rejected up front', () => {
  const put = `etcdctl put big ${'x'.repeat(12_000)}`
  const script = ['set quotaBytes=65536', 'wait until leader', 'wait 1s', put, put, put, 'wait 1s']
  const { out } = playLabScript([...script, 'etcdctl alarm list'].join('\n'))
  expect(out[5]).toBe('Error: etcdserver: mvcc: database space exceeded\n')
  expect(out[7]).toMatch(/^(memberID:\d+ alarm:NOSPACE\n){3}$/)
})

test('on 3.4 a transaction has only the server’s timeout', () => {
  const { out, sim } = playLabScript(String.raw`set release=3.4
wait until healthy
partition n1 | n2 n3
wait 3s
printf 'ver("a") = "0"\n\nput a yes\n\nget a\n\n' | etcdctl txn --endpoints=127.0.0.1:2379`)
  expect(out[4]).toBe('Error: rpc error: code = Unknown desc = context deadline exceeded\n')
  const received = eventsOfKind(sim, 'received').find(({ type }) => type === 'ClientRequest')
  const replied = eventsOfKind(sim, 'sent').find(({ type }) => type === 'ClientReply')
  expect((replied?.at ?? 0) - (received?.at ?? 0)).toBe(7_000_000)
})

test('since 3.5 a transaction sent without a leader is retried until there is one', () => {
  const { out, sim } = playLabScript(String.raw`set release=3.7
wait until healthy
partition n1 | n2 n3
wait 3s
printf 'ver("a") = "0"\n\nput a yes\n\nget a\n\n' | etcdctl txn --endpoints=127.0.0.1:2379 &
wait 16s
heal`)
  expect(out[4]).toContain('SUCCESS')
  expect(eventsOfKind(sim, 'client-retry').map(({ why, to }) => [why, to])).toEqual([
    ['no-leader', 'n1'],
    ['no-leader', 'n1'],
  ])
})

test('on 3.5.37 a transaction without a quorum is still waiting after a minute', () => {
  const { results } = playLabScript(String.raw`set release=3.5.37
wait until healthy
crash n2
crash n3
wait 3s
printf '\nput a yes\n\n\n' | etcdctl txn`)
  expect(results.at(-1)?.exit).toBe(124)
})

describe.each(['3.4', '3.7'])('a linearizable read during a failover on %s', (release) => {
  const play = (lines: string) =>
    playLabScript(`set release=${release}
wait until healthy
etcdctl put a 1
crash leader
wait 200ms
${lines}`)

  test('fails, and etcdctl retries it', () => {
    const { out, sim } = play('etcdctl get a --print-value-only')
    expect(out.at(-1)).toBe('1\n')
    expect(eventsOfKind(sim, 'client-retry').map(({ why }) => why)).toEqual(['leader-changed'])
  })

  test('is not retried if it is a transaction', () => {
    const { results } = play(String.raw`printf '\nget a\n\n\n' | etcdctl txn`)
    expect(results.at(-1)?.stderr).toContain('Error: etcdserver: leader changed')
  })

  test('succeeds at once if it was queued behind another', () => {
    const { sim } = play('etcdctl get a &\nwait 100ms\netcdctl get b\nwait 1s')
    expect(eventsOfKind(sim, 'client-retry').map(({ what }) => what)).toMatchObject([{ key: 'a' }])
  })
})

test('the workload leaves an unresponsive member, no matter how many requests are pending on it', () => {
  const { sim } = playLabScript(`set workload=4
wait until healthy
transfer n1
wait 3s
cut n2 -> n1
cut n3 -> n1
wait 30s`)
  const last = eventsOfKind(sim, 'client-done').slice(-20)
  expect(last.map(({ status }) => status)).toEqual(last.map(() => 'ok'))
})

test('an election timeout as short as a round trip violates no invariant', () => {
  const { violations } = playLabScript(
    `set preVote=true
set heartbeatMs=20
set latencyMs=40
set jitterMs=40
set electionMs=100
wait 10s`,
    1,
    5,
  )
  expect(violations).toEqual([])
})

test.each([
  [
    '3.6',
    'watch was canceled (etcdserver: rpc not supported for learner)\nError: watch is canceled by the server\n',
    5,
  ],
  ['3.5', '', 130],
])('a learner on etcd %s responds to a watch with %j', (release, stderr, exit) => {
  const { results } = playLabScript(`set release=${release}
wait until leader
wait 5s
etcdctl member add n4 --learner --peer-urls=http://127.0.0.1:42380
start n4
wait 1s
etcdctl lease grant 60
etcdctl --endpoints=http://127.0.0.1:42379 lease keep-alive $lease
etcdctl --endpoints=http://127.0.0.1:42379 watch x &
wait 1s
interrupt`)
  expect(results[7]?.stdout).toMatch(/^lease [0-9a-f]+ expired or revoked.\n$/)
  expect(results[8]).toMatchObject({ stderr, exit })
})

test('a member that starts without a quorum serves no requests, not even for its own status', () => {
  const { out } = playLabScript(`set release=3.7
wait until healthy
crash n1
crash n2
crash n3
restart n1
wait 3s
etcdctl endpoint status --endpoints=127.0.0.1:2379
restart n2
wait until leader
wait 1s
etcdctl endpoint status --endpoints=127.0.0.1:2379`)
  expect(out[7]).toContain('context deadline exceeded')
  expect(out.at(-1)).toMatch(/^127\.0\.0\.1:2379, /)
})

test('a watch is canceled once its member has had no leader for a while, and a new one is rejected', () => {
  const script = `set release=3.7
wait until healthy
transfer n1
wait 1s
etcdctl watch a --endpoints=127.0.0.1:2379 &
crash n2
crash n3
wait 9s
etcdctl watch a -w json --endpoints=127.0.0.1:2379`
  const { results } = playLabScript(script)
  const stderr = 'watch was canceled (etcdserver: no leader)\nError: watch is canceled by the server\n'
  expect(results[4]).toMatchObject({ stdout: '', stderr, exit: 5 })
  expect(results[8]).toMatchObject({
    stdout:
      '{"Header":{},"Events":null,"CompactRevision":0,"Canceled":true,"Created":false,"CancelReason":""}\n',
    stderr,
    exit: 5,
  })
})

test('without a quorum a write ends at the client’s timeout, and lease timetolive never ends', () => {
  const { sim, results } = playLabScript(`set release=3.7
wait until healthy
transfer n1
wait 1s
etcdctl lease grant 100
crash n2
crash n3
wait 2s
etcdctl put a 1 --command-timeout=12s
etcdctl lease timetolive $lease`)
  expect(results[8]).toMatchObject({ stderr: 'Error: context deadline exceeded\n', exit: 1 })
  const sent = sim.trace.since(0).filter((event) => event.kind === 'client-sent' && event.what.verb === 'put')
  const done = sim.trace.since(0).filter((event) => event.kind === 'client-done' && event.what.verb === 'put')
  expect((done[0]?.at ?? 0) - (sent[0]?.at ?? 0)).toBe(12_000_000)
  expect(results[9]?.exit).toBe(124)
})

test('the last member cannot be removed, and an unknown member is not found', () => {
  const { out } = playLabScript(
    'wait until leader\nwait 1s\netcdctl member remove 1234abcd\netcdctl member remove $n1',
    1,
    1,
  )
  expect(out[2]).toBe('Error: etcdserver: member not found\n')
  expect(out[3]).toBe('Error: etcdserver: re-configuration failed due to not enough started members\n')
})

test('a command without a timeout gives up after 100 attempts of seven seconds', () => {
  const { out } = playLabScript(`set release=3.7
wait until healthy
crash n2
crash n3
wait 2s
etcdctl role list --endpoints=127.0.0.1:2379 &
wait 695s
wait 15s`)
  expect(out[5]).toBe('Error: rpc error: code = DeadlineExceeded desc = context deadline exceeded\n')
})

test('an isolated leader that is stopped gets one more election timeout for the transfer, and violates no invariant', () => {
  const played = Array.from({ length: 12 }, (_, seed) =>
    playLabScript(
      `set preVote=false
wait until leader
transfer n4
wait 1.35s
partition n1 n2 n3 n5 | n4
wait 1.7s
stop n4
wait 3s`,
      seed,
      5,
    ),
  )
  expect(played.flatMap(({ violations }) => violations)).toEqual([])
  const withTransfer = played.filter(({ sim }) =>
    sim.trace.since(0).some(({ kind, at }) => kind === 'transfer' && at > 3_000_000),
  )
  expect(withTransfer.length).toBeGreaterThan(0)
})

test('a write that timed out while the leader was paused can be applied after a newer one and overwrite it', () => {
  const { out, violations } = playLabScript(`set release=3.7
wait until healthy
transfer n1
wait 5s
pause n1
etcdctl put k old --endpoints=127.0.0.1:22379
etcdctl put k new --endpoints=127.0.0.1:32379
resume n1
wait 2s
etcdctl get k --endpoints=127.0.0.1:32379`)
  expect(out.filter((text) => text !== '')).toEqual([
    'Error: context deadline exceeded\n',
    'OK\n',
    'k\nold\n',
  ])
  expect(violations).toEqual([])
})

test('a member stopped with an open watch runs for seven more seconds but accepts no new clients', () => {
  const { sim, out } = playLabScript(`set release=3.7
wait until healthy
transfer n1
wait 5s
as c2 etcdctl watch color --endpoints=127.0.0.1:2379 &
wait 1s
stop n1
etcdctl put color red
etcdctl put color blue --endpoints=127.0.0.1:2379 --command-timeout=1s`)
  const [closing] = eventsOfKind(sim, 'closing')
  const [stopped] = eventsOfKind(sim, 'stopped')
  expect(closing).toMatchObject({ member: 'n1', clients: ['c2'] })
  expect((stopped?.at ?? 0) - (closing?.at ?? 0)).toBeGreaterThan(7_000_000)
  expect(out.slice(-2)).toEqual(['OK\n', 'Error: context deadline exceeded\n'])
})

test('a stopping member exits as soon as its last stream closes', () => {
  const { sim } = playLabScript(`set release=3.7
wait until healthy`)
  const watch = {
    verb: 'watch',
    key: 'color',
    revision: 0,
    prevKv: false,
    filters: [],
    progressNotify: false,
  } as const
  sim.apply({ kind: 'client', client: 'c2', request: watch, to: ['n1'] })
  advanceSimBy(sim, 1_000_000)
  sim.apply({ kind: 'stop', member: 'n1' })
  advanceSimBy(sim, 2_000_000)
  expect(sim.member('n1').status).toBe('running')
  sim.apply({ kind: 'interrupt', client: 'c2', request: 1 })
  advanceSimBy(sim, 500_000)
  expect(sim.member('n1').status).toBe('down')
})

test('a process paused while draining its streams exits only after it resumes', () => {
  const { sim } = playLabScript(`set release=3.7
wait until healthy`)
  const watch = {
    verb: 'watch',
    key: 'color',
    revision: 0,
    prevKv: false,
    filters: [],
    progressNotify: false,
  } as const
  sim.apply({ kind: 'client', client: 'c2', request: watch, to: ['n1'] })
  advanceSimBy(sim, 1_000_000)
  sim.apply({ kind: 'stop', member: 'n1' })
  sim.apply({ kind: 'pause', member: 'n1' })
  advanceSimBy(sim, 9_000_000)
  expect(sim.member('n1').status).toBe('paused')
  sim.apply({ kind: 'resume', member: 'n1' })
  advanceSimBy(sim, 1_000_000)
  expect(sim.member('n1').status).toBe('down')
})
