import type { ViolationCause } from '../../src/model/events/run-events.ts'
import type { TraceEventKind, TraceEventOf } from '../../src/model/events/trace.ts'
import { defaultClusterConfig } from '../../src/model/recording/config.ts'
import { type Recording, RECORDING_VERSION } from '../../src/model/recording/recording.ts'
import { parseLabScriptHeader } from '../../src/story/script/script-header.ts'
import { parseLabScript } from '../../src/story/script/lab-script.ts'
import { InvariantCheckerSet } from '../../src/sim/cluster/checkers/checker-set.ts'
import { INVARIANT_CHECKERS } from '../../src/sim/cluster/checkers/index.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { LabScriptRunner, type LabLineResult } from '../../src/sim/script/lab-runner.ts'
import { describeDamage } from './describe-damage.ts'

export interface LabScriptTestResult {
  readonly sim: Simulation
  readonly recording: Recording
  /** The output of each script line, by index. */
  readonly out: readonly string[]
  readonly results: readonly LabLineResult[]
  /** Details of the invariant violations that the checkers found. */
  readonly violations: readonly string[]
  /** Names of the violated invariants, without duplicates. */
  readonly rules: readonly string[]
  /** What has allowed each of the `violations`. */
  readonly causes: readonly ViolationCause[]
}

/** Runs a lab script to its end with all invariant checkers enabled. */
export function playLabScript(script: string, seed = 1, members = 3): LabScriptTestResult {
  const lines = parseLabScript(script)
  const header = parseLabScriptHeader(script, defaultClusterConfig(members))
  if (!lines.ok || !header.ok) throw new Error('the script can be read')
  const sim = Simulation.create(seed, header.value.config)
  const checkers = InvariantCheckerSet.of(INVARIANT_CHECKERS)
  const violations: string[] = []
  const causes: ViolationCause[] = []
  const rules = new Set<string>()
  let seen = 0
  const runner = new LabScriptRunner(sim, () => {
    const events = sim.trace.since(seen)
    seen = sim.trace.length
    for (const { invariant, damage, allowedBy } of checkers.observe(events, sim)) {
      violations.push(describeDamage({ damage }))
      causes.push(allowedBy)
      rules.add(invariant)
    }
  })
  const results = runner.runScript(lines.value)
  return {
    sim,
    recording: { version: RECORDING_VERSION, seed, config: header.value.config, inputs: runner.inputs },
    results,
    out: results.map(({ stdout, stderr }) => stdout + stderr),
    violations,
    rules: [...rules],
    causes,
  }
}

/** Returns all of a run's trace events of one kind. */
export function eventsOfKind<K extends TraceEventKind>(sim: Simulation, kind: K): TraceEventOf<K>[] {
  return sim.trace.since(0).filter((event): event is TraceEventOf<K> => event.kind === kind)
}

export function advanceSimBy(sim: Simulation, micros: number): void {
  const until = sim.pos.at + micros
  while ((sim.nextAt() ?? Infinity) <= until) sim.step()
  sim.advanceTo(until)
}
