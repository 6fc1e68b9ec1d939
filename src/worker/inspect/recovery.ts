import { AssertionError } from '../../base/assert.ts'
import type { Opened } from '../../etcd/datadir/inspect.ts'
import { recoveryPlan } from '../../etcd/datadir/recovery-plan.ts'
import { recoveryConfig } from '../../etcd/datadir/recovery-run.ts'
import { LabRunner } from '../../sim/script/lab-runner.ts'
import { Simulation } from '../../sim/cluster/simulation.ts'
import type { RecoveryView } from '../../model/protocol/view/inspect.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import { parseLabScript } from '../../model/script/lab-script.ts'
import { refusesDataDirs } from '../../model/data-dirs/parse-data-dirs.ts'
import { planScript, type RecoveryPlan } from '../../model/data-dirs/recovery-plan.ts'

/** null where there is nothing to recover from. */
export function triedPlan(opened: Opened): RecoveryView | null {
  const plan = recoveryPlan(opened)
  if (plan === null) return null
  const config = recoveryConfig(opened)
  if (!config.ok) return { plan, tried: { problem: config.error } }
  const refusal = refusesDataDirs(config.value)
  if (refusal !== null) return { plan, tried: { problem: refusal } }
  try {
    return { plan, tried: played(config.value, plan) }
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error
    return { plan, tried: { problem: `the simulation cannot go on from there (${error.message})` } }
  }
}

function played(config: ClusterConfig, plan: RecoveryPlan): RecoveryView['tried'] {
  const lines = parseLabScript(planScript(plan))
  if (!lines.ok) return { problem: lines.error }
  const sim = Simulation.create(1, config)
  while ((sim.nextAt() ?? Infinity) === 0) sim.step()
  const runner = new LabRunner(sim)
  for (const line of lines.value) {
    const { exit, stderr } = runner.runLine(line)
    if (exit !== 0) return { problem: `${line.text}: ${stderr.trim()}` }
  }
  const running = sim.members.filter(({ standing, status }) => standing === 'voter' && status === 'running')
  const kv = sim.leader()?.server?.kv
  const keys = kv?.range(new Uint8Array(1), new Uint8Array(1)).count ?? 0
  return { config, inputs: runner.inputs, members: running.length, revision: kv?.rev ?? 0, keys }
}
