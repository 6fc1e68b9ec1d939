import type { LogPoint } from '../pb/raft-state.ts'

/** Raft §5.4.1: of two logs that one is behind whose last entry has the earlier term, or of equal terms the lower index. */
export function isBehind(one: LogPoint, other: LogPoint): boolean {
  return one.term < other.term || (one.term === other.term && one.index < other.index)
}
