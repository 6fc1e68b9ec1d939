import type { ActivityRow } from '../../../model/activities/rows.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import type { PlaybackSpeed } from '../../../playback/playhead.ts'
import { findReplayEnd, listShownMilestones } from '../../../playback/shown-milestones.ts'
import type { SessionParts } from '../session-parts.ts'
import type { AppState } from '../store/app-state.ts'
import { chainSteps, type StepSequence } from './step.ts'

/** A replay is slowed until it has this long for each milestone, but not to more than the second figure in all. */
const [MS_PER_MILESTONE, MAX_STRETCHED_MS] = [2500, 10_000]
const AFTERMATH_MICROS = 50_000

/** Handles the `replay` command: plays a row's milestones at full length in the view on screen, and rests at its end. */
export async function replayRow(
  { store, frames, run, player }: SessionParts,
  row: ActivityRow,
): Promise<void> {
  const { id, milestones } = row
  const { stage } = store.getState().view
  const shown = listShownMilestones(row, stage)
  const { at, seq } = findReplayEnd(row, stage).event
  const from = posAtEndOfInstant(Math.max(0, milestones[0].event.at - 1))
  const speedAfter = findSpeedAfter(store.getState(), player.getSnapshot().context.sequence)
  // At a fixed speed, it would be over in a moment.
  player.send({ type: 'SPEED', speed: 'auto' })
  if (!frames.jump(from)) await run.seek({ kind: 'pos', pos: from })
  const replayed = new Set(milestones.map(({ activity }) => activity))
  // What happens in one instant moves only after it.
  const to = at === milestones[0].event.at ? posAtEndOfInstant(at + AFTERMATH_MICROS) : { at, seq }
  const minMs = Math.min(MAX_STRETCHED_MS, MS_PER_MILESTONE * Math.max(1, shown.length - 1))
  const steps = chainSteps([{ from, to, beats: [{ until: to.at + 1, minMs, maxMs: Infinity }], replayed }])
  player.send({ type: 'OPEN', sequence: { kind: 'replay', isAutoplay: false, row: id, steps, speedAfter } })
}

/** Returns the speed that the reader chose last, which a replay that is still open has replaced. */
function findSpeedAfter({ playback: { speed }, run }: AppState, open: StepSequence | null): PlaybackSpeed {
  if (run.isLive) return 'auto'
  return speed === 'auto' && open?.kind === 'replay' ? open.speedAfter : speed
}
