import { posAtEndOfInstant } from '../../../model/position.ts'
import type { TimeStretch } from '../../../model/protocol/view/sequence.ts'
import type { StageSize } from '../../renderer/layout-constraints.ts'
import type { Mark } from '../../renderer/mark.ts'
import { defaultSequenceScale, layoutSequence } from '../../renderer/timeline/sequence-frame.ts'
import { buildSequenceModel, type SequenceModel } from '../../renderer/timeline/sequence-model.ts'
import { buildSequenceDrawing } from '../../renderer/timeline/sequence-drawing.ts'
import type { SequenceTexts } from '../../renderer/timeline/sequence-text.ts'
import type { Session } from '../../session/session.ts'

/** How much simulated time is loaded at once, in microseconds. */
const BATCH = 10_000_000

/**
 * Returns a function that draws a video's frame at a time, for increasing times. The diagram grows in place if the whole
 * stretch is legible at once or `mustFit`, and otherwise scrolls. The function rejects if the worker refuses.
 */
export function animateSequence(
  session: Session,
  stretch: TimeStretch,
  size: StageSize,
  hasHeartbeats: boolean,
  t: SequenceTexts,
  mustFit = false,
): (at: number) => Promise<readonly Mark[]> {
  let model: SequenceModel | null = null
  const camera = { scale: defaultSequenceScale(size.width), from: null }
  return async (at) => {
    if (model === null || at > model.data.to) {
      const until = posAtEndOfInstant(Math.ceil(Math.min(stretch.to, at + BATCH)))
      const response = await session.queryPanel({ about: 'sequence', since: 0, hasHeartbeats }, until)
      if (!response.ok) throw new Error(response.error.why)
      const { markers } = session.store.getState().run
      model = buildSequenceModel(response.value.view.sequence, markers, session.recording().config, t)
    }
    const fitted = layoutSequence(model, size, at, camera, t.lang, stretch)
    const fits = stretch.to - stretch.from <= BATCH && fitted.scale >= camera.scale * 0.6
    const frame = fits || mustFit ? fitted : layoutSequence(model, size, at, camera, t.lang)
    return buildSequenceDrawing(model, frame, { messages: [], stretch: null }, t)
  }
}
