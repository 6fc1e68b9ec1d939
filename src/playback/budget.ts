/** Fits the cues of a plain story's step into its real time (docs/pacing.md). */
import { RANKS } from '../model/activities/milestones.ts'
import type { TimeStretch } from '../model/panels/sequence.ts'
import { afterHold } from '../model/playhead-time.ts'
import type { Beat } from '../model/steps/step.ts'
import type { Cue } from './schedule.ts'

/** The real ms for all the cues of a step. A motion inside a member takes longer to follow. */
const BUDGET_MS = { cluster: 4000, inside: 5500 }
/** The real ms for a short time without a cue, and the most for all such times of a step. */
const IDLE_MS = { short: 300, total: 1200 }
/** Rather than play faster than this share of their lengths, cues give up their time, the lowest ranks first. */
const MIN_FACTOR = 0.4

/** Returns the beats of the step that covers a stretch of a run. */
export function fitCues(all: readonly Cue[], step: TimeStretch, isInside: boolean): readonly Beat[] {
  const budgetMs = BUDGET_MS[isInside ? 'inside' : 'cluster']
  const cues = all.filter(({ from }) => from >= step.from && from <= step.to)
  const measure = (least: number): readonly number[] =>
    cues.map(({ rank, holdMs, motionMs }) => (RANKS.indexOf(rank) < least ? 0 : holdMs + motionMs))
  const lengths =
    [0, 1, 2].map(measure).find((ms) => MIN_FACTOR * sum(ms) <= budgetMs) ?? measure(RANKS.indexOf('opening'))
  const factor = Math.min(1, budgetMs / sum(lengths))

  const stretches: (TimeStretch & { readonly ms: number | null })[] = []
  const add = (to: number, ms: number | null): void => {
    const last = stretches.at(-1)
    const from = last?.to ?? step.from
    if (to <= from) return
    // A cue without time of its own passes with what is before it.
    if (last !== undefined && (ms === 0 || (ms === null && last.ms === null)))
      stretches.splice(-1, 1, { ...last, to })
    else stretches.push({ from, to, ms: ms === 0 ? null : ms })
  }
  for (const [i, { from, to }] of cues.entries()) {
    add(from, null)
    add(Math.min(to, afterHold(step.to)), factor * (lengths[i] ?? 0))
  }
  add(afterHold(step.to), null)
  const idleMs = IDLE_MS.total / stretches.filter(({ ms }) => ms === null).length
  return stretches.map(({ from, to, ms }) => ({
    until: to,
    minMs: 0,
    maxMs: ms ?? Math.min(idleMs, Math.max(IDLE_MS.short, (to - from) / 1000)),
  }))
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}
