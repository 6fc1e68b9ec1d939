import { describe, expect, test } from 'vitest'

import { Scrapes } from '../../model/metrics/scrapes.ts'
import { Membership } from '../../etcd/server/membership/membership.ts'
import { raftFaults } from '../cluster/faults/raft.ts'
import { play, told } from '../../../tests/support/play.ts'

/** What a member believes that is stuck while the others go on, as real servers were seen to (3.5.33, 3.7.1, 3.7.4). */

const STUCK_LEADER = `set members=3
set release=3.5
wait until healthy
transfer n1
wait 1s
slow-disk n1 25s
as c1 etcdctl put z z --endpoints=127.0.0.1:2379 &
wait 5s
`

describe('a leader whose fsync takes longer than the next election', () => {
  test('goes on saying that it leads, in its old term: there seem to be two leaders', () => {
    const { out, sim } = play(`${STUCK_LEADER}etcdctl endpoint status`)
    const said = (out.at(-1) ?? '').trim().split('\n')
    const rows = said.map((row) => row.split(', ')).map((row) => ({ leads: row[4], term: Number(row[6]) }))
    const term = rows[0]?.term ?? 0
    expect(rows[0]?.leads).toBe('true')
    expect(rows.filter(({ leads }) => leads === 'true')).toHaveLength(2)
    expect(rows.slice(1).map((row) => row.term)).toEqual([term + 1, term + 1])
    const scrapes = new Scrapes(sim.config)
    for (const event of sim.trace.since(0)) scrapes.observe(event)
    const now = scrapes.read(sim.pos.at)
    expect(now.get('n1')).toMatchObject({ lead: 'n1' })
    expect(now.get('n1')?.committed).toBeLessThan(now.get('n2')?.committed ?? 0)
  })

  test('takes no lease away that is kept alive elsewhere, since 3.5', () => {
    const held = (release: string): string | undefined =>
      play(`set release=${release}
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

test('a renewal that reaches a leader seconds late, when it leads no more, is handed to the next in time', () => {
  const { out, broken } = play(`set release=3.7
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
  // A pre-vote that was granted before the new leader was there counts, however late the answer comes.
  expect(broken).toEqual([])
})

test('a member without a majority reports the term of the last entry that it applied, however often it stands', () => {
  const { out, sim } = play(`set release=3.5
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

test('a lease is counted by the leader’s own clock, as its heartbeats are', () => {
  const { out } = play(`wait until healthy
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
  'on %s a leader beside a slow disk knows a lease that another has just granted',
  (release) => {
    const { out } = play(`set release=${release}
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
  'on %s a client that stood still until its lease was gone waits for its turn, and then hears: %s',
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
    const second = (script: string): string | undefined => play(script).results[5]?.stderr
    expect(second(waits)).not.toContain(error)
    expect(second(`${waits}interrupt c1\nwait 1s`)).toBe(`Error: ${error}\n`)
  },
)

test('who waits for a lock at a stuck leader renews no more once it has given its lease up', () => {
  const { results } = play(`set release=3.6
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

test('a leader hands over only to a voter of its own list of members, whatever the newest list says', () => {
  const { sim } = play('wait until healthy\ntransfer n1\nwait 1s')
  const refusal = () => raftFaults.transfer.refuses(sim.cluster, { kind: 'transfer', member: 'n2' })
  expect(refusal()).toBeNull()
  const server = sim.member('n1').server!
  const members = server.membership.members.map((one) => ({ ...one, isLearner: one.name === 'n2' }))
  server.membership = Membership.of(members, [])
  expect(refusal()).toEqual({ why: 'no-vote', member: 'n2' })
})

test('a stuck leader that raft has deposed calls no learner unready: it knows nothing of learners any more', () => {
  const { out } = play(`set release=3.6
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

test('a server gives a request five seconds and two election time-outs', () => {
  // The 3.4 client reports the server's timeout. Newer ones retry until their own deadline.
  const { sim } = play(`set release=3.4
set electionMs=5000
wait until leader
transfer n1
wait 1s
partition n1 | n2 n3
etcdctl put a 1 --endpoints=127.0.0.1:2379 --command-timeout=60s`)
  const [sent, done] = [told(sim, 'client-sent').at(-1), told(sim, 'client-done').at(-1)]
  expect((done?.at ?? 0) - (sent?.at ?? 0)).toBe(15_000_000)
})

test('a connection is five seconds old by the clock of who asks, however that was set meanwhile', () => {
  const { sim } = play('wait 3s\nclock n1 200%\nwait 100ms')
  expect([sim.countsAfter('n1', 'n2'), sim.countsAfter('n2', 'n1')]).toEqual([4_000_000, 5_000_000])
})

test('a slow clock somewhere is no excuse for a lease that a stuck leader takes away', () => {
  const { broken } = play(`set release=3.5.12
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
  expect(broken).toEqual([expect.stringContaining('was revoked')])
})

describe('a member behind a wall', () => {
  const ask = (release: string, line: string) =>
    play(`set release=${release}
wait until healthy
transfer n1
wait 6s
etcdctl lease grant 100
partition n1 n2 | n3
wait 12s
etcdctl ${line} --endpoints=127.0.0.1:32379`)
  const errorOf = (release: string, line: string) => ask(release, line).results.at(-1)?.stderr

  test.each(['3.4', '3.7'])('on %s refuses one renewal, for it knows no leader', (release) => {
    expect(errorOf(release, 'lease keep-alive --once $lease')).toContain('Error: etcdserver: no leader')
  })

  test('has noticed on 3.5.37 that it is alone, and on 3.5.36 not', () => {
    const add = 'member add n4 --peer-urls=http://127.0.0.1:42380'
    expect(errorOf('3.5.37', add)).toContain('unhealthy cluster')
    expect(errorOf('3.5.36', add)).toContain('context deadline exceeded')
  })

  test('counts a read that waits in vain as slow', () => {
    const { sim } = ask('3.7', 'get a')
    const scrapes = new Scrapes(sim.config)
    for (const event of sim.trace.since(0)) scrapes.observe(event)
    const now = scrapes.read(sim.pos.at)
    expect(['n1', 'n3'].map((name) => now.get(name)?.slowApplies)).toEqual([0, 1])
  })
})

test('a process that stands still ends no request, so a patient client’s write is done once', () => {
  const { out, results } = play(`set release=3.7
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
