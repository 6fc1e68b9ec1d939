import { describe, expect, test } from 'vitest'

import { Membership } from '../../src/etcd/server/membership/membership.ts'
import { raftInputHandlers } from '../../src/sim/cluster/inputs/raft.ts'
import { playLabScript, eventsOfKind } from '../support/play.ts'

/**
 * Tests of a member that stalls while the others continue, matching behavior observed on real servers (3.5.33, 3.7.1,
 * 3.7.4).
 */

const STUCK_LEADER = `set members=3
set release=3.5
wait until healthy
transfer n1
wait 1s
slow-disk n1 25s
as c1 etcdctl put z z --endpoints=127.0.0.1:2379 &
wait 5s
`

describe('a leader whose fsync outlasts the next election', () => {
  test('keeps reporting itself as leader in its old term, so two members appear to lead', () => {
    const { out, sim } = playLabScript(`${STUCK_LEADER}etcdctl endpoint status`)
    const lines = (out.at(-1) ?? '').trim().split('\n')
    const rows = lines.map((row) => row.split(', ')).map((row) => ({ leads: row[4], term: Number(row[6]) }))
    const term = rows[0]?.term ?? 0
    expect(rows[0]?.leads).toBe('true')
    expect(rows.filter(({ leads }) => leads === 'true')).toHaveLength(2)
    expect(rows.slice(1).map((row) => row.term)).toEqual([term + 1, term + 1])
    const [n1, n2] = [sim.member('n1').server, sim.member('n2').server]
    expect(n1?.isLeader).toBe(true)
    expect(n1?.committed).toBeLessThan(n2?.committed ?? 0)
  })

  test('does not revoke a lease that is kept alive elsewhere, since 3.5', () => {
    const held = (release: string): string | undefined =>
      playLabScript(`set release=${release}
wait until healthy
transfer n1
wait 1s
etcdctl lease grant 6 --endpoints=127.0.0.1:22379
etcdctl put lock me --lease=$lease --endpoints=127.0.0.1:22379
etcdctl lease keep-alive $lease --endpoints=127.0.0.1:22379 &
wait 3s
slow-disk n1 20s
etcdctl put x 1 --endpoints=127.0.0.1:2379 &
wait 30s
slow-disk n1 0ms
wait 22s
etcdctl get lock --endpoints=127.0.0.1:22379`).out.at(-1)
    expect(held('3.7')).toBe('lock\nme\n')
    expect(held('3.4')).toBe('')
  })
})

test('a keep-alive that reaches a former leader seconds late is forwarded to the new leader in time', () => {
  const { out, violations } = playLabScript(`set release=3.7
wait until healthy
transfer n1
wait 1s
etcdctl lease grant 8
etcdctl put mine yes --lease=$lease
as c2 etcdctl lease keep-alive $lease --endpoints=127.0.0.1:32379 &
wait 1s
latency n2 -> n1 4s
latency n3 -> n1 4s
wait 20s
etcdctl get mine --print-value-only --endpoints=127.0.0.1:32379`)
  expect(out.at(-1)).toBe('yes\n')
  // A pre-vote granted before the new leader was elected still counts, however late it arrives.
  expect(violations).toEqual([])
})

test('a member without a quorum reports the term of its last applied entry, however often it campaigns', () => {
  const { out, sim } = playLabScript(`set release=3.5
set preVote=false
wait until healthy
pause n1
pause n3
wait 8s
etcdctl --endpoints=127.0.0.1:22379 endpoint status -w json`)
  const applied = sim.member('n2').server
  expect(applied?.node.currentTerm).toBeGreaterThan(5)
  expect(out.at(-1)).toContain('"raftTerm":2,')
})

test('a lease’s TTL runs on the leader’s clock, like its heartbeats', () => {
  const { out } = playLabScript(`wait until healthy
transfer n1
wait 1s
etcdctl lease grant 10
clock n1 300%
wait 1500ms
etcdctl lease timetolive $lease
wait 4s
etcdctl lease timetolive $lease`)
  expect(out[6]).toMatch(/remaining\([56]s\)/)
  expect(out.at(-1)).toContain('already expired')
})

test.each(['3.4', '3.7'])(
  'on %s a leader with a slow disk knows a lease just granted through another member',
  (release) => {
    const { out } = playLabScript(`set release=${release}
set workload=20
wait until leader
transfer n1
wait 1s
slow-disk n1 500ms
wait 2s
etcdctl lease grant 60 --endpoints=127.0.0.1:22379
etcdctl lease keep-alive $lease --once --endpoints=127.0.0.1:22379
etcdctl lease grant 60 --endpoints=127.0.0.1:22379
etcdctl lease timetolive $lease --endpoints=127.0.0.1:22379`)
    expect(out.at(-3)).toContain('keepalived with TTL(60)')
    expect(out.at(-1)).toContain('granted with TTL(60s)')
  },
)

test.each([
  ['3.4', 'lock lost on init'],
  ['3.5', 'mutex: session is expired'],
])(
  'on %s a client stalled past its lease waits for its turn at the lock, then fails with: %s',
  (release, error) => {
    const waits = `set release=${release}
set members=1
wait until healthy
as c1 etcdctl lock --ttl=10 job &
wait 1s
as c2 etcdctl lock --ttl=5 job &
wait 1s
stall c2
wait 10s
stall c2 off
wait 2s
`
    const second = (script: string): string | undefined => playLabScript(script).results[5]?.stderr
    expect(second(waits)).not.toContain(error)
    expect(second(`${waits}interrupt c1\nwait 1s`)).toBe(`Error: ${error}\n`)
  },
)

test('a client waiting for a lock on a stalled leader stops keep-alives once its session has expired', () => {
  const { results } = playLabScript(`set release=3.6
wait until healthy
transfer n1
wait 1s
as c3 etcdctl lock door --endpoints=127.0.0.1:2379 &
wait 500ms
as c4 etcdctl lock door --endpoints=127.0.0.1:2379 &
wait 1500ms
slow-disk n1 10s
as c5 etcdctl put x 1 --endpoints=127.0.0.1:2379 &
wait 17s
slow-disk n1 4ms
wait 6s`)
  expect(results[6]).toMatchObject({ stdout: '', stderr: 'Error: mutex: session is expired\n' })
})

test('a leader transfers leadership only to a voter in its own member list, even if that list is stale', () => {
  const { sim } = playLabScript('wait until healthy\ntransfer n1\nwait 1s')
  const validateTransfer = () =>
    raftInputHandlers.transfer.validate(sim.cluster, { kind: 'transfer', member: 'n2' })
  expect(validateTransfer()).toBeNull()
  const server = sim.member('n1').server!
  const members = server.membership.members.map((one) => ({ ...one, isLearner: one.name === 'n2' }))
  server.membership = Membership.of(members, [])
  expect(validateTransfer()).toEqual({ why: 'no-vote', member: 'n2' })
})

test('a stalled, deposed leader does not report a learner as not ready, because it no longer tracks progress', () => {
  const { out } = playLabScript(`set release=3.6
wait until healthy
transfer n1
wait 1s
etcdctl member add n4 --learner --peer-urls=http://127.0.0.1:42380
start n4
wait 2s
slow-disk n1 20s
as c2 etcdctl put a 1 --endpoints=127.0.0.1:2379 &
wait 4s
etcdctl member promote $n4 --endpoints=127.0.0.1:2379`)
  expect(out.at(-1)).toContain('context deadline exceeded')
})

test('the server’s request timeout is five seconds plus two election timeouts', () => {
  // The 3.4 client reports the server's timeout. Newer ones retry until their own deadline.
  const { sim } = playLabScript(`set release=3.4
set electionMs=5000
wait until leader
wait 1s
transfer n1
wait 1s
partition n1 | n2 n3
etcdctl put a 1 --endpoints=127.0.0.1:2379 --command-timeout=60s`)
  const received = eventsOfKind(sim, 'received').findLast(({ type }) => type === 'ClientRequest')
  const replied = eventsOfKind(sim, 'sent').findLast(({ type }) => type === 'ClientReply')
  expect((replied?.at ?? 0) - (received?.at ?? 0)).toBe(15_000_000)
})

test('a connection’s five-second age is measured on the checking member’s clock, even if its speed changed', () => {
  const { sim } = playLabScript('wait 3s\nclock n1 200%\nwait 100ms')
  expect([sim.connectionHealthyAt('n1', 'n2'), sim.connectionHealthyAt('n2', 'n1')]).toEqual([
    4_000_000, 5_000_000,
  ])
})

test('a slow clock on another member does not excuse a stalled leader revoking a lease early', () => {
  const { violations } = playLabScript(`set release=3.5.12
wait until healthy
transfer n1
wait 1s
clock n3 99%
etcdctl lease grant 5
slow-disk n1 12s
as c3 etcdctl put a 1 --endpoints=127.0.0.1:2379 &
wait 3s
as c2 etcdctl lease keep-alive $lease --endpoints=127.0.0.1:22379 &
slow-disk n1 4ms
wait 14s`)
  expect(violations).toEqual([expect.stringContaining('was revoked')])
})

describe('a partitioned member', () => {
  const runIsolated = (release: string, line: string) =>
    playLabScript(`set release=${release}
wait until healthy
transfer n1
wait 6s
etcdctl lease grant 100
partition n1 n2 | n3
wait 12s
etcdctl ${line} --endpoints=127.0.0.1:32379`)
  const errorOf = (release: string, line: string) => runIsolated(release, line).results.at(-1)?.stderr

  test.each(['3.4', '3.7'])('on %s rejects a single keep-alive because it has no leader', (release) => {
    expect(errorOf(release, 'lease keep-alive --once $lease')).toContain('Error: etcdserver: no leader')
  })

  test('notices that it is isolated on 3.5.37, but not on 3.5.36', () => {
    const add = 'member add n4 --peer-urls=http://127.0.0.1:42380'
    expect(errorOf('3.5.37', add)).toContain('unhealthy cluster')
    expect(errorOf('3.5.36', add)).toContain('context deadline exceeded')
  })
})

describe('a wiped member that starts behind a partition', () => {
  const healAfter = (lines: string) =>
    playLabScript(`set release=3.5.37
wait until healthy
transfer n3
wait 1s
etcdctl put a red
wait 1s
crash n1
partition n1 | n2 n3
wipe n1
restart n1
wait 4s
${lines}
heal
wait 5s
etcdctl put a green --endpoints=n1`)

  test('panics at a heartbeat from the leader that knew its old log', () => {
    expect(eventsOfKind(healAfter('wait 4s').sim, 'stopped').at(-1)).toMatchObject({
      member: 'n1',
      text: expect.stringMatching(/^panic: tocommit\(\d+\) is out of range \[lastIndex\(3\)\]/) as string,
    })
  })

  // Measured on 3.5.37, on a network that rejects packets. See docs/decisions/etcd.md for one that drops them.
  test('catches up if that leader has stepped down', () => {
    expect(healAfter('pause n2\nwait 4s').out.at(-1)).toBe('OK\n')
  })
})

test('a paused server times out no request, so a write with a long timeout is applied once', () => {
  const { out, results } = playLabScript(`set release=3.7
pause n1
wait 3s
etcdctl put a 1 --command-timeout=30s --endpoints=127.0.0.1:2379 &
wait 16s
resume n1
wait 3s
etcdctl get a -w fields`)
  expect(results.map(({ stderr }) => stderr).join('')).toBe('')
  expect(out.at(-1)).toContain('"Version" : 1\n')
})

describe('a paused leader', () => {
  const N1 = '--endpoints=127.0.0.1:2379'
  const N2 = '--endpoints=127.0.0.1:22379'
  /** Returns the output of the first line that contains `text`, in a run where n1 leads when `script` begins. */
  const play = (script: string, seed = 1): ((text: string) => string) => {
    const { results, violations } = playLabScript(`wait until healthy\ntransfer n1\nwait 1s\n${script}`, seed)
    expect(violations).toEqual([])
    return (text) => {
      const result = results.find(({ line }) => line.includes(text))
      return `${result?.stdout}${result?.stderr}`
    }
  }

  test('answers waiting queries as a follower on odd seeds, and from its old state on even ones', () => {
    const outcomes = [1, 2].map((seed) => {
      const outputOf = play(
        `etcdctl lease grant 5
pause n1
wait 4s
etcdctl lease timetolive $lease ${N1} &
etcdctl endpoint status --command-timeout=30s ${N1} &
wait 14500ms
resume n1
wait 3s`,
        seed,
      )
      const ttl = /remaining\(.*\)|already expired/.exec(outputOf('timetolive'))?.[0]
      return `${ttl}, leader: ${/true|false/.exec(outputOf('endpoint status'))?.[0]}`
    })
    expect(outcomes).toEqual(['already expired, leader: false', 'remaining(-13s), leader: true'])
  })

  // Measured on 3.4.23, 3.5.37, 3.6.17 and 3.7.4.
  test('holds a forwarded request for seven seconds; then a query is retried, and a single keep-alive fails', () => {
    const outputOf = play(`etcdctl lease grant 100
pause n1
etcdctl lease timetolive $lease ${N2} &
etcdctl lease keep-alive $lease --once ${N2} &
wait 8s`)
    expect(outputOf('timetolive')).toMatch(/remaining\(9[45]s\)/)
    expect(outputOf('keep-alive')).toBe('Error: etcdserver: request timed out\n')
  })

  test.each([
    [15, 'yes\n'],
    [6, ''],
  ])('holds a forwarded renewal for seven seconds, so a TTL of %i s leaves the value %j', (ttl, value) => {
    const outputOf = play(`etcdctl lease grant ${ttl}
etcdctl put mine yes --lease=$lease
as c2 etcdctl lease keep-alive $lease ${N2} &
wait ${(ttl * 1000) / 3 - 200}ms
pause n1
wait 30s
etcdctl get mine --print-value-only ${N2}`)
    expect(outputOf('get mine')).toBe(value)
  })

  test('does not report the full TTL for a forwarded request once it has stepped down', () => {
    const outputOf = play(`etcdctl lease grant 60
latency n2 -> n1 5s
pause n1
etcdctl lease timetolive $lease ${N2} &
wait 4s
resume n1
wait 10s`)
    expect(outputOf('timetolive')).toMatch(/remaining\(5[5-8]s\)/)
  })

  test('has its late response printed, however many commands the client has run since', () => {
    const outputOf = play(`pause n1
etcdctl get late -w fields --consistency=s --command-timeout=30s ${N1} &
${`etcdctl get a --consistency=s ${N2}\n`.repeat(8)}resume n1
wait 1s`)
    expect(outputOf('get late')).toContain('"Count" : 0')
  })
})

// Real 3.5.37 serves the two in either order: of 9 runs with the query first, 4 reported the renewed lease.
test.each([
  ['timetolive $lease', 'keep-alive $lease --once', 24],
  ['keep-alive $lease --once', 'timetolive $lease', 29],
])('a follower that resumes serves "lease %s" before a later "lease %s"', (first, second, seconds) => {
  const { out } = playLabScript(`set release=3.5.37
wait until leader
transfer n1
wait 1s
etcdctl lease grant 30
pause n2
wait 2s
etcdctl lease ${first} --endpoints=n2 &
wait 500ms
etcdctl lease ${second} --endpoints=n2 &
wait 3s
resume n2
wait 1s`)
  expect(out.join('')).toContain(`remaining(${seconds}s)`)
})
