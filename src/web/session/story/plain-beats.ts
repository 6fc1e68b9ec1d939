/** Divides the real time of a plain story's step among its parts (docs/pacing.md). */
import { sum } from 'd3'

import type { PlayheadTime } from '../../../model/playhead-time.ts'
import type { Beat } from '../../../model/steps/step.ts'
import { getStoryInsideView } from '../../../story/page/side-view.ts'
import type { PlayedStoryCaption } from '../../../story/story.ts'

/** The opening picture. Its simulated time is less than the gap before the first action. */
const OPENING = { micros: 100, ms: 800 }
/** The real milliseconds for a short idle stretch, and the most for all those of a step. */
const IDLE_MS = { short: 300, total: 1200 }
/** The real milliseconds of a slow stretch. */
const SLOW_MS = { minMs: 3500, maxMs: 4500 }
/** The most real milliseconds for the rest of a step, which its stretches of activity share. */
const ACTIVITY_MS = {
  cluster: 3500,
  inside: 5000,
  /** Each further request adds this much, until the time has doubled. */
  perRequest: 500,
  /** The db close-up's commits all look alike. */
  commits: 4000,
  /** The activity only leads up to a slow stretch, or follows from it. */
  besideSlow: 1200,
  /** However many stretches there are, none is hurried into less. */
  minShare: 600,
}

/** Returns the beats of a step that plays from `start` to `end`. They are in no particular order. */
export function listPlainBeats(
  caption: PlayedStoryCaption,
  start: PlayheadTime,
  end: PlayheadTime,
): readonly Beat[] {
  const { idle = [], slow = [], begins } = caption
  const opening = { from: start, to: start + OPENING.micros, minMs: OPENING.ms, maxMs: OPENING.ms }
  const timed = [
    ...(begins !== undefined && idle[0]?.from !== start ? [opening] : []),
    ...idle.map(({ from, to }) => {
      const maxMs = Math.min(IDLE_MS.total / idle.length, Math.max(IDLE_MS.short, (to - from) / 1000))
      return { from, to, minMs: 0, maxMs }
    }),
    ...slow.map((stretch) => ({ ...stretch, ...SLOW_MS })),
  ].toSorted((a, b) => a.from - b.from)
  const active = [...timed.map(({ from }) => from), end]
    .map((until, i) => ({ until, micros: until - (timed[i - 1]?.to ?? start) }))
    .filter(({ micros }) => micros > 0)
  const msPerMicro = timeActivity(caption) / sum(active, ({ micros }) => micros)
  return [
    ...timed.map(({ to, minMs, maxMs }) => ({ until: to, minMs, maxMs })),
    ...active.map(({ until, micros }) => ({
      until,
      minMs: 0,
      maxMs: Math.max(ACTIVITY_MS.minShare, micros * msPerMicro),
    })),
  ]
}

function timeActivity({ slow = [], emphasis, sideView }: PlayedStoryCaption): number {
  const opened = getStoryInsideView(sideView)
  const requests = emphasis?.requests?.length ?? 0
  if (slow.length > 0 && (opened !== null || requests === 0)) return ACTIVITY_MS.besideSlow
  if (opened?.kind === 'db') return ACTIVITY_MS.commits
  const ms = ACTIVITY_MS[opened === null ? 'cluster' : 'inside']
  return Math.min(2 * ms, ms + ACTIVITY_MS.perRequest * Math.max(0, requests - 1))
}
