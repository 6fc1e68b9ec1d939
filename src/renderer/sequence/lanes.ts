import type { RaftRole } from '../../model/raft-state.ts'
import type { TimelineMarker } from '../../model/frames/timeline-marker.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'

/** An interval of a member's timeline lane during which its role, term and status are constant. */
export interface TimelineLaneSpan {
  readonly member: Name
  readonly from: SimMicros
  readonly to: SimMicros
  readonly role: RaftRole
  readonly term: number
  readonly status: 'running' | 'paused' | 'down'
}

type LaneMarker = Extract<TimelineMarker, { readonly kind: 'lane' }>

/** Converts lane markers, which must be in trace order, into each member's non-empty spans up to `end`. */
export function buildTimelineLaneSpans(
  markers: readonly TimelineMarker[],
  end: SimMicros,
): readonly TimelineLaneSpan[] {
  const open = new Map<Name, LaneMarker>()
  const spans: TimelineLaneSpan[] = []
  const close = (marker: LaneMarker | undefined, at: SimMicros): void => {
    if (marker === undefined || at <= marker.at) return
    const { member, at: from, role, term, status } = marker
    spans.push({ member, from, to: at, role, term, status })
  }
  for (const marker of markers) {
    if (marker.kind !== 'lane' || marker.at > end) continue
    const before = open.get(marker.member)
    if (before !== undefined && sameView(before, marker)) continue
    close(before, marker.at)
    open.set(marker.member, marker)
  }
  for (const marker of open.values()) close(marker, end)
  return spans
}

function sameView(a: LaneMarker, b: LaneMarker): boolean {
  return a.role === b.role && a.term === b.term && a.status === b.status
}

/** An interval during which the network was partitioned into the given groups. */
export interface PartitionSpan {
  readonly from: SimMicros
  readonly to: SimMicros
  readonly groups: readonly (readonly Name[])[]
}

export function buildPartitionSpans(
  markers: readonly TimelineMarker[],
  end: SimMicros,
): readonly PartitionSpan[] {
  const spans: PartitionSpan[] = []
  let open: { readonly from: SimMicros; readonly groups: PartitionSpan['groups'] } | null = null
  for (const marker of markers) {
    if (marker.kind !== 'action' || marker.at > end) continue
    const { input } = marker
    if (input.kind !== 'partition' && input.kind !== 'heal') continue
    if (open !== null) spans.push({ ...open, to: marker.at })
    open = input.kind === 'partition' ? { from: marker.at, groups: input.groups } : null
  }
  if (open !== null) spans.push({ ...open, to: end })
  return spans
}

/** Returns whether a partition with these groups separates two members. */
export function partitionSeparates(groups: PartitionSpan['groups'], a: Name, b: Name): boolean {
  return groups.find((group) => group.includes(a)) !== groups.find((group) => group.includes(b))
}

/**
 * Returns the length of the timeline in playback milliseconds. It starts at 30 s and grows by a quarter
 * whenever the played part nears its end, so that marks do not drift continuously.
 */
export function timelineOverviewLengthMs(seenMs: number): number {
  let total = 30_000
  while (seenMs > total * 0.94) total *= 1.25
  return total
}
