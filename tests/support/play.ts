import type { TraceKind, TraceEventOf } from '../../src/model/events/trace.ts'
import { defaultConfig } from '../../src/model/recording/config.ts'
import { parseLabScript } from '../../src/model/script/lab-script.ts'
import { parseScriptHeader } from '../../src/model/script/script-header.ts'
import { CheckerSet } from '../../src/sim/cluster/checkers/checker-set.ts'
import { CHECKERS } from '../../src/sim/cluster/checkers/index.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { LabRunner, type LineResult } from '../../src/sim/script/lab-runner.ts'

export interface ScriptResult {
  readonly sim: Simulation
  /** The output of each script line, by index. */
  readonly out: readonly string[]
  readonly results: readonly LineResult[]
  /** Details of the invariant violations that the checkers found. */
  readonly violations: readonly string[]
  /** Names of the violated invariants, without duplicates. */
  readonly rules: readonly string[]
}

/** Runs a lab script to its end with all invariant checkers enabled. */
export function playScript(script: string, seed = 1, members = 3): ScriptResult {
  const lines = parseLabScript(script)
  const header = parseScriptHeader(script, defaultConfig(members))
  if (!lines.ok || !header.ok) throw new Error('the script can be read')
  const sim = Simulation.create(seed, header.value.config)
  const checkers = CheckerSet.of(CHECKERS)
  const violations: string[] = []
  const rules = new Set<string>()
  let seen = 0
  const runner = new LabRunner(sim, () => {
    const events = sim.trace.since(seen)
    seen = sim.trace.length
    for (const { claim, detail } of checkers.observe(events, sim)) {
      violations.push(detail)
      rules.add(claim)
    }
  })
  const results = runner.runScript(lines.value)
  return {
    sim,
    results,
    out: results.map(({ stdout, stderr }) => stdout + stderr),
    violations,
    rules: [...rules],
  }
}

/** Returns all of a run's trace events of one kind. */
export function eventsOfKind<K extends TraceKind>(sim: Simulation, kind: K): TraceEventOf<K>[] {
  return sim.trace.since(0).filter((event): event is TraceEventOf<K> => event.kind === kind)
}

export function runFor(sim: Simulation, micros: number): void {
  const until = sim.pos.at + micros
  while ((sim.nextAt() ?? Infinity) <= until) sim.step()
  sim.advanceTo(until)
}
