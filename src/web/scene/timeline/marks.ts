import type { TimelineMark } from '../../../model/protocol/view/timeline-mark.ts'
import { estimateTextWidth } from '../text-width.ts'

export type TimelinePointMark = Extract<
  TimelineMark,
  { readonly kind: 'elected' | 'action' | 'notable' | 'violation' | 'rules-off' }
>

/** A mark positioned on the timeline overview. Marks less than 8 px apart are merged into one with a count. */
export interface PlacedTimelineMark {
  readonly mark: TimelinePointMark
  readonly x: number
  readonly count: number
  /** Label text, or null if the next mark leaves no room for it. */
  readonly label: string | null
}

const MERGE_DISTANCE = 8
/** Pixels needed besides the label: this mark's icon, half of the next icon, and padding. */
const LABEL_MARGIN = 10 + 6 + 6

/**
 * Positions marks on the timeline overview, merging those that are too close. A merged group shows its most important
 * mark: a violation, then a notable event, a fault, an election.
 */
export function placeTimelineMarks(
  marks: readonly TimelineMark[],
  x: (mark: TimelinePointMark) => number,
  label: (mark: TimelinePointMark) => string,
  width: number,
): readonly PlacedTimelineMark[] {
  const groups: { readonly x: number; readonly marks: TimelinePointMark[] }[] = []
  for (const mark of marks) {
    if (mark.kind === 'lane' || mark.kind === 'commit') continue
    const at = x(mark)
    const last = groups.at(-1)
    if (last !== undefined && at - last.x < MERGE_DISTANCE) last.marks.push(mark)
    else groups.push({ x: at, marks: [mark] })
  }
  return groups.map((group, i) => {
    const mark = group.marks.reduce((top, one) => (rank(one) > rank(top) ? one : top))
    const text = group.marks.length === 1 ? label(mark) : `${label(mark)} +${group.marks.length - 1}`
    const room = (groups[i + 1]?.x ?? width) - group.x - LABEL_MARGIN
    return {
      mark,
      x: group.x,
      count: group.marks.length,
      label: timelineLabelWidth(text) <= room ? text : null,
    }
  })
}

/** Returns the width in pixels of a timeline mark's label. */
export function timelineLabelWidth(text: string): number {
  return estimateTextWidth(text, 14, 600)
}

function rank(mark: TimelinePointMark): number {
  if (mark.kind === 'violation') return 4
  if (mark.kind === 'notable' || mark.kind === 'rules-off') return 3
  if (mark.kind === 'elected') return 1
  return mark.input.kind === 'client' ? 0 : 2
}

/**
 * Returns the x positions of commit notches, skipping those within `gap` pixels of the previous one in the lane. The
 * user's own commits are always kept.
 */
export function timelineCommitTicks(
  marks: readonly TimelineMark[],
  x: (at: number) => number,
  gap: number,
): readonly { readonly member: string; readonly x: number; readonly byUser: boolean }[] {
  const last = new Map<string, number>()
  const notches: { member: string; x: number; byUser: boolean }[] = []
  for (const mark of marks) {
    if (mark.kind !== 'commit') continue
    const at = x(mark.at)
    if (at - (last.get(mark.member) ?? -Infinity) < gap && !mark.byUser) continue
    last.set(mark.member, at)
    notches.push({ member: mark.member, x: at, byUser: mark.byUser })
  }
  return notches
}
