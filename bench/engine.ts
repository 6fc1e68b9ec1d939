import { runFuzzSeed } from '../tests/support/fuzz/fuzz-run.ts'
import { InvariantMonitor } from '../src/sim/cluster/checkers/invariant-monitor.ts'
import { RecordingPlayer } from '../src/sim/cluster/player.ts'
import { Simulation } from '../src/sim/cluster/simulation.ts'
import { defaultClusterConfig, type ClusterConfig } from '../src/model/recording/config.ts'
import { posAtEndOfInstant } from '../src/model/position.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from '../src/model/recording/recording.ts'

/**
 * One benchmark measurement. `min` and `max` are the optional lower and upper limits for `value`. Limits on speed are for
 * two slow cores without a GPU, and allow about a fifth for noise. Before you blame a change, measure its parent too.
 */
export interface BenchResult {
  readonly name: string
  readonly value: number
  readonly unit: string
  readonly min?: number
  readonly max?: number
}

const SECOND = 1_000_000

/** Benchmarks the simulator: idle and busy clusters, seeking, fuzzing and invariant checking. */
export function run(): Promise<BenchResult[]> {
  warmUp()
  return Promise.resolve([idle(5), idle(3), busy(5, 100), ...seek(), fuzzer(), checkers()])
}

function warmUp(): void {
  play(Simulation.create(1, defaultClusterConfig(5)), 60 * SECOND)
}

/** Measures the simulation speed of a cluster that only exchanges heartbeats. */
function idle(members: number): BenchResult {
  const value = measureSpeedup(defaultClusterConfig(members), 1200)
  const row = { name: `${members} idle members`, value, unit: 'virtual s / s' }
  return members === 5 ? { ...row, min: 1000 } : row
}

function busy(members: number, workload: number): BenchResult {
  const config = { ...defaultClusterConfig(members), workload }
  return {
    name: `${members} members, ${workload} puts per simulated second`,
    value: measureSpeedup(config, 60),
    unit: 'virtual s / s',
  }
}

function measureSpeedup(config: ClusterConfig, seconds: number): number {
  const sim = Simulation.create(1, config)
  play(sim, 5 * SECOND)
  const wall = timed(() => {
    for (let done = 1; done <= seconds; done++) {
      play(sim, (5 + done) * SECOND)
      sim.trace.dropBefore(sim.trace.length - 4096)
    }
  })
  return seconds / wall
}

/** Measures replay and seek times in a ten-minute recording with five writes per second and periodic crashes. */
function seek(): readonly BenchResult[] {
  const config = { ...defaultClusterConfig(5), workload: 5 }
  const inputs: RecordedInput[] = []
  for (let at = 20; at < 600; at += 40) {
    const member = `n${1 + ((at / 20) % 5)}`
    inputs.push({ pos: posAtEndOfInstant(at * SECOND), input: { kind: 'crash', member } })
    inputs.push({ pos: posAtEndOfInstant((at + 10) * SECOND), input: { kind: 'restart', member } })
  }
  const recording: Recording = { version: RECORDING_VERSION, seed: 1, config, inputs }
  const player = RecordingPlayer.start(recording)
  const replaySeconds = timed(() => player.runTo(posAtEndOfInstant(600 * SECOND)))
  let worst = 0
  for (let i = 1; i <= 60; i++) {
    const at = ((i * 37) % 60) * 10 + (i % 7)
    worst = Math.max(
      worst,
      timed(() => player.seek(posAtEndOfInstant(at * SECOND))),
    )
  }
  return [
    { name: 'a recording of 10 minutes, from start to end', value: replaySeconds * 1000, unit: 'ms' },
    { name: 'seek anywhere in it, the slowest of 60', value: worst * 1000, unit: 'ms', max: 100 },
  ]
}

function fuzzer(): BenchResult {
  const seeds = 20
  const options = { micros: 60 * SECOND, config: null, rulesOff: [] }
  const wall = timed(() => {
    for (let seed = 1; seed <= seeds; seed++) runFuzzSeed(seed, options)
  })
  return {
    name: 'fuzz seeds of 60 virtual s, every checker at every step',
    value: seeds / wall,
    unit: 'seeds / s',
  }
}

/**
 * Measures the overhead of the always-on invariant checkers by alternating checked and unchecked replays. Uses the
 * fastest round of each, because machine noise only adds time.
 */
function checkers(): BenchResult {
  const options = { micros: 60 * SECOND, config: null, rulesOff: [] }
  const recordings = Array.from({ length: 10 }, (_, i) => runFuzzSeed(i + 1, options).recording)
  const wall = (isChecked: boolean): number =>
    timed(() => {
      for (const recording of recordings) {
        const player = RecordingPlayer.start(recording)
        const watch = new InvariantMonitor(player.sim, true)
        player.runTo(posAtEndOfInstant(60 * SECOND), isChecked ? (sim) => watch.observe(sim) : undefined)
      }
    })
  const rounds = Array.from({ length: 8 }, () => [wall(false), wall(true)] as const)
  const unchecked = Math.min(...rounds.map(([one]) => one))
  const checked = Math.min(...rounds.map(([, one]) => one))
  return {
    name: 'always-on checkers',
    value: (1 - unchecked / checked) * 100,
    unit: '% of the time',
    max: 20,
  }
}

function play(sim: Simulation, until: number): void {
  for (let next = sim.nextAt(); next !== null && next <= until; next = sim.nextAt()) sim.step()
}

/** Returns the wall-clock duration of `work` in seconds. */
function timed(work: () => void): number {
  const start = process.hrtime.bigint()
  work()
  return Number(process.hrtime.bigint() - start) / 1e9
}
