/** Reads a milestone's row for one view. */
import type { Milestone } from '../model/activities/activity.ts'
import { getMilestoneRow, MILESTONES, type Rank, RANKS } from '../model/activities/milestones.ts'
import type { OpenedMember } from '../model/frames/storage.ts'
import { holdMsOf } from './motions.ts'

export interface MilestoneTiming {
  readonly rank: Rank
  readonly holdMs: number
  /** 0 if the milestone has no cue. */
  readonly motionMs: number
  readonly spanMicros: number | undefined
}

/** The motion after a hold inside a member, if the row is also the cluster's. */
const AFTER_MOTION = MILESTONES.written
const NAMES = Object.keys(MILESTONES)

/** Returns how a milestone plays inside a member, or with null in the cluster. Null if that view does not show it. */
export function timeMilestone(milestone: Milestone, opened: OpenedMember | null): MilestoneTiming | null {
  const row = getMilestoneRow(milestone)
  const insideMs = opened === null ? 0 : measureMotion(milestone, opened)
  if (insideMs === 0 && row.views?.includes(opened?.kind ?? 'cluster') === false) return null
  const isReplaced = insideMs > 0 && row.rank !== 'motion' && row.rank !== 'urgent'
  const { rank, hold = 0, motion = 0, span } = isReplaced ? { hold: 0, ...AFTER_MOTION } : row
  return {
    rank,
    holdMs: Math.max(insideMs, 1000 * hold),
    motionMs: 1000 * motion,
    spanMicros: span && 1000 * span,
  }
}

function measureMotion({ name, event }: Milestone, { kind, member }: OpenedMember): number {
  const isShown = getMilestoneRow({ name }).inside?.includes(kind) === true
  if (!isShown || ('member' in event && event.member !== member)) return 0
  const hasOwnMotion = name === 'overwritten' || name === 'object-written' || name === 'object-response'
  return holdMsOf(kind, hasOwnMotion ? name : event.kind)
}

/** Returns the milestone of one instant that says the most in a view, or undefined if the view shows none of them. */
export function findTopMilestone(
  milestones: readonly Milestone[],
  opened: OpenedMember | null,
): Milestone | undefined {
  const ranked = milestones.flatMap((milestone) => {
    const timing = timeMilestone(milestone, opened)
    if (timing === null) return []
    const { name, cause, event, summary } = milestone
    // A lost quorum matters more than what the crash does to the opened member's storage.
    const isWorst = summary?.kind === 'consequence' && summary.state === 'no-quorum' && name === 'crashed'
    // An input supersedes the earlier ones of its instant.
    const input = cause?.at === event.at ? cause.seq : -1
    const isUrgent = timing.rank === 'urgent'
    return {
      milestone,
      keys: [Number(isUrgent), input, Number(isWorst), RANKS.indexOf(timing.rank), -NAMES.indexOf(name)],
    }
  })
  return ranked.toSorted((a, b) => b.keys.map((key, i) => key - (a.keys[i] ?? 0)).find(Boolean) ?? 0)[0]
    ?.milestone
}

/** Returns whether a step by caption ends at a milestone: the view shows it, and it has words. */
export function isStop(milestone: Milestone, opened: OpenedMember | null): boolean {
  const rank = timeMilestone(milestone, opened)?.rank
  return rank !== undefined && (rank !== 'background' || milestone.event.kind === 'client-sent')
}
