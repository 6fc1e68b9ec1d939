import { expect, test } from 'vitest'

import { LabScriptRunner } from '../../sim/script/lab-runner.ts'
import { RecordingPlayer } from '../../sim/cluster/player.ts'
import { parseLabScript } from '../script/lab-script.ts'
import { diagnosePastedText } from './diagnose-text.ts'
import { reproduceDiagnosedCluster } from './reproduction.ts'

const PASTED = `etcd-0:2379, 8e9e05c52164694d, 3.5.33, 25 kB, false, false, 4, 9300, 9300,
etcd-1:2379, 91bc3c398fb3c146, 3.5.33, 25 kB, true, false, 4, 9300, 9300,
etcd-2:2379, fd422379fda50e48, 3.6.14, 3.6.0, 25 kB, 20 kB, 20%, 2.1 GB, false, false, 4, 9290, 9290, , , false
etcd-3:2379, aa8b46bffb766e18, 3.5.33, 25 kB, false, false, 4, 9300, 9300,
Failed to get the status of endpoint etcd-4:2379 (context deadline exceeded)`

test('the simulated cluster starts in the state of the pasted one', () => {
  const diagnosis = diagnosePastedText(PASTED)
  const reproduction = diagnosis.ok ? reproduceDiagnosedCluster(diagnosis.value) : null
  if (reproduction === null) throw new Error('the cluster can be reproduced')
  const player = RecordingPlayer.start(reproduction.recording)
  player.runTo(reproduction.at)
  const { sim } = player
  const leader = sim.leader()
  expect(leader?.name).toBe('etcd-1')
  expect(
    sim.members.map(({ name, release, status }) => [name, release ?? sim.config.release, status]),
  ).toEqual([
    ['etcd-0', '3.5.33', 'running'],
    ['etcd-1', '3.5.33', 'running'],
    ['etcd-2', '3.6.14', 'paused'],
    ['etcd-3', '3.5.33', 'running'],
    ['etcd-4', '3.5.33', 'down'],
  ])
  const applied = (name: string): number => sim.member(name).server?.applied ?? 0
  expect(applied('etcd-1') - applied('etcd-2')).toBeGreaterThanOrEqual(10)
  player.runTo({ at: reproduction.at.at + 3_000_000, seq: 0 })
  expect(player.sim.member('etcd-2').server?.applied).toBe(player.sim.leader()?.server?.applied)
})

test('a reproduced NOSPACE cluster rejects writes until space is freed and the alarm is disarmed', () => {
  const alarm = 'memberID:10501334649042878790 alarm:NOSPACE '
  const diagnosis =
    diagnosePastedText(`etcd-0:2379, 8e9e05c52164694d, 3.5.33, 2.1 GB, false, false, 4, 9290, 9290, ${alarm}
etcd-1:2379, 91bc3c398fb3c146, 3.5.33, 2.1 GB, true, false, 4, 9300, 9300, ${alarm}
etcd-2:2379, fd422379fda50e48, 3.5.33, 2.1 GB, false, false, 4, 9300, 9300, ${alarm}`)
  const reproduction = diagnosis.ok ? reproduceDiagnosedCluster(diagnosis.value) : null
  if (reproduction === null) throw new Error('the cluster can be reproduced')
  const player = RecordingPlayer.start(reproduction.recording)
  player.runTo(reproduction.at)
  const alarms = player.sim.leader()?.server?.api.alarms
  expect(alarms?.[0]?.alarm).toBe('NOSPACE')
  const applied = (name: string): number => player.sim.member(name).server?.applied ?? 0
  expect(applied('etcd-1') - applied('etcd-0')).toBeGreaterThanOrEqual(10)

  player.runTo({ at: reproduction.at.at + 3_000_000, seq: 0 })
  const runner = new LabScriptRunner(player.sim)
  const lines = [
    'put a 1',
    'get load -w fields',
    'compact REV',
    'defrag --cluster',
    'alarm disarm',
    'put a 1',
  ]
  const exitCodes = lines.map((line) => {
    const revision = String(player.sim.leader()?.server?.kv.rev)
    const parsed = parseLabScript(`etcdctl ${line.replace('REV', revision)}`)
    const [first] = parsed.ok ? parsed.value : []
    return first === undefined ? null : runner.runLine(first).exit
  })
  expect(exitCodes).toEqual([1, 0, 0, 0, 0, 0])
})
