import type { Lang } from '../../../base/lang.ts'
import type { Beat, Step } from '../../../model/steps/step.ts'
import { readingMs } from '../../../i18n/reading-time.ts'
import { formatStepCaption } from '../../../i18n/step-caption.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'

/**
 * Returns the real milliseconds that each beat of a step takes. If the caption could not be read in that time, all beats
 * are stretched alike.
 * @param viewMs Converts simulated time to playback milliseconds at the automatic pace, in the step's view.
 */
export function timeBeats(step: Step, viewMs: (at: number) => number, lang: Lang): readonly number[] {
  const durations = step.beats.map(({ until, minMs, maxMs }: Beat, i) => {
    const pacedMs = viewMs(until) - viewMs(step.beats[i - 1]?.until ?? step.from.at)
    return Math.min(maxMs, Math.max(minMs, pacedMs))
  })
  const totalMs = durations.reduce((sum, ms) => sum + ms, 0)
  const stretch = totalMs > 0 ? Math.max(1, captionMs(step, lang) / totalMs) : 1
  return durations.map((ms) => ms * stretch)
}

/** Returns the real milliseconds needed to read a step's caption, or 0 if it has none. */
function captionMs({ caption }: Step, lang: Lang): number {
  return caption === null ? 0 : readingMs(partsToPlainText(formatStepCaption(caption, lang)))
}
