import type { Entry } from '../../../etcd/pb/raftpb.ts'
import type { SimMember } from '../member.ts'

/** Returns a member's stored log entries from index `from` on, whether or not it is running. */
export function storedEntries(member: SimMember, from: number): readonly Entry[] {
  if (member.server === null) return (member.diskState?.entries ?? []).filter(({ index }) => index >= from)
  const { storage } = member.server.node
  const first = Math.max(from, storage.firstIndex())
  if (first > storage.lastIndex()) return []
  const entries = storage.entries(first, storage.lastIndex() + 1, Infinity)
  return typeof entries === 'string' ? [] : entries
}

/** Returns the term of a member's stored entry, or 0 if it has none at that index. */
export function storedEntryTerm(member: SimMember, index: number): number {
  if (member.server === null) {
    const { entries, snapshot } = member.diskState ?? EMPTY_LOG
    return index === snapshot.index ? snapshot.term : (entries[index - snapshot.index - 1]?.term ?? 0)
  }
  const term = member.server.node.storage.term(index)
  return typeof term === 'number' ? term : 0
}

/** Returns true if the member stores an entry with this index and term, or a snapshot that covers the index. */
export function hasStoredEntry(member: SimMember, index: number, term: number): boolean {
  return isCoveredBySnapshot(member, index) || storedEntryTerm(member, index) === term
}

/** Returns true if the index was compacted into a snapshot, which implies that it is committed and applied. */
export function isCoveredBySnapshot(member: SimMember, index: number): boolean {
  return member.server === null
    ? index <= (member.diskState ?? EMPTY_LOG).snapshot.index
    : index < member.server.node.storage.firstIndex()
}

const EMPTY_LOG = { entries: [], snapshot: { index: 0, term: 0 } }

/** Returns the index of a member's last stored entry. */
export function lastStoredIndex(member: SimMember): number {
  if (member.server === null)
    return member.diskState?.entries.at(-1)?.index ?? member.diskState?.snapshot.index ?? 0
  return member.server.node.storage.lastIndex()
}
