/** Sets the user's run aside while a demo plays on a cluster of its own, and brings it back. */
import { instantOf } from '../../../model/playhead-time.ts'
import { selectPlaybackMode } from '../modes/modes.ts'
import type { SessionParts, FirstRun } from '../session-parts.ts'
import type { UiViewState } from '../store/app-state.ts'

/** Parks the run on screen, unless that is already a demo's. An embed has no run to return to. */
export async function parkRun({ store, frames, run: manager, modes }: SessionParts): Promise<void> {
  const { run, view, playback, parkedRun } = store.getState()
  if (parkedRun !== null || view.embed !== null) return
  const [pos, time] = [frames.currentPos(), frames.clock().at]
  const at = instantOf(time) === pos.at ? { ...pos, at: time } : pos
  const isPlaying = selectPlaybackMode(modes.getSnapshot()) === 'playing'
  store.setState({ parkedRun: { run, view, playback, at, isPlaying } })
  if (run.recording !== null) await manager.request({ kind: 'park' })
}

/** Brings back the parked run, if there is one. `first` stands in for a run that was parked before it had loaded. */
export async function unparkRun(
  { store, frames, run: manager, modes, player }: SessionParts,
  first: FirstRun,
): Promise<void> {
  const { parkedRun, status } = store.getState()
  // After a crash, it stays parked until there is a worker again.
  if (parkedRun === null || status.kind === 'halted') return
  const { run, playback, at, isPlaying } = parkedRun
  store.setState({ parkedRun: null })
  player.send({ type: 'CLOSE' })
  player.send({ type: 'SPEED', speed: playback.speed })
  modes.send({ type: isPlaying ? 'PLAY' : 'PAUSE' })
  if (run.recording === null) await manager.load(first.recording, first.at, { undo: first.undo ?? [] })
  else {
    await manager.load(
      run.recording,
      { ...at, at: instantOf(at.at) },
      { undo: run.userActions, isParked: true },
    )
    const { seenTo, leftRuns, lastAction } = run
    store.setState((now) => ({
      run: { ...now.run, seenTo: Math.max(seenTo, now.run.seenTo), leftRuns, lastAction },
    }))
  }
  // The view may name a member that only this run has. Opening it starts the current hold over.
  store.setState(({ view }) => ({ view: { ...view, ...pickScreenView(parkedRun.view) } }))
  await manager.syncOpenedMember(frames.currentPos())
  frames.seekPhase(at.at)
}

/** Returns the parts of a view that a story replaces. */
export function pickScreenView(view: UiViewState): Partial<UiViewState> {
  const { inside, focus, stage, showsNotation, logsEnd, line, stretch, half, selection, detail } = view
  const { panel, isDetailsOpen, serverLog, showsSideView } = view
  const panels = { panel, isDetailsOpen, serverLog, showsSideView }
  return { inside, focus, stage, showsNotation, logsEnd, line, stretch, half, selection, detail, ...panels }
}
