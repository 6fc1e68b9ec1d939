import type { MemberView } from './world.ts'

/** Returns the term of a member's log entry at `index`, or 0 if it has no such entry. */
export function termAtIndex(member: Pick<MemberView, 'runs' | 'firstIndex' | 'last'>, index: number): number {
  if (index < member.firstIndex || index > member.last.index) return 0
  let low = 0
  let high = member.runs.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((member.runs[middle]?.index ?? 0) <= index) low = middle + 1
    else high = middle
  }
  return member.runs[low - 1]?.term ?? 0
}
