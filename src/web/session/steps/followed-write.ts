import type { WriteStage } from '../../../model/panels/write-stages.ts'
import type { StepSpan } from '../../../model/steps/step.ts'
import type { SessionParts } from '../session-parts.ts'
import { createWorkerMethods } from '../methods/worker-methods.ts'
import { type Step, chainSteps, NOTHING_SELECTED } from './step.ts'

/** The stages that the inside view of their member shows best. */
const STORAGE_STAGES: readonly WriteStage['stage'][] = ['appended', 'synced', 'applied', 'stored']

/** Handles the `followWrite` command. */
export async function followWrite(parts: SessionParts, request: number): Promise<void> {
  const { modes, player } = parts
  modes.send({ type: 'PAUSE' })
  const response = await createWorkerMethods(parts).queryPanel({ about: 'write', request })
  const stages = response.ok ? response.value.view.stages : []
  if (stages.length === 0) return
  const steps = chainSteps(stages.map(toStill))
  player.send({ type: 'SHOW', sequence: { kind: 'write', isAutoplay: false, stages, steps } })
}

/** Returns a still of a stage, in the view that shows it best and with the write's entry selected. */
function toStill({ pos, stage, member, entry }: WriteStage): StepSpan & Pick<Step, 'view' | 'member'> {
  const view: Step['view'] = {
    ...NOTHING_SELECTED,
    selection: entry === null ? null : { kind: 'entry', member, ...entry },
  }
  return { from: pos, to: pos, beats: [], view, member: STORAGE_STAGES.includes(stage) ? member : null }
}
