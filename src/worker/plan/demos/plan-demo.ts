import type { SimMicros } from '../../../model/position.ts'
import type { DemoId } from '../../../model/steps/demos.ts'
import type { DemoGoal } from '../../../model/steps/plan.ts'
import type { Simulation } from '../../../sim/cluster/simulation.ts'
import { restoreFaults } from '../faults.ts'
import { planScript } from '../planner.ts'
import { Rehearsal, type DemoScript, type PlanResult } from '../rehearsal.ts'
import { MEMBER_DEMOS } from './members.ts'
import { RAFT_DEMOS } from './raft.ts'
import { REVISION_DEMOS } from './revisions.ts'
import { WAL_DEMOS } from './wal.ts'

const DEMOS: Readonly<Record<DemoId, DemoScript>> = {
  ...RAFT_DEMOS,
  ...MEMBER_DEMOS,
  ...REVISION_DEMOS,
  ...WAL_DEMOS,
}

/** The time between a demo's held frame and the removal of its faults. */
const CLEANUP_DELAY_MICROS: SimMicros = 1000

/** Plans a demo from the state of `sim`, which it consumes. Deterministic. Earlier actions must have finished. */
export function planDemo(sim: Simulation, { id, isWhatIf, inside }: DemoGoal): PlanResult {
  const original = sim.clone()
  const from = new Rehearsal(sim)
  if (from.sim.isTrafficOn) from.act({ kind: 'traffic', on: false })
  const demo = DEMOS[id]
  const result = planScript(from, isWhatIf ? { ...demo, attempt: demo.whatIf } : demo, inside)
  if (!result.ok) return result
  const planned = result.value
  // Waits and repairs play in the view that the demo starts with.
  const firstView = planned.steps.find(({ view }) => view !== null)?.view ?? null
  planned.steps = planned.steps.map((step) => {
    const view = step.view ?? firstView
    return { ...step, view: view && { parts: demo.parts, ...view } }
  })
  planned.wait(CLEANUP_DELAY_MICROS)
  restoreFaults(planned, original)
  return result
}
