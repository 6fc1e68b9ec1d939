/** Converts between simulated time and the real time that a step takes to play. */
import { readingMs } from '../../../i18n/captions.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import { instantOf, type PlayheadTime } from '../../../model/playhead-time.ts'
import { posAtEndOfInstant, type Pos } from '../../../model/position.ts'
import type { Beat } from '../../../model/steps/step.ts'
import type { Step } from './step.ts'

/** The least time for which a story shows the result of a motion. */
const MIN_REST_MS = 1500
/** The same for a step that rests only on its result. Its motion has already come to an end by then. */
const RESULT_REST_MS = 800
/** A brisk motion takes most of the reader's attention, so only this share of its caption counts as read. */
const SHARE_READ_IN_MOTION = 0.5

/** Converts simulated time to playback milliseconds at the automatic speed, in the step's view, and back. */
interface Pacing {
  viewMs(at: PlayheadTime): number
  atViewMs(ms: number): PlayheadTime
}

/** A place within a step. */
export interface StepOffset {
  readonly pos: Pos
  readonly beat: number
}

/**
 * Returns the real milliseconds that each beat of a step takes. If a continuous step's caption could not be read in that time, all beats
 * are stretched alike.
 */
export function timeBeats(step: Step, viewMs: Pacing['viewMs']): readonly number[] {
  const durations = step.beats.map(({ until, minMs, maxMs }: Beat, i) => {
    const pacedMs = viewMs(until) - viewMs(startOfBeat(step, i))
    return Math.min(maxMs, Math.max(minMs, (step.slowdown ?? 1) * pacedMs))
  })
  const totalMs = sum(durations)
  // The caption stays during a rest on the result, unless a subcaption takes the reader's attention.
  const restMs = step.restsOnResult === true && step.subcaption.length === 0 ? RESULT_REST_MS : 0
  const stretch =
    step.isContinuous && totalMs > 0 ? Math.max(1, (timeReading(step.caption) - restMs) / totalMs) : 1
  return durations.map((ms) => ms * stretch)
}

/** Returns the factor on the automatic speed at which a beat takes its real time. */
export function measureBeatFactor(step: Step, index: number, viewMs: Pacing['viewMs']): number {
  const pacedMs = viewMs(step.beats[index]?.until ?? step.to.at) - viewMs(startOfBeat(step, index))
  return pacedMs / (timeBeats(step, viewMs)[index] ?? 0) || 1
}

/** Returns the real milliseconds for which a step that plays by itself rests, so that its captions can be read. */
export function timeRest(
  { caption, subcaption, isContinuous, restsOnResult }: Step,
  hasMoved: boolean,
): number {
  const shareRead = !hasMoved ? 0 : isContinuous ? 1 : SHARE_READ_IN_MOTION
  const ms = (1 - shareRead) * timeReading(caption) + timeReading(subcaption)
  if (ms > 0) return Math.max(MIN_REST_MS, ms)
  return restsOnResult === true ? RESULT_REST_MS : 0
}

function timeReading(text: Step['caption']): number {
  return text.length === 0 ? 0 : readingMs(partsToPlainText(text))
}

/** Returns the share of a motion's real time, from 0 to 1, that has been played at `at`. */
export function measureShare(step: Step, at: PlayheadTime, pacing: Pacing): number {
  const durations = timeBeats(step, (time) => pacing.viewMs(time))
  const playedMs = step.beats.map(({ until }, i) => {
    const from = startOfBeat(step, i)
    if (at <= from || at >= until) return at >= until ? (durations[i] ?? 0) : 0
    const [fromMs, untilMs] = [pacing.viewMs(from), pacing.viewMs(until)]
    return ((durations[i] ?? 0) * (pacing.viewMs(at) - fromMs)) / (untilMs - fromMs)
  })
  return sum(playedMs) / (sum(durations) || 1)
}

/** Returns the place at which a share of a motion has been played. The inverse of `measureShare`. */
export function locateShare(step: Step, share: number, pacing: Pacing): StepOffset {
  const durations = timeBeats(step, (time) => pacing.viewMs(time))
  let elapsedMs = share * sum(durations)
  for (const [beat, { until }] of step.beats.entries()) {
    const beatMs = durations[beat] ?? 0
    if (elapsedMs < beatMs) {
      const from = startOfBeat(step, beat)
      const [fromMs, untilMs] = [pacing.viewMs(from), pacing.viewMs(until)]
      const at = pacing.atViewMs(fromMs + ((untilMs - fromMs) * elapsedMs) / beatMs)
      return { pos: toPosWithin(step, Math.min(until, Math.max(from, at))), beat }
    }
    elapsedMs -= beatMs
  }
  return { pos: step.to, beat: step.beats.length }
}

/** A step may end before an input of its last instant, which must not happen yet. */
function toPosWithin({ to }: Step, at: PlayheadTime): Pos {
  return instantOf(at) === instantOf(to.at) ? { at, seq: to.seq } : posAtEndOfInstant(at)
}

function startOfBeat(step: Step, index: number): PlayheadTime {
  return step.beats[index - 1]?.until ?? step.from.at
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}
