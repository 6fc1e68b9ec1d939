import type { TimelineMarker } from '../../../model/protocol/view/timeline-marker.ts'
import { estimateTextWidth } from '../text-width.ts'

export type TimelinePointMarker = Extract<
  TimelineMarker,
  { readonly kind: 'elected' | 'action' | 'notable' | 'violation' | 'rules-off' }
>

/** A marker positioned on the timeline overview. Markers less than 8 px apart are merged into one with a count. */
export interface PlacedTimelineMarker {
  readonly marker: TimelinePointMarker
  readonly x: number
  readonly count: number
  /** Label text, or null if the next marker leaves no room for it. */
  readonly label: string | null
}

const MERGE_DISTANCE = 8
/** Pixels needed besides the label: this marker's icon, half of the next icon, and padding. */
const LABEL_MARGIN = 10 + 6 + 6

/**
 * Positions markers on the timeline overview, merging those that are too close. A merged group shows its most important
 * marker: a violation, then a notable event, a fault, an election.
 */
export function placeTimelineMarkers(
  markers: readonly TimelineMarker[],
  x: (marker: TimelinePointMarker) => number,
  label: (marker: TimelinePointMarker) => string,
  width: number,
): readonly PlacedTimelineMarker[] {
  const groups: { readonly x: number; readonly markers: TimelinePointMarker[] }[] = []
  for (const marker of markers) {
    if (marker.kind === 'lane' || marker.kind === 'commit') continue
    const at = x(marker)
    const last = groups.at(-1)
    if (last !== undefined && at - last.x < MERGE_DISTANCE) last.markers.push(marker)
    else groups.push({ x: at, markers: [marker] })
  }
  return groups.map((group, i) => {
    const marker = group.markers.reduce((top, one) => (rank(one) > rank(top) ? one : top))
    const text = group.markers.length === 1 ? label(marker) : `${label(marker)} +${group.markers.length - 1}`
    const room = (groups[i + 1]?.x ?? width) - group.x - LABEL_MARGIN
    return {
      marker,
      x: group.x,
      count: group.markers.length,
      label: timelineLabelWidth(text) <= room ? text : null,
    }
  })
}

/** Returns the width in pixels of a timeline marker's label. */
export function timelineLabelWidth(text: string): number {
  return estimateTextWidth(text, 14, 600)
}

function rank(marker: TimelinePointMarker): number {
  if (marker.kind === 'violation') return 4
  if (marker.kind === 'notable' || marker.kind === 'rules-off') return 3
  if (marker.kind === 'elected') return 1
  return marker.input.kind === 'client' ? 0 : 2
}

/**
 * Returns the x positions of commit notches, skipping those within `gap` pixels of the previous one in the lane. The
 * user's own commits are always kept.
 */
export function timelineCommitTicks(
  markers: readonly TimelineMarker[],
  x: (at: number) => number,
  gap: number,
): readonly { readonly member: string; readonly x: number; readonly byUser: boolean }[] {
  const last = new Map<string, number>()
  const notches: { member: string; x: number; byUser: boolean }[] = []
  for (const marker of markers) {
    if (marker.kind !== 'commit') continue
    const at = x(marker.at)
    if (at - (last.get(marker.member) ?? -Infinity) < gap && !marker.byUser) continue
    last.set(marker.member, at)
    notches.push({ member: marker.member, x: at, byUser: marker.byUser })
  }
  return notches
}
