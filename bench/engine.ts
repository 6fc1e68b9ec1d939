import { swarmRun } from '../src/sim/fuzz/swarm-run.ts'
import { CheckerWatch } from '../src/sim/fuzz/watch-run.ts'
import { Player } from '../src/sim/cluster/player.ts'
import { Simulation } from '../src/sim/cluster/simulation.ts'
import { defaultConfig, type ClusterConfig } from '../src/model/recording/config.ts'
import { endOf } from '../src/model/position.ts'
import type { RecordedInput, Recording } from '../src/model/recording/recording.ts'

export interface Row {
  readonly name: string
  readonly value: number
  readonly unit: string
  readonly least?: number
  readonly most?: number
}

const SECOND = 1_000_000

/** How fast the engine is: idle, busy, sought in, and searched for broken promises. */
export function run(): Promise<Row[]> {
  warmUp()
  return Promise.resolve([idle(5), idle(3), busy(5, 100), ...seek(), swarm(), checkers()])
}

function warmUp(): void {
  play(Simulation.create(1, defaultConfig(5)), 60 * SECOND)
}

/** A cluster that only beats. */
function idle(members: number): Row {
  const value = virtualPerWall(defaultConfig(members), 1200)
  const row = { name: `${members} idle members`, value, unit: 'virtual s / s' }
  return members === 5 ? { ...row, least: 2000 } : row
}

function busy(members: number, workload: number): Row {
  const config = { ...defaultConfig(members), workload }
  return {
    name: `${members} members, ${workload} puts a virtual second`,
    value: virtualPerWall(config, 60),
    unit: 'virtual s / s',
  }
}

function virtualPerWall(config: ClusterConfig, seconds: number): number {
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

/** Ten minutes of a page's cluster with five writes a second and a fault now and then. */
function seek(): readonly Row[] {
  const config = { ...defaultConfig(5), workload: 5 }
  const inputs: RecordedInput[] = []
  for (let at = 20; at < 600; at += 40) {
    const member = `n${1 + ((at / 20) % 5)}`
    inputs.push({ pos: endOf(at * SECOND), input: { kind: 'crash', member } })
    inputs.push({ pos: endOf((at + 10) * SECOND), input: { kind: 'restart', member } })
  }
  const recording: Recording = { version: 1, seed: 1, config, inputs }
  const player = Player.start(recording)
  const whole = timed(() => player.runTo(endOf(600 * SECOND)))
  let worst = 0
  for (let i = 1; i <= 60; i++) {
    const at = ((i * 37) % 60) * 10 + (i % 7)
    worst = Math.max(
      worst,
      timed(() => player.seek(endOf(at * SECOND))),
    )
  }
  return [
    { name: 'a recording of 10 minutes, from start to end', value: whole * 1000, unit: 'ms' },
    { name: 'seek anywhere in it, the slowest of 60', value: worst * 1000, unit: 'ms', most: 100 },
  ]
}

function swarm(): Row {
  const seeds = 20
  const options = { micros: 60 * SECOND, config: null, rulesOff: [] }
  const wall = timed(() => {
    for (let seed = 1; seed <= seeds; seed++) swarmRun(seed, options)
  })
  return {
    name: 'swarm seeds of 60 virtual s, every checker at every step',
    value: seeds / wall,
    unit: 'seeds / s',
  }
}

/** What it costs that every promise is looked after all the time: the same runs, watched and not, in turn; what disturbs the machine only adds. */
function checkers(): Row {
  const options = { micros: 60 * SECOND, config: null, rulesOff: [] }
  const recordings = Array.from({ length: 10 }, (_, i) => swarmRun(i + 1, options).recording)
  const wall = (isWatched: boolean): number =>
    timed(() => {
      for (const recording of recordings) {
        const player = Player.start(recording)
        const watch = new CheckerWatch(player.sim, true)
        player.runTo(endOf(60 * SECOND), isWatched ? (sim) => watch.observe(sim) : undefined)
      }
    })
  const rounds = Array.from({ length: 8 }, () => [wall(false), wall(true)] as const)
  const alone = Math.min(...rounds.map(([one]) => one))
  const watched = Math.min(...rounds.map(([, one]) => one))
  return { name: 'always-on checkers', value: (1 - alone / watched) * 100, unit: '% of the time', most: 15 }
}

function play(sim: Simulation, until: number): void {
  for (let next = sim.nextAt(); next !== null && next <= until; next = sim.nextAt()) sim.step()
}

/** Wall seconds. */
function timed(work: () => void): number {
  const start = process.hrtime.bigint()
  work()
  return Number(process.hrtime.bigint() - start) / 1e9
}
