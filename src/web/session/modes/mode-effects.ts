/** Connects the modes machine to the browser and to playback. */
import { watchPresence } from '../presence.ts'
import { isStoryNarrating, isStoryRecorded } from '../story/story-state.ts'
import { selectPlaybackMode } from './modes.ts'
import type { SessionParts } from '../session-parts.ts'

/**
 * Starts the machine and sends it the user's interactions. Returns a function that stops the latter. Of two side-by-side
 * sessions, only the main one does this.
 */
export function startModes({ modes, playback }: SessionParts, play: boolean): () => void {
  modes.start()
  if (play) playback.play()
  return watchPresence({
    onInteraction: () => modes.send({ type: 'INTERACTION' }),
    onHidden: () => modes.send({ type: 'HIDE' }),
    onVisible: () => modes.send({ type: 'SHOW' }),
  })
}

/** Notifies the frame player of every change of mode. Returns a function that stops this. */
export function syncFramesWithMode({ store, frames, run, modes, commands }: SessionParts): () => void {
  let mode = selectPlaybackMode(modes.getSnapshot())
  const subscription = modes.subscribe((now) => {
    const before = mode
    mode = selectPlaybackMode(now)
    frames.handleModeChange()
    if (mode !== 'paused' || before !== 'playing' || !frames.isCoarse()) return
    // Fast playback batches steps, so reload them at full resolution, unless the command that paused does so itself.
    const { epoch } = store.getState().run
    commands.followUp(async () => {
      if (store.getState().run.epoch === epoch) await run.seek({ kind: 'pos', pos: frames.currentPos() })
    })
  })
  return () => subscription.unsubscribe()
}

/** Pauses playback, which has reached the end of the run, and shows the reason. */
export function pauseAtRunEnd(
  { playback, story, notices }: SessionParts,
  why: 'run-ends' | 'memory-full',
): void {
  // The end of a recorded session needs no explanation.
  const isExpected = why === 'run-ends' && isStoryRecorded(story.getSnapshot())
  // A story's last step may be there, and the step player stops by itself.
  if (isExpected && isStoryNarrating(story.getSnapshot())) return
  playback.pause()
  if (!isExpected) notices.showError({ why })
}
