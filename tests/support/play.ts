import type { TraceKind, TraceOf } from '../../src/model/events/trace.ts'
import { defaultConfig } from '../../src/model/recording/config.ts'
import { parseLabScript } from '../../src/model/script/lab-script.ts'
import { openingOf } from '../../src/model/script/script-opening.ts'
import { CheckerSet } from '../../src/sim/cluster/checkers/checker-set.ts'
import { CHECKERS } from '../../src/sim/cluster/checkers/index.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { LabRunner, type LineResult } from '../../src/sim/script/lab-runner.ts'

export interface Played {
  readonly sim: Simulation
  /** What the lines printed, by their place. */
  readonly out: readonly string[]
  readonly results: readonly LineResult[]
  /** Claims that a checker saw broken. */
  readonly broken: readonly string[]
  /** The names of these checkers, each once. */
  readonly rules: readonly string[]
}

/** Plays a lab script to its end, while every checker watches. */
export function play(script: string, seed = 1, members = 3): Played {
  const lines = parseLabScript(script)
  const opening = openingOf(script, defaultConfig(members))
  if (!lines.ok || !opening.ok) throw new Error('the script can be read')
  const sim = Simulation.create(seed, opening.value.config)
  const checkers = CheckerSet.of(CHECKERS)
  const broken: string[] = []
  const rules = new Set<string>()
  let seen = 0
  const runner = new LabRunner(sim, () => {
    const events = sim.trace.since(seen)
    seen = sim.trace.length
    for (const { claim, detail } of checkers.observe(events, sim)) {
      broken.push(detail)
      rules.add(claim)
    }
  })
  const results = runner.runScript(lines.value)
  return {
    sim,
    results,
    out: results.map(({ stdout, stderr }) => stdout + stderr),
    broken,
    rules: [...rules],
  }
}

/** What the run told of one kind. */
export function told<K extends TraceKind>(sim: Simulation, kind: K): TraceOf<K>[] {
  return sim.trace.since(0).filter((event): event is TraceOf<K> => event.kind === kind)
}

export function runFor(sim: Simulation, micros: number): void {
  const until = sim.pos.at + micros
  while ((sim.nextAt() ?? Infinity) <= until) sim.step()
  sim.advanceTo(until)
}
