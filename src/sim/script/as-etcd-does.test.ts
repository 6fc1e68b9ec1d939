import { describe, expect, test } from 'vitest'

import { play, runFor, told } from '../../../tests/support/play.ts'

/** Each script once took another course here than on real servers (3.4.23). */

describe('a leader beside a slow disk', () => {
  test('sends fewer heartbeats, and never stops sending them', () => {
    const { sim } = play(`set workload=2
wait until healthy
transfer n1
wait 10s
slow-disk n1 700ms
wait 30s`)
    const slow = sim.pos.at - 30_000_000
    const beats = told(sim, 'sent').filter(
      ({ type, from, at }) => type === 'MsgHeartbeat' && from === 'n1' && at > slow,
    )
    const pauses = beats.slice(1).map(({ at }, i) => at - (beats[i]?.at ?? 0))
    expect(beats.length).toBeGreaterThan(30)
    expect(Math.max(...pauses)).toBeLessThan(3_000_000)
  })
})

describe('a connection ends with its process', () => {
  test('a watch goes on when its member is back, and misses nothing', () => {
    const { results, sim } = play(`wait until leader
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
    const again = sim.trace.since(0).flatMap((event) => (event.kind === 'client-again' ? [event.to] : []))
    expect(again).toEqual([null, 'n1'])
  })

  test('a lease that is kept alive outlives the member that was asked to', () => {
    const { out } = play(`wait until leader
etcdctl lease grant 5
etcdctl put held yes --lease=$lease
etcdctl lease keep-alive $lease &
wait 1s
crash n1
wait 20s
etcdctl --endpoints=127.0.0.1:22379,127.0.0.1:32379 get held --print-value-only`)
    expect(out[7]).toBe('yes\n')
  })

  test('a renewal is not lost with a member that was asked to renew and no longer leads', () => {
    const { out, sim } = play(`wait until healthy
transfer n1
wait 2s
etcdctl lease grant 5
etcdctl put held yes --lease=$lease
etcdctl --endpoints=127.0.0.1:22379 lease keep-alive $lease &
wait 1705ms
stop n1
wait 20s
etcdctl --endpoints=127.0.0.1:22379 get held --print-value-only`)
    const deposed = told(sim, 'role').findLast(({ member, from }) => member === 'n1' && from === 'leader')
    const asked = told(sim, 'received').findLast(({ type, to }) => type === 'ClientRequest' && to === 'n1')
    expect(asked).toMatchObject({ from: 'n2' })
    expect(asked?.at).toBeGreaterThan(deposed?.at ?? Infinity)
    expect(out[9]).toBe('yes\n')
  })

  test('an answer that comes after its member crashed does not make the client renew twice as often', () => {
    const { sim } = play(`wait until healthy
transfer n1
wait 2s
etcdctl lease grant 5
etcdctl --endpoints=127.0.0.1:22379,127.0.0.1:32379 lease keep-alive $lease &
wait 1740ms
crash n2
wait 20s`)
    const crashedAt = told(sim, 'crashed')[0]?.at ?? Infinity
    const answers = told(sim, 'received').filter(({ type }) => type === 'ClientReply')
    const late = answers.filter(({ at }) => at > crashedAt && at < crashedAt + 50_000)
    expect(late.map(({ from }) => from)).toContain('n1')
    // Every third part of five seconds.
    expect(answers.filter(({ at }) => at > sim.pos.at - 10_000_000)).toHaveLength(6)
  })

  test('a read is asked of another member, a write ends and its outcome is unknown', () => {
    const { out, sim } = play(`wait until healthy
etcdctl get a &
etcdctl put a 1 &
crash n1
wait 3s`)
    expect(out.slice(1, 3)).toEqual([
      '',
      'Error: rpc error: code = Unavailable desc = transport is closing\n',
    ])
    expect(told(sim, 'client-done').map(({ what, status }) => [what.verb, status])).toEqual([
      ['put', 'lost'],
      ['get', 'ok'],
    ])
  })
})

test('on 3.4 a wall goes unnoticed for five seconds: until then a change of members is tried, and times out', () => {
  const asked = (seconds: number): string | undefined =>
    play(`set release=3.4
wait until healthy
partition n2 n3 | n1
wait ${seconds}s
etcdctl member add n4 --peer-urls=http://127.0.0.1:42380`).out[4]
  expect(asked(3)).toBe('Error: context deadline exceeded\n')
  expect(asked(6)).toBe('Error: etcdserver: unhealthy cluster\n')
})

test('newer releases notice neither a wall nor a frozen process: changes of members are tried, and time out', () => {
  const { out } = play(`set release=3.7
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

test('a wall need not name who has never started', () => {
  const { results } = play(`wait until healthy
etcdctl member add n4 --peer-urls=http://127.0.0.1:42380
partition n1 | n2 n3
wait 2s
etcdctl put color red`)
  expect(results[2]).toMatchObject({ exit: 0, stderr: '' })
  expect(results[4]?.stderr).toBe('Error: context deadline exceeded\n')
})

test('a member that was removed learns it at the first contact, and founds no second cluster', () => {
  const { sim, out } = play(`wait until healthy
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

test.each([6, 7, 9, 10])('a leader that was just elected tells of a lease (seed %i)', (seed) => {
  const { out } = play(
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

test('a write that is refused when it is applied raises the alarm, as one that is refused before does', () => {
  const put = `etcdctl put big ${'x'.repeat(12_000)}`
  const script = ['set quotaBytes=65536', 'wait until leader', 'wait 1s', put, put, put, 'wait 1s']
  const { out } = play([...script, 'etcdctl alarm list'].join('\n'))
  expect(out[5]).toBe('Error: etcdserver: mvcc: database space exceeded\n')
  expect(out[7]).toMatch(/^(memberID:\d+ alarm:NOSPACE\n){3}$/)
})

test('on 3.4 a transaction has no time limit but the server’s', () => {
  const { out, sim } = play(String.raw`set release=3.4
wait until healthy
partition n1 | n2 n3
wait 3s
printf 'ver("a") = "0"\n\nput a yes\n\nget a\n\n' | etcdctl txn --endpoints=127.0.0.1:2379`)
  expect(out[4]).toBe('Error: rpc error: code = Unknown desc = context deadline exceeded\n')
  const [sent] = told(sim, 'client-sent')
  const [done] = told(sim, 'client-done')
  expect((done?.at ?? 0) - (sent?.at ?? 0)).toBe(7_000_000)
})

test('since 3.5 a transaction that no leader was there for is asked again until there is one', () => {
  const { out, sim } = play(String.raw`set release=3.7
wait until healthy
partition n1 | n2 n3
wait 3s
printf 'ver("a") = "0"\n\nput a yes\n\nget a\n\n' | etcdctl txn --endpoints=127.0.0.1:2379 &
wait 16s
heal`)
  expect(out[4]).toContain('SUCCESS')
  expect(told(sim, 'client-again').map(({ unled, to }) => [unled, to])).toEqual([
    [true, 'n1'],
    [true, 'n1'],
  ])
})

test('the workload leaves a member that no longer answers, however many of its requests wait there', () => {
  const { sim } = play(`set workload=4
wait until healthy
transfer n1
wait 3s
cut n2 -> n1
cut n3 -> n1
wait 30s`)
  const last = told(sim, 'client-done').slice(-20)
  expect(last.map(({ status }) => status)).toEqual(last.map(() => 'ok'))
})

test('elections as quick as a round trip break no promise', () => {
  const { broken } = play(
    `set preVote=true
set heartbeatMs=20
set latencyMs=40
set jitterMs=40
set electionMs=100
wait 10s`,
    1,
    5,
  )
  expect(broken).toEqual([])
})

test.each([
  [
    '3.6',
    'watch was canceled (etcdserver: rpc not supported for learner)\nError: watch is canceled by the server\n',
    5,
  ],
  ['3.5', '', 130],
])('a learner of etcd %s says of a watch: %j', (release, said, exit) => {
  const { results } = play(`set release=${release}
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
  expect(results[8]).toMatchObject({ stderr: said, exit })
})

test('a member that starts without a majority answers nobody, not even of itself', () => {
  const { out } = play(`set release=3.7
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

test('a watch ends when its member has known no leader for a while, and a new one is refused', () => {
  const script = `set release=3.7
wait until healthy
transfer n1
wait 1s
etcdctl watch a --endpoints=127.0.0.1:2379 &
crash n2
crash n3
wait 9s
etcdctl watch a -w json --endpoints=127.0.0.1:2379`
  const { results } = play(script)
  const said = 'watch was canceled (etcdserver: no leader)\nError: watch is canceled by the server\n'
  expect(results[4]).toMatchObject({ stdout: '', stderr: said, exit: 5 })
  expect(results[8]).toMatchObject({
    stdout:
      '{"Header":{},"Events":null,"CompactRevision":0,"Canceled":true,"Created":false,"CancelReason":""}\n',
    stderr: said,
    exit: 5,
  })
})

test('without a majority a write ends when its client gives up, and a question about a lease never', () => {
  const { sim, results } = play(`set release=3.7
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

test('the last member cannot be removed, and one that is not there is not found', () => {
  const { out } = play(
    'wait until leader\nwait 1s\netcdctl member remove 1234abcd\netcdctl member remove $n1',
    1,
    1,
  )
  expect(out[2]).toBe('Error: etcdserver: member not found\n')
  expect(out[3]).toBe('Error: etcdserver: re-configuration failed due to not enough started members\n')
})

test('who asks without a time limit gives up after a hundred times seven seconds', () => {
  const { out } = play(`set release=3.7
wait until healthy
crash n2
crash n3
wait 2s
etcdctl role list --endpoints=127.0.0.1:2379 &
wait 695s
wait 15s`)
  expect(out[5]).toBe('Error: rpc error: code = DeadlineExceeded desc = context deadline exceeded\n')
})

test('a leader that is stopped while nobody hears it has one election timeout more for its handover, and breaks no promise', () => {
  const played = Array.from({ length: 12 }, (_, seed) =>
    play(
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
  expect(played.flatMap(({ broken }) => broken)).toEqual([])
  const handsOver = played.filter(({ sim }) =>
    sim.trace.since(0).some(({ kind, at }) => kind === 'transfer' && at > 3_000_000),
  )
  expect(handsOver.length).toBeGreaterThan(0)
})

test('a write that timed out while the leader hung can come after a newer one, and replace it', () => {
  const { out, broken } = play(`set release=3.7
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
  expect(broken).toEqual([])
})

test('who is told to end while somebody watches goes on for seven seconds, but takes no new clients', () => {
  const { sim, out } = play(`set release=3.7
wait until healthy
transfer n1
wait 5s
as c2 etcdctl watch color --endpoints=127.0.0.1:2379 &
wait 1s
stop n1
etcdctl put color red
etcdctl put color blue --endpoints=127.0.0.1:2379 --command-timeout=1s`)
  const [closing] = told(sim, 'closing')
  const [stopped] = told(sim, 'stopped')
  expect(closing).toMatchObject({ member: 'n1', clients: ['c2'] })
  expect((stopped?.at ?? 0) - (closing?.at ?? 0)).toBeGreaterThan(7_000_000)
  expect(out.slice(-2)).toEqual(['OK\n', 'Error: context deadline exceeded\n'])
})

test('who is told to end, and has lost its last listener, ends at once', () => {
  const { sim } = play(`set release=3.7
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
  runFor(sim, 1_000_000)
  sim.apply({ kind: 'stop', member: 'n1' })
  runFor(sim, 2_000_000)
  expect(sim.member('n1').status).toBe('running')
  sim.apply({ kind: 'interrupt', client: 'c2', request: 1 })
  runFor(sim, 500_000)
  expect(sim.member('n1').status).toBe('down')
})

test('a process that hangs while it waits for its listeners ends when it goes on, not before', () => {
  const { sim } = play(`set release=3.7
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
  runFor(sim, 1_000_000)
  sim.apply({ kind: 'stop', member: 'n1' })
  sim.apply({ kind: 'pause', member: 'n1' })
  runFor(sim, 9_000_000)
  expect(sim.member('n1').status).toBe('paused')
  sim.apply({ kind: 'resume', member: 'n1' })
  runFor(sim, 1_000_000)
  expect(sim.member('n1').status).toBe('down')
})
