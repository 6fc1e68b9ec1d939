import type { WriteStage } from '../../../model/panels/write-stages.ts'
import type { Step } from '../../../model/steps/step.ts'
import type { SessionParts } from '../session-parts.ts'
import { createViewHandlers } from '../methods/view-methods.ts'
import { createWorkerMethods } from '../methods/worker-methods.ts'

/** The stages that the inside view of their member shows best. */
const STORAGE_STAGES: readonly WriteStage['stage'][] = ['appended', 'synced', 'applied', 'stored']

/** Handles the `followWrite` command. */
export async function followWrite(parts: SessionParts, request: number): Promise<void> {
  const { store, modes, player } = parts
  modes.send({ type: 'PAUSE' })
  const response = await createWorkerMethods(parts).queryPanel({ about: 'write', request })
  const stages = response.ok ? response.value.view.stages : []
  if (stages.length === 0) return
  const sequence = { kind: 'write', stages, steps: stages.map(toStep) } as const
  const subscription = player.subscribe((now) => {
    if (now.context.sequence !== sequence) return subscription.unsubscribe()
    const stage = stages[now.context.index]
    if (stage !== undefined && now.matches('seeking')) showStage(store, stage)
  })
  player.send({ type: 'SHOW', sequence })
}

/** Returns a still frame with live narration. */
function toStep({ pos }: WriteStage): Step {
  return { recording: null, from: pos, to: pos, beats: [], caption: null, view: null }
}

function showStage(store: SessionParts['store'], { stage, member, entry }: WriteStage): void {
  const { lookInside, setView } = createViewHandlers(store)
  lookInside({ member: STORAGE_STAGES.includes(stage) ? member : null })
  setView({ view: { selection: entry === null ? null : { kind: 'entry', member, ...entry } } })
}
