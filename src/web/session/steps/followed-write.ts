import type { WriteStage } from '../../../model/panels/write-stages.ts'
import type { StepSpan } from '../../../model/steps/step.ts'
import type { SessionParts } from '../session-parts.ts'
import { createWorkerMethods } from '../methods/worker-methods.ts'
import type { StageView } from '../store/app-state.ts'
import { type Step, chainSteps, NOTHING_SELECTED } from './step.ts'

/** The stages that the inside view of their member shows best. */
const STORAGE_STAGES: readonly WriteStage['stage'][] = ['appended', 'synced', 'applied', 'stored']

/** Handles the `followWrite` command. */
export async function followWrite(parts: SessionParts, request: number): Promise<void> {
  const { store, modes, player } = parts
  modes.send({ type: 'PAUSE' })
  const response = await createWorkerMethods(parts).queryPanel({ about: 'write', request })
  const stages = response.ok ? response.value.view.stages : []
  if (stages.length === 0) return
  const steps = chainSteps(stages.map((stage) => toStill(stage, store.getState().view.stage)))
  player.send({ type: 'SHOW', sequence: { kind: 'write', isAutoplay: false, stages, steps } })
}

/** Returns a still of a stage, in the view that shows it best and with the write's entry selected. */
function toStill(
  { pos, stage, member, entry }: WriteStage,
  clusterView: StageView,
): StepSpan & Pick<Step, 'view'> {
  const view: Step['view'] = {
    ...NOTHING_SELECTED,
    ...(STORAGE_STAGES.includes(stage)
      ? { inside: member, stage: clusterView === 'logs' ? 'logs' : 'cluster' }
      : { inside: null, focus: 'inside' }),
    selection: entry === null ? null : { kind: 'entry', member, ...entry },
  }
  return { from: pos, to: pos, beats: [], view }
}
