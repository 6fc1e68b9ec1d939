import { comparePos, type SimMicros } from '../../../model/position.ts'
import type { LineForecast, LineOutput } from '../../../model/protocol/queries.ts'
import { findRecordingDivergence } from '../../../model/recording/recording.ts'
import { keepAwake } from '../presence.ts'
import type { SessionParts } from '../session-parts.ts'

/** The output of a line that was undone, or whose playback the user has rewound. */
const INTERRUPTED: LineOutput = { stdout: '', stderr: '', exit: 130 }

interface WatchedLine {
  /** Null once the line has been interrupted. */
  forecast: LineForecast | null
  /** False for a line that changes nothing, such as `wait 2s`. */
  readonly isRecorded: boolean
}

/** Plays lines of script on the stage. A paused run pauses again after the last, unless a later command has played or paused. */
export class WatchedLines {
  private readonly parts: SessionParts
  private readonly playing = new Set<WatchedLine>()

  constructor(parts: SessionParts) {
    this.parts = parts
  }

  /** The time by which the lines that the worker does not know of have ended. */
  get waitsUntil(): SimMicros {
    const ends = [...this.playing].map(({ isRecorded, forecast }) =>
      isRecorded ? 0 : (forecast?.seenAt.at ?? 0),
    )
    return Math.max(0, ...ends)
  }

  /** Plays a line that the worker has just run, and resolves to its output at its end. */
  watch(text: string, forecast: LineForecast, isRecorded: boolean): Promise<LineOutput> {
    const { modes, playback, frames, player, commands } = this.parts
    if (comparePos(frames.pos(), forecast.seenAt) >= 0) return Promise.resolve(toOutput(forecast))
    const line: WatchedLine = { forecast, isRecorded }
    const allowSleep = keepAwake()
    const stopFollowingRun = this.followRun(text, line)
    this.playing.add(line)
    // A step would stop the playhead at its own end.
    player.send({ type: 'CLOSE' })
    playback.playFor('script')
    let last = frames.currentPos()
    return new Promise((resolve) => {
      const check = (): void => {
        if (frames.micros() < last.at) line.forecast = null
        last = frames.currentPos()
        if (
          !commands.isIdle() ||
          (line.forecast !== null && comparePos(frames.pos(), line.forecast.seenAt) < 0)
        )
          return
        stopFollowingRun()
        stopFollowingFrames()
        subscription.unsubscribe()
        this.playing.delete(line)
        if (this.playing.size === 0 && modes.getSnapshot().context.playsOnlyFor === 'script')
          void commands.dispatch({ type: 'pause' })
        allowSleep()
        resolve(line.forecast === null ? INTERRUPTED : toOutput(line.forecast))
      }
      const stopFollowingFrames = frames.onAdvance(check)
      const subscription = commands.actor.subscribe(check)
    })
  }

  /** Updates a line's forecast after each later action, since a crash can change how it ends. Returns a function that stops that. */
  private followRun(text: string, line: WatchedLine): () => void {
    const { store, client, commands } = this.parts
    const { recording } = store.getState().run
    const occurrence = (recording?.typed ?? []).filter((one) => one.apart && one.text === text).length - 1
    const update = async (): Promise<void> => {
      const now = store.getState().run.recording
      if (line.forecast === null || recording === null || now === null) return
      if (line.isRecorded) {
        const response = await client.request({ kind: 'forecast-line', line: text, occurrence })
        line.forecast &&= response.ok ? response.value : null
      } else if ((findRecordingDivergence(recording, now)?.at ?? 0) < line.forecast.seenAt.at)
        line.forecast = null
    }
    return store.subscribe(({ run }, before) => {
      if (run.version !== before.run.version) commands.followUp(update)
    })
  }
}

function toOutput({ stdout, stderr, exit }: LineForecast): LineOutput {
  return { stdout, stderr, exit }
}
