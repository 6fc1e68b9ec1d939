import { expect, test } from 'vitest'

import { defaultClusterConfig } from '../../model/recording/config.ts'
import { parseLabScript } from '../../story/script/lab-script.ts'
import type { ReleaseName } from '../../model/releases/releases.ts'
import { Simulation } from '../cluster/simulation.ts'
import { LabScriptRunner } from './lab-runner.ts'

const SETUP = `wait until leader
etcdctl user add root:rt
etcdctl user add alice:pw
etcdctl role add r
etcdctl role grant-permission r readwrite app/ --prefix
etcdctl user grant-role alice r
etcdctl auth enable
`

/** Runs a script after the auth setup. Returns each etcdctl line's output followed by its exit code. */
function play(script: string, release: ReleaseName, config = {}): readonly string[] {
  const lines = parseLabScript(SETUP + script)
  if (!lines.ok) throw new Error(lines.error)
  const runner = new LabScriptRunner(
    Simulation.create(1, { ...defaultClusterConfig(3, release), fsyncMs: 1, ...config }),
  )
  return runner
    .runScript(lines.value)
    .filter((_, i) => lines.value[i]?.action.kind === 'etcdctl')
    .slice(SETUP.split('\n').length - 2)
    .map(({ stdout, stderr, exit }) => `${stdout}${stderr}${exit}`)
}

test.each(['3.4', '3.7'] as const)(
  '%s: permissions survive a power failure and reach a member through a snapshot',
  (release) => {
    const small = { snapshotCount: 10, snapshotCatchUpEntries: 2 }
    const puts = 'etcdctl --user=alice:pw put app/1 1\n'.repeat(12)
    const outputs = play(
      `crash n3
${puts}crash n1
crash n2
restart n1
restart n2
restart n3
wait until healthy
etcdctl --endpoints=127.0.0.1:32379 --user=alice:pw get app/1 --consistency=s
etcdctl --endpoints=127.0.0.1:32379 --user=alice:pw get b
etcdctl --endpoints=127.0.0.1:32379 get b`,
      release,
      small,
    )
    expect(outputs.slice(-3)).toEqual([
      'app/1\n1\n0',
      'Error: etcdserver: permission denied\n1',
      'Error: etcdserver: user name is empty\n1',
    ])
  },
)

test('a range delete needs write permission on the whole range, and with --prev-kv also read permission', () => {
  const outputs = play(
    `etcdctl --user=root:rt role grant-permission r write k1 k5
etcdctl --user=root:rt role grant-permission r read k1 k3
etcdctl --user=alice:pw put k1 public
etcdctl --user=alice:pw put k4 secret
etcdctl --user=alice:pw del --range k1 k6
etcdctl --user=alice:pw del --range k1 k5 --prev-kv
etcdctl --user=alice:pw del --range k1 k3 --prev-kv
etcdctl --user=alice:pw del --range k1 k5`,
    '3.7',
  )
  const denied = 'Error: etcdserver: permission denied\n1'
  expect(outputs.slice(-4)).toEqual([denied, denied, '1\nk1\npublic\n0', '1\n0'])
})

test('a lease expires even though no user is allowed to revoke it', () => {
  const outputs = play(
    `etcdctl --user=root:rt lease grant 2
etcdctl --user=root:rt put other 1 --lease=$lease
wait 6s
etcdctl --user=root:rt get other`,
    '3.7',
  )
  expect(outputs.slice(1)).toEqual(['OK\n0', '0'])
})

test('each use of --user appends an authenticate entry, and a stream appends one more', () => {
  const lines = parseLabScript(`${SETUP}etcdctl --user=root:rt get a
etcdctl --user=root:rt watch a &
wait 1s`)
  if (!lines.ok) throw new Error(lines.error)
  const sim = Simulation.create(1, defaultClusterConfig(1, '3.7'))
  new LabScriptRunner(sim).runScript(lines.value)
  const entries = sim.trace.since(0).flatMap((event) => (event.kind === 'appended' ? event.entries : []))
  expect(entries.filter(({ kind }) => kind === 'auth').map(({ value }) => value)).toEqual([
    'user add root',
    'user add alice',
    'role add r',
    'role grant permission r',
    'user grant role alice r',
    'auth enable',
    'role add root',
    'user grant role root root',
    'auth enable',
    ...Array.from({ length: 3 }, () => 'authenticate root'),
  ])
})

test.each(['3.4', '3.7'] as const)(
  '%s: endpoint health reports no duration when authentication fails first',
  (release) => {
    const [line = ''] = play(
      'etcdctl --endpoints=127.0.0.1:2379 --user=root:no endpoint health -w json',
      release,
    )
    const error = 'etcdserver: authentication failed, invalid user ID or password'
    const endpoint = '127.0.0.1:2379'
    expect(JSON.parse(line.split('\n')[0] ?? '')).toEqual([{ endpoint, health: false, took: '', error }])
  },
)
