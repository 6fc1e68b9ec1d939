import type { Milestone } from '../../../model/activities/activity.ts'
import type { ActivityRow } from '../../../model/activities/rows.ts'
import { posAtEndOfInstant, type SimMicros } from '../../../model/position.ts'
import { getElectionMicros, type Recording } from '../../../model/recording/recording.ts'
import type { PlaybackSpeed } from '../../../playback/playhead.ts'
import { findReplayEnd } from '../../../playback/shown-milestones.ts'
import type { SessionParts } from '../session-parts.ts'
import type { AppState } from '../store/app-state.ts'
import { chainSteps, type StepSequence } from './step.ts'

/** A replay takes this many times as long as its stretch does at the automatic speed, and as the row did at first. */
const SLOWDOWN = 2
/** A row that had few cues, or none, counts as having taken this long. */
const MIN_VIEWING_MS = 2000
/** A row that stayed open during many other activities, which its replay leaves out, counts as having taken this long. */
const MAX_VIEWING_MS = 12_000
const AFTERMATH_MICROS = 50_000

/** Handles the `replay` command: plays a row's milestones slowly and in full, in the view on screen, and rests at its end. */
export async function replayRow(
  { store, frames, run, player }: SessionParts,
  row: ActivityRow,
): Promise<void> {
  const { id, milestones } = row
  const { stage } = store.getState().view
  const { at, seq } = findReplayEnd(row, stage).event
  const from = posAtEndOfInstant(Math.max(0, findStart(milestones[0], store.getState().run.recording)))
  const speedAfter = findSpeedAfter(store.getState(), player.getSnapshot().context.sequence)
  // At a fixed speed, it would be over in a moment.
  player.send({ type: 'SPEED', speed: 'auto' })
  const replayed = new Set(milestones.map(({ activity }) => activity))
  // What happens in one instant moves only after it.
  const to = at === milestones[0].event.at ? posAtEndOfInstant(at + AFTERMATH_MICROS) : { at, seq }
  // The first viewing went on through the last cue, whereas a replay rests on it.
  const lastCue = frames.pacer
    .cues()
    .findLast((cue) => cue.from <= at && milestones.some(({ event }) => event.id === cue.milestone.event.id))
  const end = Math.max(to.at, lastCue?.to ?? 0)
  const viewingMs =
    speedAfter === 'auto' ? frames.viewMs(end) - frames.viewMs(from.at) : (end - from.at) / 1000 / speedAfter
  const minMs = SLOWDOWN * Math.min(MAX_VIEWING_MS, Math.max(MIN_VIEWING_MS, viewingMs))
  if (!frames.jump(from)) await run.seek({ kind: 'pos', pos: from })
  const beats = [{ until: to.at + 1, minMs, maxMs: Infinity }]
  const steps = chainSteps([{ from, to, beats, replayed, slowdown: SLOWDOWN }])
  player.send({ type: 'OPEN', sequence: { kind: 'replay', isAutoplay: false, row: id, steps, speedAfter } })
}

/**
 * Returns the instant after which a replay begins. That of an election is the start of the timers' race: the fault that
 * has silenced the leader, but no earlier than the longest timeout.
 */
function findStart({ event, cause }: Milestone, recording: Recording | null): SimMicros {
  if (event.kind !== 'campaign' || event.trigger !== 'timeout' || recording === null) return event.at - 1
  const earliest = event.at - 2 * getElectionMicros(recording, event)
  return Math.min(event.at - 1, Math.max(earliest, cause?.at ?? earliest))
}

/** Returns the speed that the reader chose last, which a replay that is still open has replaced. */
function findSpeedAfter({ playback: { speed }, run }: AppState, open: StepSequence | null): PlaybackSpeed {
  if (run.isLive) return 'auto'
  return speed === 'auto' && open?.kind === 'replay' ? open.speedAfter : speed
}
