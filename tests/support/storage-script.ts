import { defaultClusterConfig, type ClusterConfig } from '../../src/model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../../src/model/recording/recording.ts'
import { parseLabScript } from '../../src/story/script/lab-script.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { LabScriptRunner } from '../../src/sim/script/lab-runner.ts'

export const STORAGE_CONFIG: Partial<ClusterConfig> = {
  snapshotCount: 8,
  snapshotCatchUpEntries: 2,
  walSegmentBytes: 1024,
  maxWals: 2,
}

/** A lab script for three members in which n1 goes through everything that the inside view captions. */
export const STORAGE_SCRIPT = [
  'wait 50ms',
  'campaign n1',
  ...[
    'etcdctl put a 1',
    'etcdctl del a',
    'etcdctl put a 2',
    String.raw`printf '\nput b 1\nput c 1\n\n\n' | etcdctl txn`,
    'etcdctl get a --rev=2',
    'etcdctl get a --rev=3',
    'etcdctl get b --rev=3',
    'as c2 etcdctl watch b &',
    'etcdctl put b 2',
    'crash n3',
    ...Array.from({ length: 10 }, (_, i) => `etcdctl put big${i} ${'x'.repeat(900)}`),
    'etcdctl compaction 6',
    'etcdctl get a --rev=2',
    'as c3 etcdctl watch a --rev=2 &',
    'etcdctl defrag',
    'restart n3',
    'etcdctl lease grant 2',
    'etcdctl put k v --lease=$lease',
    'wait 30s',
    'etcdctl put d 1\ncrash n1',
    'restart n1\nwait 3s\ntransfer n1',
    'torn-write n1\netcdctl put e 1',
    'restart n1\nwait 3s\ntransfer n1',
    'torn-write n1\netcdctl put e 2\nwait 2s',
    'restart n1\nwait 3s\ntransfer n1',
    'partition n1 | n2 n3\nas c4 etcdctl --endpoints=http://127.0.0.1:2379 put f 1 &\nwait 4s\nheal',
    'wait 1s',
  ].flatMap((lines) => ['wait 400ms', lines]),
].join('\n')

/** Runs `STORAGE_SCRIPT`, and returns its recording and the simulated time at which it ends. */
export function recordStorageScript(release?: ClusterConfig['release']): {
  recording: Recording
  end: number
} {
  const config = { ...defaultClusterConfig(3, release), ...STORAGE_CONFIG }
  const lines = parseLabScript(STORAGE_SCRIPT)
  if (!lines.ok) throw new Error(lines.error)
  const runner = new LabScriptRunner(Simulation.create(1, config))
  runner.runScript(lines.value)
  return {
    recording: { version: RECORDING_VERSION, seed: 1, config, inputs: runner.inputs },
    end: runner.pos.at,
  }
}
