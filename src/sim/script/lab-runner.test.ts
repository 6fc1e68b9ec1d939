import { expect, test } from 'vitest'
import { deepSnapshotObject } from '../../../tests/support/state-snapshot.ts'

import { defaultClusterConfig } from '../../model/recording/config.ts'
import { parseLabScript } from '../../story/script/lab-script.ts'
import { recordingToJson, RECORDING_VERSION, type Recording } from '../../model/recording/recording.ts'
import { parseRecording } from '../../model/recording/recording-parse.ts'
import type { ReleaseName } from '../../model/releases/releases.ts'
import { RecordingPlayer } from '../cluster/player.ts'
import { Simulation } from '../cluster/simulation.ts'
import { LabScriptRunner, type LabLineResult } from './lab-runner.ts'

function run(
  script: string,
  members = 3,
  seed = 3,
): { runner: LabScriptRunner; results: readonly LabLineResult[]; recording: Recording } {
  const lines = parseLabScript(script)
  if (!lines.ok) throw new Error(lines.error)
  const config = defaultClusterConfig(members)
  const runner = new LabScriptRunner(Simulation.create(seed, config))
  runner.runScript(lines.value)
  return {
    runner,
    results: runner.results(),
    recording: { version: RECORDING_VERSION, seed, config, inputs: runner.inputs },
  }
}

const outcomes = (results: readonly LabLineResult[]): unknown[] =>
  results.map(({ stdout, stderr, exit }) => [stdout, stderr, exit])

test('etcdctl lines finish in simulated time and print etcdctl’s output', () => {
  const { results } = run(`
    wait until leader
    etcdctl get k
    etcdctl put k 'a b'
    etcdctl get k
    etcdctl get k --consistency=s --print-value-only
    etcdctl del k
    etcdctl del k
    etcdctl put '' v
    etcdctl get k --consistency=q`)
  expect(outcomes(results)).toEqual([
    ['', '', 0],
    ['', '', 0],
    ['OK\n', '', 0],
    ['k\na b\n', '', 0],
    ['a b\n', '', 0],
    ['1\n', '', 0],
    ['0\n', '', 0],
    ['', 'Error: etcdserver: key is not provided\n', 1],
    ['', 'Error: unknown consistency flag "q"\n', 4],
  ])
})

test('a member asked to remove itself responds, then stops a second later', () => {
  for (let seed = 1; seed <= 12; seed++) {
    const { results, runner } = run(
      'wait until healthy\netcdctl --endpoints=http://127.0.0.1:2379 member remove $n1\nwait 2s',
      3,
      seed,
    )
    expect([seed, results[1]?.exit, results[1]?.stderr]).toEqual([seed, 0, ''])
    expect(runner.sim.member('n1').status).toBe('down')
  }
})

test('a scripted run is a recording that replays to the same state', () => {
  const { runner, recording } = run(`
    wait until leader
    etcdctl put a 1
    etcdctl put b 2 &
    crash leader
    wait until leader
    loss 10%
    latency n1 -> n2 80ms
    jitter 20ms
    etcdctl put c 3
    partition n1 n2 | n3
    wait 1500ms
    heal
    drop next MsgApp from n1 to n2
    slow-disk follower 50ms
    wait until committed`)
  expect(recording.inputs.length).toBe(11)
  const player = RecordingPlayer.start(recording)
  player.runTo(runner.pos)
  expect(player.sim.hash()).toBe(runner.sim.hash())
  expect(deepSnapshotObject(player.sim)).toEqual(deepSnapshotObject(runner.sim))
})

test('leader and follower are resolved when the line runs', () => {
  const { runner, results } = run(
    'crash leader\nwait until leader\ncrash leader\nwait until leader\nrestart n1\nrestart n2\nrestart n3',
  )
  expect(results[0]).toMatchObject({ stderr: 'there is no leader now\n', exit: 1 })
  expect(runner.inputs.map(({ input }) => input.kind)).toEqual(['crash', 'restart'])
  expect(results.slice(4).filter(({ stdout }) => stdout.endsWith('is already running\n'))).toHaveLength(2)
})

test('without a quorum a write times out after 5 s, and a wait after 60 s', () => {
  const { runner, results } = run(
    'wait until leader\ncrash n1\ncrash n2\nwait 3s\netcdctl put k v\nwait until leader',
  )
  expect(results[4]).toMatchObject({ stdout: '', stderr: 'Error: context deadline exceeded\n', exit: 1 })
  expect(results[5]).toMatchObject({
    exit: 1,
    stderr: 'wait until leader: not within 60.000s of virtual time\n',
  })
  expect(runner.pos.at).toBeGreaterThan(65_000_000)
})

test('a line with & runs in the background, and wait until committed waits for it', () => {
  const { runner, results } = run('wait until leader\netcdctl put k v &\nwait until committed\netcdctl get k')
  expect(outcomes(results).slice(1)).toEqual([
    ['OK\n', '', 0],
    ['', '', 0],
    ['k\nv\n', '', 0],
  ])
  expect(runner.sim.members.map(({ server }) => server?.kv.rev)).toContain(2)
})

test('wait until healthy requires all members to have applied everything and been connected for 5 s', () => {
  const { runner, results } = run('wait until healthy\ncrash n3\nrestart n3\nwait until healthy')
  expect(results.every(({ exit }) => exit === 0)).toBe(true)
  expect(runner.pos.at).toBeGreaterThan(10_000_000)
})

test('an invalid line prints an error, is not recorded and does not stop the script', () => {
  const { runner, results } = run(
    'crash n9\npartition n1 | n2\nset electionMs=2000\nset lossPermille=20\netcdctl get $n7\netcdctl --endpoints=10.9.9.9:1 get k',
  )
  expect(results.map(({ exit }) => exit)).toEqual([1, 1, 1, 0, 1, 1])
  expect(results[0]?.stderr).toBe('there is no member "n9": the members are n1, n2, n3\n')
  expect(results[2]?.stderr).toContain('before the cluster starts')
  expect(results[5]?.stderr).toBe('Error: context deadline exceeded\n')
  expect(runner.inputs.map(({ input }) => input)).toEqual([{ kind: 'loss', permille: 20 }])
})

test('a set line that matches the current config changes nothing', () => {
  const { runner, results } = run('set electionMs=1000\nset snapshotCount=10000')
  expect(results.map(({ exit }) => exit)).toEqual([0, 0])
  expect(runner.inputs).toEqual([])
})

test('a member that fails to start prints its error', () => {
  const { results } = run(
    'wait until leader\netcdctl put a 1\nwait 1s\nflip-byte n1 wal 300\ncrash n1\nrestart n1\nwipe n1\nrestart n1',
  )
  expect(results[5]).toMatchObject({ stderr: 'n1: discovery failed: walpb: crc mismatch\n', exit: 1 })
  expect(results[7]?.stderr).toMatch(
    /^n1: discovery failed: member [0-9a-f]+ has already been bootstrapped\n$/,
  )
})

test('a paused member is reported as paused, not as running', () => {
  const { results } = run('wait until leader\npause n1\nrestart n1\nwipe n1')
  expect(results.slice(2).map(({ stderr }) => stderr)).toEqual(['n1 is paused\n', 'n1 is paused\n'])
})

test('$n1 expands to the member’s hex ID', () => {
  const { results } = run('wait until leader\netcdctl put id $n1\netcdctl get id --print-value-only')
  expect(results[2]?.stdout).toMatch(/^[0-9a-f]{14,16}\n$/)
})

test('--endpoints targets that member regardless of the leader', () => {
  const { runner } = run('wait until leader\netcdctl --endpoints=http://127.0.0.1:32379 put k v')
  expect(runner.inputs[0]?.input).toMatchObject({ kind: 'client', to: ['n3'] })
})

test('a dead member is removed and replaced with etcdctl’s own commands', () => {
  const { results } = run(`wait 8s
crash n3
wait 5s
etcdctl member remove $n3
etcdctl member add n4 --peer-urls=http://127.0.0.1:42380
start n4
wait 2s
etcdctl --endpoints=127.0.0.1:42379 put a 1
transfer n4
wait 1s`)
  expect(results.map(({ exit, stderr }) => [exit, stderr])).toEqual(Array.from({ length: 10 }, () => [0, '']))
  expect(results[3]?.stdout).toMatch(/^Member [ 0-9a-f]{16} removed from cluster [ 0-9a-f]{16}\n$/)
  expect(results[4]?.stdout).toContain('\n\nETCD_NAME="n4"\nETCD_INITIAL_CLUSTER="')
  expect(results[7]?.stdout).toBe('OK\n')
})

test('an empty key is rejected by the server', () => {
  const { results } = run('wait until leader\netcdctl put "" v\netcdctl get ""\netcdctl get "" --prefix')
  const error = 'Error: etcdserver: key is not provided\n'
  expect(results.slice(1).map(({ stderr, exit }) => [stderr, exit])).toEqual([
    [error, 1],
    [error, 1],
    ['', 0],
  ])
})

test('a transaction can be piped into etcdctl, and a background watch runs until it is interrupted', () => {
  const { results } = run(String.raw`wait until leader
etcdctl watch k --prefix --prev-kv &
etcdctl put k1 a
printf 'mod("k1") > "0"\n\nput k2 b\nget k1\n\n\n' | etcdctl txn
etcdctl watch k1 --rev=2 -w json &
echo from a pipe | etcdctl put k3
wait 1s
interrupt
etcdctl put k1 unseen`)
  expect(results[1]).toMatchObject({ stdout: 'PUT\nk1\na\nPUT\nk2\nb\nPUT\nk3\nfrom a pipe\n\n', exit: 130 })
  expect(results[3]?.stdout).toBe('SUCCESS\n\nOK\n\nk1\na\n')
  expect(results[4]?.stdout).toMatch(/^\{"Header":.*"Canceled":false,"Created":false,"CancelReason":""\}\n$/)
  expect(results[8]).toMatchObject({ stdout: 'OK\n', exit: 0 })
})

test('a missing file is reported before an unknown output format, except on 3.4', () => {
  const line = (release: ReleaseName, text: string): unknown => {
    const lines = parseLabScript(text)
    const sim = Simulation.create(1, defaultClusterConfig(1, release))
    return lines.ok && new LabScriptRunner(sim).runScript(lines.value)[0]?.stderr
  }
  expect(line('3.4', 'etcdctl snapshot status no.db -w yaml')).toBe('Error: unsupported output format\n')
  expect(line('3.7', 'etcdutl snapshot status no.db -w yaml')).toBe(
    'Error: stat no.db: no such file or directory\n',
  )
})

test('etcdctl lines produce a recording that replays identically', () => {
  const { runner, recording } = run(String.raw`wait until leader
etcdctl lease grant 2
etcdctl watch a --prefix &
printf '\nput a1 x\nput a2 y\n\n\n' | etcdctl txn
etcdctl endpoint status -w table
etcdctl endpoint health
etcdctl compact 2
etcdctl snapshot save s.db
etcdctl snapshot status s.db
etcdctl snapshot restore s.db --data-dir d
etcdctl member list
wait 4s`)
  const parsed = parseRecording(JSON.parse(JSON.stringify(recordingToJson(recording))))
  if (!parsed.ok) throw new Error(parsed.error)
  const player = RecordingPlayer.start(parsed.value)
  player.runTo(runner.pos)
  expect(player.sim.hash()).toBe(runner.sim.hash())
  expect(deepSnapshotObject(player.sim)).toEqual(deepSnapshotObject(runner.sim))
})

test('a second client runs alongside the first and can be interrupted separately', () => {
  const { results, runner } = run(String.raw`wait until leader
as c2 etcdctl watch lock &
etcdctl watch lock &
etcdctl lease grant 60
printf 'create("lock") = "0"\n\nput lock A --lease=$lease\n\n\n' | as c2 etcdctl txn
interrupt c2
etcdctl put lock B
wait 100ms`)
  expect(results[4]).toMatchObject({ stdout: 'SUCCESS\n\nOK\n', exit: 0 })
  expect(results[1]).toMatchObject({ stdout: 'PUT\nlock\nA\n', exit: 130 })
  expect(results[2]?.stdout).toBe('PUT\nlock\nA\nPUT\nlock\nB\n')
  expect(runner.sim.clients.map(({ name }) => name)).toEqual(['c2', 'c1'])
  expect(runner.sim.members[0]?.server?.api.lessor.all[0]?.keys.size).toBe(0)
})

test('an invalid line is rejected with its line number, while an already satisfied one succeeds', () => {
  const { results } = run(
    'wait until leader\nstart n1\nrestart n1\nheal\ntransfer leader\netcdctl put k $lease',
  )
  expect(results.map(({ exit, refused }) => [exit, refused])).toEqual([
    [0, undefined],
    [1, 'line 2: n1 is already running'],
    [0, undefined],
    [0, undefined],
    [0, undefined],
    [1, 'line 6: no lease was granted yet'],
  ])
})

test('stop waits for the process to exit, including a leader that transfers leadership first', () => {
  const { results, runner } = run('wait until leader\nwait 1s\nstop leader\nwait until leader')
  const [stopped] = runner.sim.members.filter(({ status }) => status === 'down')
  expect(results[2]).toMatchObject({ exit: 0, stderr: '' })
  expect(stopped?.diskState?.entries.length).toBeGreaterThan(0)
  const after = run('wait until healthy\nstop leader\nwipe n1\nwipe n2\nwipe n3').results
  expect(after.filter(({ line, exit }) => line.startsWith('wipe') && exit === 0)).toHaveLength(1)
})

test('wait until healthy ignores removed members', () => {
  const { results, runner } = run(
    'wait until healthy\ntransfer n1\nwait 1s\ncrash n3\netcdctl member remove $n3\nwait until healthy',
  )
  expect(results.map(({ exit }) => exit)).toEqual([0, 0, 0, 0, 0, 0])
  expect(runner.pos.at).toBeLessThan(20_000_000)
})

const RECONFIGURE = 'reconfigure n3 n4 n5\nstart n4\nstart n5\nwait 5s\netcdctl put a 1'

test('`start` waits for the `reconfigure` that adds its member, and the recording replays', () => {
  const { runner, results, recording } = run(`campaign n1\nwait until healthy\n${RECONFIGURE}`)
  expect(results.filter(({ exit }) => exit !== 0)).toEqual([])
  const player = RecordingPlayer.start(recording)
  player.runTo(runner.sim.pos)
  for (const { members } of [runner.sim, player.sim])
    expect(members.filter(({ status }) => status === 'running').map(({ name }) => name)).toEqual([
      'n3',
      'n4',
      'n5',
    ])
})

test('`start` fails if that `reconfigure` never commits', () => {
  const { results } = run(`campaign n1\nwait until healthy\ncrash n2\ncrash n3\n${RECONFIGURE}`)
  expect(results.find(({ exit }) => exit !== 0)?.stderr).toContain('adding n4: not within')
})
