import { expect, test } from 'vitest'

import { eventsOfKind, playLabScript } from '../../../tests/support/play.ts'

const N1 = '--endpoints=127.0.0.1:2379'
const REFUSED = { stderr: 'Error: rpc error: code = Unknown desc = not a primary lessor\n', exit: 2 }

/** Stalls the disk of the leader n1, and then runs `lines`. */
function playWithStall(release: string, stall: string, lines: string) {
  const run = playLabScript(`set release=${release}
wait until leader
transfer n1
wait 1s
etcdctl lease grant 60
slow-disk n1 ${stall}
as c5 etcdctl put x 1 ${N1} &
${lines}`)
  const sent = eventsOfKind(run.sim, 'client-sent').find(({ what }) => what.verb === 'lease-keep-alive')
  const done = eventsOfKind(run.sim, 'client-done').find(({ request }) => request === sent?.request)
  return {
    ...run,
    keepAlive: run.results.find(({ line }) => line.includes('keep-alive')),
    seconds: Math.round(((done?.at ?? NaN) - (sent?.at ?? NaN)) / 1_000_000),
  }
}

test.each([
  ['3.5.37', '10s', 0, 'at once'],
  ['3.6.18', '10s', 0, 'at once'],
  ['3.7.5', '10s', 0, 'at once'],
  ['3.5.36', '10s', 5, 'when its disk responds'],
  ['3.7.4', '10s', 5, 'when its disk responds'],
  ['3.6.17', '30s', 7, 'at the request timeout'],
])('a replaced %s leader that stalls for %s refuses a keep-alive after %i s: %s', (release, stall, after) => {
  const { keepAlive, seconds } = playWithStall(
    release,
    stall,
    `wait 5s\netcdctl lease keep-alive $lease --once ${N1}`,
  )
  expect([keepAlive, seconds]).toMatchObject([REFUSED, after])
})

test('before the leadership check, a replaced leader renews the lease', () => {
  const { keepAlive, seconds } = playWithStall(
    '3.4.23',
    '10s',
    `wait 5s\netcdctl lease keep-alive $lease --once ${N1}`,
  )
  expect([keepAlive?.exit, seconds]).toEqual([0, 0])
})

test('a slow leader renews the lease once a majority has confirmed it', () => {
  const { keepAlive, sim } = playWithStall(
    '3.7.4',
    '600ms',
    `wait 450ms\netcdctl lease keep-alive $lease --once ${N1}`,
  )
  expect(keepAlive?.stdout).toMatch(/keepalived with TTL\(60\)/)
  expect(eventsOfKind(sim, 'sent').some(({ reads }) => reads)).toBe(true)
})

test('a refused keep-alive stream moves to the next endpoint', () => {
  const { keepAlive, sim } = playWithStall(
    '3.5.37',
    '30s',
    `wait 5s\netcdctl lease keep-alive $lease ${N1},127.0.0.1:22379 &\nwait 2s`,
  )
  expect(eventsOfKind(sim, 'client-retry')).toMatchObject([{ why: 'not-primary', from: 'n1', to: 'n2' }])
  expect(keepAlive?.stdout).toMatch(/^lease \w+ keepalived with TTL\(60\)\n$/)
})

test('a read that is queued behind a canceled one is served when the stall ends', () => {
  const { results } = playWithStall(
    '3.7.4',
    '10s',
    `wait 5s
etcdctl get a --command-timeout=1s ${N1} &
wait 300ms
slow-disk n1 4ms
printf '\\nget a\\n\\n\\n' | etcdctl txn ${N1}`,
  )
  expect(results.at(-1)).toMatchObject({ stdout: expect.stringMatching(/^SUCCESS/) as string, exit: 0 })
})

test.each([
  ['user list', 0],
  ['lease grant 5', 0],
  ['put a 1', 1],
])('after the member has timed out, "%s" exits with %i', (command, exit) => {
  const lines = `wait 1s\nslow-disk n1 4ms\netcdctl ${command} --command-timeout=30s ${N1}`
  expect(playWithStall('3.7.4', '10s', lines).results.at(-1)?.exit).toBe(exit)
})
