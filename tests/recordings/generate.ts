import { Rng } from '../../src/base/rng.ts'
import { runFuzzSeed } from '../support/fuzz/fuzz-run.ts'
import { LabScriptRunner } from '../../src/sim/script/lab-runner.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { defaultClusterConfig } from '../../src/model/recording/config.ts'
import { parseLabScript } from '../../src/story/script/lab-script.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import { RECORDING_VERSION, type Recording } from '../../src/model/recording/recording.ts'

const FUZZ_RUNS = 120
const SCRIPTS = 80
const FAULT_MICROS = 4_000_000
const TAIL_MICROS = 1_500_000

/**
 * Generates the golden recordings: 120 fuzz runs and 80 random lab scripts, each ending shortly after its last input.
 * The scripts also damage disks and use leases, transactions and watches.
 */
export function generateGoldenRecordings(): readonly Recording[] {
  const fuzzed = Array.from(
    { length: FUZZ_RUNS },
    (_, i) => runFuzzSeed(i + 1, { micros: FAULT_MICROS, config: null, rulesOff: [] }).recording,
  )
  const scripts = Array.from({ length: SCRIPTS }, (_, i) => randomScriptRecording(i + 1))
  return [...fuzzed, ...scripts].map((recording) => {
    const lastAct = recording.inputs.at(-1)?.pos.at ?? 0
    return { ...recording, end: posAtEndOfInstant(lastAct + TAIL_MICROS) }
  })
}

function randomScriptRecording(seed: number): Recording {
  const rng = Rng.fromSeed(seed).fork('lab-script')
  const members = rng.pick([3, 3, 5])
  const config = {
    ...defaultClusterConfig(members),
    snapshotCount: rng.between(5, 40),
    snapshotCatchUpEntries: rng.between(0, 10),
    walSegmentBytes: rng.between(2, 20) * 1000,
    preVote: rng.chance(1, 2),
  }
  const text = Array.from({ length: 24 }, () => randomScriptLine(rng, members)).join('\n')
  const script = parseLabScript(`wait until leader\n${text}\n`)
  if (!script.ok) throw new Error(script.error)
  const player = RecordingPlayer.start({ version: RECORDING_VERSION, seed, config, inputs: [] })
  player.runTo(posAtEndOfInstant(0))
  const runner = new LabScriptRunner(player.sim)
  for (const line of script.value) runner.runLine(line)
  return { version: RECORDING_VERSION, seed, config, inputs: runner.inputs }
}

function randomScriptLine(rng: Rng, members: number): string {
  const n = `n${rng.between(1, members)}`
  const other = `n${rng.between(1, members)}`
  const key = rng.pick(['a', 'b', 'c', 'dir/x', 'dir/y'])
  const line = rng.pick([
    `etcdctl put ${key} v${rng.between(1, 99)}`,
    `etcdctl put ${key} v${rng.between(1, 99)} &`,
    `etcdctl put ${key} v --endpoints=${rng.pick(['127.0.0.1:2379', '127.0.0.1:22379'])} &`,
    `etcdctl get ${key}`,
    `etcdctl get dir/ --prefix --consistency=s`,
    `etcdctl del ${key}`,
    `etcdctl lease grant ${rng.between(2, 60)}`,
    `printf 'value("${key}") = "v"\\n\\nput ${key} w\\nget b\\n\\ndel c\\n' | etcdctl txn`,
    `etcdctl watch ${key} &`,
    `etcdctl compaction ${rng.between(1, 12)}`,
    `etcdctl defrag`,
    `etcdctl endpoint status -w json`,
    `etcdctl member list`,
    `etcdctl member add n${members + 1} --peer-urls=http://127.0.0.1:9${rng.between(100, 999)}`,
    `start n${members + 1}`,
    `crash ${n}`,
    `stop ${n}`,
    `restart ${n}`,
    `restart ${other}`,
    `crash leader`,
    `pause ${n}`,
    `resume ${n}`,
    `cut ${n} -> ${other}`,
    `partition ${randomPartition(rng, members)}`,
    `heal`,
    `heal`,
    `slow-disk ${n} ${rng.between(0, 300)}ms`,
    `disk-full ${n}`,
    `disk-full ${n} off`,
    `torn-write ${n}`,
    `flip-byte ${n} wal ${rng.between(0, 3000)}`,
    `wipe ${n}`,
    `copy-dir ${n} as A`,
    `restore-dir ${n} A`,
    `transfer ${n}`,
    `campaign ${n}`,
    `loss ${rng.between(0, 10)}%`,
    `wait ${rng.between(1, 1500)}ms`,
    `wait ${rng.between(1, 1500)}ms`,
  ])
  return /^cut (\S+) -> \1$/.test(line) ? 'heal' : line
}

function randomPartition(rng: Rng, members: number): string {
  const names = Array.from({ length: members }, (_, i) => `n${i + 1}`)
  const cut = rng.between(1, members - 1)
  return `${names.slice(0, cut).join(' ')} | ${names.slice(cut).join(' ')}`
}
