import { comparePos } from '../../../model/position.ts'
import type { LineForecast } from '../../../model/protocol/queries.ts'
import { keepAwake } from '../activity.ts'
import { selectPlaybackMode } from '../modes/modes.ts'
import type { SessionParts } from '../session-parts.ts'
import type { LineOutput } from './command.ts'

/** The output of a line that was undone, or whose playback the user has rewound. */
const INTERRUPTED: LineOutput = { stdout: '', stderr: '', exit: 130 }

/**
 * Returns a function that plays a line which has just been recorded, and resolves to its output at its end. A paused run
 * pauses again after the last such line, unless a later command has played or paused.
 */
export function createLineWatcher({ store, modes, frames, player, commands, client }: SessionParts) {
  let watchedCount = 0
  return (line: string, first: LineForecast): Promise<LineOutput> => {
    if (comparePos(frames.pos(), first.seenAt) >= 0) return Promise.resolve(toOutput(first))
    const allowSleep = keepAwake()
    const typed = store.getState().run.recording?.typed ?? []
    const occurrence = typed.filter(({ apart, text }) => apart && text === line).length - 1
    let forecast: LineForecast | null = first
    let last = frames.pos()
    // A later action, such as a crash, can change how and when the line ends.
    const forecastAgain = async (): Promise<void> => {
      const response = await client.request({ kind: 'forecast-line', line, occurrence })
      forecast &&= response.ok ? response.value : null
    }
    const stopFollowingRun = store.subscribe(({ run }, before) => {
      if (run.version !== before.run.version) commands.followUp(forecastAgain)
    })
    watchedCount++
    // A step would stop the playhead at its own end.
    player.send({ type: 'CLOSE' })
    if (selectPlaybackMode(modes.getSnapshot()) !== 'playing') modes.send({ type: 'PLAY', isTemporary: true })
    return new Promise((resolve) => {
      const check = (): void => {
        if (!commands.isIdle()) return
        const now = frames.pos()
        if (now.at < last.at) forecast = null
        last = now
        if (forecast !== null && comparePos(now, forecast.seenAt) < 0) return
        stopFollowingRun()
        stopFollowingFrames()
        subscription.unsubscribe()
        if (--watchedCount === 0 && modes.getSnapshot().context.isPlayTemporary)
          void commands.dispatch({ type: 'pause' })
        allowSleep()
        resolve(forecast === null ? INTERRUPTED : toOutput(forecast))
      }
      const stopFollowingFrames = frames.onAdvance(check)
      const subscription = commands.actor.subscribe(check)
    })
  }
}

function toOutput({ stdout, stderr, exit }: LineForecast): LineOutput {
  return { stdout, stderr, exit }
}
