import { endOf, type SimMicros } from '../../model/position.ts'
import { printMicros } from '../../model/position-text.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { addressOf } from './link.ts'
import { shortestStory, storyOf, type FailingScript } from '../../sim/fuzz/shortest-story.ts'
import type { SwarmViolation } from '../../sim/fuzz/report.ts'
import type { Violation } from '../../sim/cluster/checkers/checker.ts'

/** So long before it breaks a promise is shown. */
const BEFORE: SimMicros = 500_000

/** Each with its shortest story. What broke together is mostly told together, so one story may serve several. */
export function shownViolations(
  seed: number,
  recording: Recording,
  violations: readonly Violation[],
): readonly SwarmViolation[] {
  let last: FailingScript | null = null
  return violations.map(({ claim, at }) => {
    const same = last && storyOf(seed, last.script, claim, endOf(last.at + BEFORE))
    const story = same ?? shortestStory(recording, claim, at)
    last = story ?? last
    const [run, brokenAt] = story === null ? [recording, at] : [story.recording, story.at]
    const link = `#${addressOf(run, endOf(Math.max(0, brokenAt - BEFORE))).join('&')}`
    return { seed, claim, at: printMicros(at), script: story?.script ?? null, link }
  })
}
