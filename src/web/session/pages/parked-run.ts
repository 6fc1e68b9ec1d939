/** Sets the user's run aside while a story plays on a cluster of its own, and brings it back. */
import { instantOf } from '../../../model/playhead-time.ts'
import type { ParkingSlot } from '../../../model/protocol/messages.ts'
import { selectPlaybackMode } from '../modes/modes.ts'
import type { SessionParts, FirstRun } from '../session-parts.ts'
import type { ParkedRun, UiViewState } from '../store/app-state.ts'
import { pickUrlSettings } from '../url/url-keys.ts'
import { changeView } from '../store/change-view.ts'

/** Parks the run on screen. The worker handles requests in order, so the next one may already replace it. */
export function parkRun({ store, frames, run: manager, modes }: SessionParts, slot: ParkingSlot): ParkedRun {
  const { route, run, view, playback } = store.getState()
  const [pos, time] = [frames.currentPos(), frames.clock().at]
  const at = instantOf(time) === pos.at ? { ...pos, at: time } : pos
  const isPlaying = selectPlaybackMode(modes.getSnapshot()) === 'playing'
  if (run.recording !== null) void manager.request({ kind: 'park', slot })
  return { slot, route, run, view, playback, at, isPlaying }
}

/** Brings back a run with its playback and undo history. `first` stands in for one that was parked before it had loaded. */
export async function unparkRun(
  { store, run: manager, modes, player }: SessionParts,
  { slot, run, playback, at, isPlaying }: ParkedRun,
  first: FirstRun,
): Promise<void> {
  player.send({ type: 'CLOSE' })
  player.send({ type: 'SPEED', speed: playback.speed })
  modes.send({ type: isPlaying ? 'PLAY' : 'PAUSE' })
  // A run that has yet to load cannot have been replaced.
  if (store.getState().run.recording === null) return
  if (run.recording === null) return manager.load(first.recording, first.at, { undo: first.undo ?? [] })
  await manager.load(
    run.recording,
    { ...at, at: instantOf(at.at) },
    { undo: run.userActions, parkedIn: slot },
  )
  const { seenTo, leftRuns, lastAction } = run
  store.setState((now) => ({
    run: { ...now.run, seenTo: Math.max(seenTo, now.run.seenTo), leftRuns, lastAction },
  }))
}

/** Brings back the view of a run after `unparkRun`, since it may name a member that only that run has. */
export async function restoreView(
  { store, frames, run: manager }: SessionParts,
  parked: ParkedRun,
): Promise<void> {
  changeView(store, pickScreenView(parked.view))
  if (parked.run.recording === null) return
  // Opening a member starts the current hold over.
  await manager.syncOpenedMember(frames.currentPos())
  frames.seekPhase(parked.at.at)
}

/** Returns the parts of a view that a story replaces. */
function pickScreenView(view: UiViewState): Partial<UiViewState> {
  const { stage, logsEnd, line, stretch, detail, isDetailsOpen, serverLog, showsSideView } = view
  const others = { stage, logsEnd, line, stretch, detail, isDetailsOpen, serverLog, showsSideView }
  return { ...pickUrlSettings(view, 'screen'), ...others }
}
