/** Converts between simulated time and the real time that a step takes to play. */
import type { Lang } from '../../../base/lang.ts'
import { formatStepCaption, readingMs } from '../../../i18n/captions.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import { instantOf, type PlayheadTime } from '../../../model/playhead-time.ts'
import { posAtEndOfInstant, type Pos } from '../../../model/position.ts'
import type { Beat, Step } from '../../../model/steps/step.ts'

/** Converts simulated time to playback milliseconds at the automatic pace, in the step's view, and back. */
interface Pacing {
  viewMs(at: PlayheadTime): number
  atViewMs(ms: number): PlayheadTime
}

/** A place within a step. `elapsedMs` is the real time that its beat takes to get there. */
export interface StepOffset {
  readonly pos: Pos
  readonly beat: number
  readonly elapsedMs: number
}

/**
 * Returns the real milliseconds that each beat of a step takes. If the caption could not be read in that time, all beats
 * are stretched alike.
 */
export function timeBeats(step: Step, viewMs: Pacing['viewMs'], lang: Lang): readonly number[] {
  const durations = step.beats.map(({ until, minMs, maxMs }: Beat, i) => {
    const pacedMs = viewMs(until) - viewMs(startOfBeat(step, i))
    return Math.min(maxMs, Math.max(minMs, pacedMs))
  })
  const totalMs = sum(durations)
  const stretch = totalMs > 0 ? Math.max(1, captionMs(step, lang) / totalMs) : 1
  return durations.map((ms) => ms * stretch)
}

/** Returns the real milliseconds needed to read a step's caption, or 0 if it has none. */
export function captionMs({ caption }: Step, lang: Lang): number {
  return caption === null ? 0 : readingMs(partsToPlainText(formatStepCaption(caption, lang)))
}

/** Returns the share of a step's real time, from 0 to 1, that has been played at `at`. */
export function measureShare(step: Step, at: PlayheadTime, pacing: Pacing, lang: Lang): number {
  const durations = timeBeats(step, (time) => pacing.viewMs(time), lang)
  const playedMs = step.beats.map(({ until }, i) => {
    const from = startOfBeat(step, i)
    if (at <= from || at >= until) return at >= until ? (durations[i] ?? 0) : 0
    const [fromMs, untilMs] = [pacing.viewMs(from), pacing.viewMs(until)]
    return ((durations[i] ?? 0) * (pacing.viewMs(at) - fromMs)) / (untilMs - fromMs)
  })
  return sum(playedMs) / (sum(durations) || 1)
}

/** Returns the place at which a share of a step has been played. The inverse of `measureShare`. */
export function locateShare(step: Step, share: number, pacing: Pacing, lang: Lang): StepOffset {
  const durations = timeBeats(step, (time) => pacing.viewMs(time), lang)
  let elapsedMs = share * sum(durations)
  for (const [beat, { until }] of step.beats.entries()) {
    const beatMs = durations[beat] ?? 0
    if (elapsedMs < beatMs) {
      const from = startOfBeat(step, beat)
      const [fromMs, untilMs] = [pacing.viewMs(from), pacing.viewMs(until)]
      const at = pacing.atViewMs(fromMs + ((untilMs - fromMs) * elapsedMs) / beatMs)
      return { pos: toPosWithin(step, Math.min(until, Math.max(from, at))), beat, elapsedMs }
    }
    elapsedMs -= beatMs
  }
  return { pos: step.to, beat: step.beats.length, elapsedMs: 0 }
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
