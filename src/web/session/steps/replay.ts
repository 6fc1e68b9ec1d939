import type { ActivityRow } from '../../../model/activities/rows.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import { listShownMilestones } from '../../../playback/shown-milestones.ts'
import type { SessionParts } from '../session-parts.ts'
import { chainSteps } from './step.ts'

/** Handles the `replay` command: plays a row's milestones at full length in the view on screen, and rests on the last. */
export async function replayRow(
  { store, frames, run, player }: SessionParts,
  row: ActivityRow,
): Promise<void> {
  const { id, milestones } = row
  const { at, seq } = (listShownMilestones(row, store.getState().view.stage).at(-1) ?? milestones[0]).event
  const from = posAtEndOfInstant(Math.max(0, milestones[0].event.at - 1))
  // At a fixed speed, it would be over in a moment.
  player.send({ type: 'SPEED', speed: 'auto' })
  if (!frames.jump(from)) await run.seek({ kind: 'pos', pos: from })
  const replayed = new Set(milestones.map(({ activity }) => activity))
  const beats = [{ until: at + 1, minMs: 0, maxMs: Infinity }]
  const steps = chainSteps([{ from, to: { at, seq }, beats, replayed }])
  player.send({ type: 'OPEN', sequence: { kind: 'replay', isAutoplay: false, row: id, steps } })
}
