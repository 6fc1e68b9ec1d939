import type { WriteStage } from '../../../model/panels/write-stages.ts'
import type { Step } from '../../../model/steps/step.ts'
import type { Session } from '../session.ts'

/** The stages that the inside view of their member shows best. */
const STORAGE_STAGES: readonly WriteStage['stage'][] = ['appended', 'synced', 'applied', 'stored']

/**
 * Has the step player show the first stage of a client's write. Each stage opens the view that shows it best, and selects the
 * write's entry. Playing or changing the run ends the sequence. Only pauses if the request is unknown.
 */
export async function followWrite(session: Session, request: number): Promise<void> {
  const { player } = session
  session.pause()
  const response = await session.queryPanel({ about: 'write', request })
  const stages = response.ok ? response.value.view.stages : []
  if (stages.length === 0) return
  const sequence = { kind: 'write', stages, steps: stages.map(toStep) } as const
  const subscription = player.subscribe((now) => {
    if (now.context.sequence !== sequence) return subscription.unsubscribe()
    const stage = stages[now.context.index]
    if (stage !== undefined && now.matches('seeking')) showStage(session, stage)
  })
  player.send({ type: 'SHOW', sequence })
}

/** Returns a still frame with live narration. */
function toStep({ pos }: WriteStage): Step {
  return { recording: null, from: pos, to: pos, beats: [], caption: null, view: null }
}

function showStage(session: Session, { stage, member, entry }: WriteStage): void {
  session.lookInside(STORAGE_STAGES.includes(stage) ? member : null)
  session.select(entry === null ? null : { kind: 'entry', member, ...entry })
}
