import { quorumSize } from '../../base/quorum.ts'
import { err, ok } from '../../base/result.ts'
import type { Input } from '../../model/input/input.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { PlanGoal } from '../../model/steps/plan.ts'
import type { RecordedInput } from '../../model/recording/recording.ts'
import type { DemoId } from '../../model/steps/demos.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { MEMBER_DEMOS } from './demos/members.ts'
import { RAFT_DEMOS } from './demos/raft.ts'
import { REVISION_DEMOS } from './demos/revisions.ts'
import { WAL_DEMOS } from './demos/wal.ts'
import { restoreFaults } from './faults.ts'
import { finishMemberChanges, planAddMember, planRemoveMember } from './membership.ts'
import { IDLE_MS, Rehearsal, type PlanResult, type DemoScript, type Script } from './rehearsal.ts'
import { repair } from './repair.ts'
import { STORAGE_ACTIONS } from './storage-actions.ts'
import { planTour } from './tour.ts'

const DEMOS: Readonly<Record<DemoId, DemoScript>> = {
  ...RAFT_DEMOS,
  ...MEMBER_DEMOS,
  ...REVISION_DEMOS,
  ...WAL_DEMOS,
}

/** Times to try a script after a repair. A retry gets past one-off faults, such as a message that is due to be dropped. */
const TRIES = 3
/** The time between a demo's held frame and the removal of its faults. */
const CLEANUP_DELAY_MICROS: SimMicros = 1000

/**
 * Plans the inputs that reach a goal from the state of `sim`, which it consumes. Deterministic. `followUps` are the
 * inputs that an interrupted membership change still owes; the new plan begins with them.
 */
export function planGoal(sim: Simulation, goal: PlanGoal, followUps: readonly Input[] = []): PlanResult {
  const rehearsal = finishMemberChanges(new Rehearsal(sim), followUps)
  switch (goal.kind) {
    case 'add-member':
      return planAddMember(rehearsal, goal)
    case 'remove-member':
      return planRemoveMember(rehearsal, goal)
    case 'storage':
      return planScript(rehearsal, STORAGE_ACTIONS[goal.action], goal.member)
    case 'demo':
      return planDemo(rehearsal, goal)
    case 'tour':
      return planTour(rehearsal, goal)
    case 'end-demo':
      return ok(rehearsal)
  }
}

/** Plans only the `followUps` of an interrupted membership change. Consumes `sim`. */
export function planFollowUps(sim: Simulation, followUps: readonly Input[]): readonly RecordedInput[] {
  const rehearsal = new Rehearsal(sim)
  // An input at the same instant would take the caption of the action that interrupted the plan.
  if (followUps.some(({ kind }) => kind !== 'start')) rehearsal.wait(rehearsal.heartbeatMicros / 2)
  return finishMemberChanges(rehearsal, followUps).inputs
}

/** Plans the inputs that end a demo at the instant of `sim`, which it consumes. The demo began in `original`. */
export function planCleanup(sim: Simulation, original: Simulation): readonly RecordedInput[] {
  const rehearsal = new Rehearsal(sim)
  restoreFaults(rehearsal, original)
  return rehearsal.inputs
}

function planDemo(
  from: Rehearsal,
  { id, isWhatIf, inside }: Extract<PlanGoal, { readonly kind: 'demo' }>,
): PlanResult {
  const original = from.sim.clone()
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

/** Tries a script on the cluster as it is, and then after more and more thorough repairs. */
function planScript(from: Rehearsal, script: Script, inside: Name | null): PlanResult {
  const obstacle = script.obstacle?.(from)
  if (obstacle != null) return err(obstacle)
  let result = script.attempt(from.clone(), inside)
  let repaired = from
  for (const level of ['outages', 'faults', 'alarms'] as const) {
    if (result.ok) return result
    if (level === 'alarms' && result.error.why !== 'write-rejected') break
    repaired = from.clone()
    repair(repaired, level)
    result = script.attempt(repaired.clone(), inside)
    for (let i = 1; i < TRIES && level !== 'outages' && !result.ok; i++) {
      repaired.wait(repaired.electionMicros)
      repaired.play([0, IDLE_MS])
      repair(repaired, 'outages')
      result = script.attempt(repaired.clone(), inside)
    }
  }
  if (result.ok) return result
  const { voters } = repaired
  const lost = voters.filter(({ status }) => status === 'down').map(({ name }) => name)
  if (voters.length - lost.length < quorumSize(voters.length))
    return err({ why: 'majority-lost', members: lost })
  return err(script.obstacle?.(repaired) ?? result.error)
}
