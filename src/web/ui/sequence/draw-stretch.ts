import { posAtEndOfInstant } from '../../../model/position.ts'
import type { TimeStretch } from '../../../model/panels/sequence.ts'
import type { StageSize } from '../../../renderer/ring/layout/layout-constraints.ts'
import type { Mark } from '../../../renderer/shared/mark.ts'
import { defaultSequenceScale, layoutSequence } from '../../../renderer/sequence/sequence-frame.ts'
import { buildSequenceModel } from '../../../renderer/sequence/sequence-model.ts'
import { buildSequenceDrawing } from '../../../renderer/sequence/sequence-drawing.ts'
import type { SequenceTexts } from '../../../renderer/sequence/sequence-text.ts'
import type { Session } from '../../session/session.ts'

/** Draws the diagram of a whole stretch, fitted to `size`. Rejects if the worker cannot provide its messages. */
export async function drawSequenceStretch(
  session: Session,
  stretch: TimeStretch,
  size: StageSize,
  hasHeartbeats: boolean,
  t: SequenceTexts,
): Promise<readonly Mark[]> {
  const until = posAtEndOfInstant(Math.ceil(stretch.to))
  const response = await session.queryPanel({ about: 'sequence', since: 0, hasHeartbeats }, until)
  if (!response.ok) throw new Error(response.error.why)
  const { markers } = session.store.getState().run
  const model = buildSequenceModel(response.value.view.sequence, markers, session.recording().config, t)
  const camera = { scale: defaultSequenceScale(size.width), from: null }
  const frame = layoutSequence(model, size, stretch.to, camera, t.lang, stretch)
  return buildSequenceDrawing(model, frame, { messages: [], stretch: null }, t)
}
