import { AssertionError } from '../../../base/assert.ts'
import type { OpenedDataDirs } from './analysis/inspect.ts'
import { buildRecoveryPlan } from './analysis/recovery-plan.ts'
import { buildRecoveryConfig } from './analysis/recovery-run.ts'
import { LabScriptRunner } from '../../../sim/script/lab-runner.ts'
import { Simulation } from '../../../sim/cluster/simulation.ts'
import type { SimulatedRecoveryPlan } from '../model/protocol.ts'
import type { ClusterConfig } from '../../../model/recording/config.ts'
import { parseLabScript } from '../../../model/script/lab-script.ts'
import { validateDataDirs } from '../../../model/data-dirs/parse-data-dirs.ts'
import { recoveryPlanToScript, type RecoveryPlan } from '../model/recovery-plan.ts'

/**
 * Builds a recovery plan for the opened files and tests it in the simulator. Returns null if there is nothing to
 * recover from.
 */
export function planAndTestRecovery(opened: OpenedDataDirs): SimulatedRecoveryPlan | null {
  const plan = buildRecoveryPlan(opened)
  if (plan === null) return null
  const config = buildRecoveryConfig(opened)
  if (!config.ok) return { plan, trial: { problem: config.error } }
  const error = validateDataDirs(config.value)
  if (error !== null) return { plan, trial: { problem: error } }
  try {
    return { plan, trial: simulatePlan(config.value, plan) }
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error
    return { plan, trial: { problem: `the simulation cannot continue from there (${error.message})` } }
  }
}

function simulatePlan(config: ClusterConfig, plan: RecoveryPlan): SimulatedRecoveryPlan['trial'] {
  const lines = parseLabScript(recoveryPlanToScript(plan))
  if (!lines.ok) return { problem: lines.error }
  const sim = Simulation.create(1, config)
  while ((sim.nextAt() ?? Infinity) === 0) sim.step()
  const runner = new LabScriptRunner(sim)
  for (const line of lines.value) {
    const { exit, stderr } = runner.runLine(line)
    if (exit !== 0) return { problem: `${line.text}: ${stderr.trim()}` }
  }
  const running = sim.members.filter(
    ({ membershipStatus, status }) => membershipStatus === 'voter' && status === 'running',
  )
  const kv = sim.leader()?.server?.kv
  const keys = kv?.range(new Uint8Array(1), new Uint8Array(1)).count ?? 0
  return { config, inputs: runner.inputs, members: running.length, revision: kv?.rev ?? 0, keys }
}
