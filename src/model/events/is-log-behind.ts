import type { TermAndIndex } from '../raft-state.ts'

/**
 * Returns whether the first log is less up-to-date (Raft §5.4.1): its last entry has a lower term, or the same term and
 * a lower index.
 */
export function isLogBehind(one: TermAndIndex, other: TermAndIndex): boolean {
  return one.term < other.term || (one.term === other.term && one.index < other.index)
}
