import type { Recording } from '../../model/recording/recording.ts'
import type { SeekableRun } from './seekable-run.ts'

/** Enough for a lesson that is opened from a demo's cluster. */
const MAX_PARKED = 2

/** A cache of the runs that the page has left last, which saves replaying them. */
export class ParkedRuns {
  private parked: readonly { id: string; run: SeekableRun; recording: Recording }[] = []

  add(id: string, run: SeekableRun): void {
    const others = this.parked.filter((other) => other.id !== id && other.run !== run)
    this.parked = [...others, { id, run, recording: run.recording }].slice(-MAX_PARKED)
  }

  /** Removes a run from the cache. Returns null if it is not there, or if an action has changed it since. */
  take(id: string): SeekableRun | null {
    const found = this.parked.find((one) => one.id === id)
    this.parked = this.parked.filter((one) => one !== found)
    return found !== undefined && found.run.recording === found.recording ? found.run : null
  }
}
