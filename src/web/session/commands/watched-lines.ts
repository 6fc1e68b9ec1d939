import { comparePos, type Pos } from '../../../model/position.ts'
import { keepAwake } from '../activity.ts'
import { selectPlaybackMode } from '../modes/modes.ts'
import type { SessionParts } from '../session-parts.ts'
import type { LineOutput } from './command.ts'

/** The output of a line that was undone, or whose playback the user has rewound. */
const INTERRUPTED: LineOutput = { stdout: '', stderr: '', exit: 130 }

/** The output that a line will have, and the position by which playback has shown it. */
interface LineForecast extends LineOutput {
  readonly seenAt: Pos
}

/**
 * Returns a function that plays a line which has just been recorded, and resolves to its output at its end. A paused run
 * pauses again after the last such line, unless a later command has played or paused.
 */
export function createLineWatcher({ store, modes, frames, player, commands }: SessionParts) {
  let watchedCount = 0
  return (forecast: LineForecast): Promise<LineOutput> => {
    const allowSleep = keepAwake()
    const { version } = store.getState().run
    let last = frames.pos()
    watchedCount++
    // A step would stop the playhead at its own end.
    player.send({ type: 'CLOSE' })
    if (selectPlaybackMode(modes.getSnapshot()) !== 'playing') modes.send({ type: 'PLAY', isTemporary: true })
    return new Promise((resolve) => {
      const check = (): void => {
        if (!commands.isIdle()) return
        const { stdout, stderr, exit, seenAt } = forecast
        const now = frames.pos()
        const isInterrupted = store.getState().run.version !== version || now.at < last.at
        last = now
        if (!isInterrupted && comparePos(now, seenAt) < 0) return
        stopFollowingFrames()
        subscription.unsubscribe()
        if (--watchedCount === 0 && modes.getSnapshot().context.isPlayTemporary)
          void commands.dispatch({ type: 'pause' })
        allowSleep()
        resolve(isInterrupted ? INTERRUPTED : { stdout, stderr, exit })
      }
      const stopFollowingFrames = frames.onAdvance(check)
      const subscription = commands.actor.subscribe(check)
    })
  }
}
