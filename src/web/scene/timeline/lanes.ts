import type { RaftRole } from '../../../model/pb/raft-state.ts'
import type { TimelineMark } from '../../../model/protocol/view/timeline-mark.ts'
import type { Name } from '../../../model/input/input.ts'
import type { SimMicros } from '../../../model/position.ts'

/** An interval of a member's timeline lane during which its role, term and status are constant. */
export interface TimelineLaneSpan {
  readonly member: Name
  readonly from: SimMicros
  readonly to: SimMicros
  readonly role: RaftRole
  readonly term: number
  readonly status: 'running' | 'paused' | 'down'
}

type LaneMark = Extract<TimelineMark, { readonly kind: 'lane' }>

/** Converts lane marks, which must be in trace order, into each member's non-empty spans up to `end`. */
export function buildTimelineLaneSpans(
  marks: readonly TimelineMark[],
  end: SimMicros,
): readonly TimelineLaneSpan[] {
  const open = new Map<Name, LaneMark>()
  const spans: TimelineLaneSpan[] = []
  const close = (mark: LaneMark | undefined, at: SimMicros): void => {
    if (mark === undefined || at <= mark.at) return
    const { member, at: from, role, term, status } = mark
    spans.push({ member, from, to: at, role, term, status })
  }
  for (const mark of marks) {
    if (mark.kind !== 'lane' || mark.at > end) continue
    const before = open.get(mark.member)
    if (before !== undefined && sameView(before, mark)) continue
    close(before, mark.at)
    open.set(mark.member, mark)
  }
  for (const mark of open.values()) close(mark, end)
  return spans
}

function sameView(a: LaneMark, b: LaneMark): boolean {
  return a.role === b.role && a.term === b.term && a.status === b.status
}

/** An interval during which the network was partitioned into the given groups. */
export interface PartitionSpan {
  readonly from: SimMicros
  readonly to: SimMicros
  readonly groups: readonly (readonly Name[])[]
}

export function buildPartitionSpans(
  marks: readonly TimelineMark[],
  end: SimMicros,
): readonly PartitionSpan[] {
  const spans: PartitionSpan[] = []
  let open: { readonly from: SimMicros; readonly groups: PartitionSpan['groups'] } | null = null
  for (const mark of marks) {
    if (mark.kind !== 'action' || mark.at > end) continue
    const { input } = mark
    if (input.kind !== 'partition' && input.kind !== 'heal') continue
    if (open !== null) spans.push({ ...open, to: mark.at })
    open = input.kind === 'partition' ? { from: mark.at, groups: input.groups } : null
  }
  if (open !== null) spans.push({ ...open, to: end })
  return spans
}

/** Returns whether a partition with these groups separates two members. */
export function partitionSeparates(groups: PartitionSpan['groups'], a: Name, b: Name): boolean {
  return groups.find((group) => group.includes(a)) !== groups.find((group) => group.includes(b))
}
