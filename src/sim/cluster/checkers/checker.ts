import type { Name } from '../../../model/name.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { TraceEvent, TraceEventKind } from '../../../model/events/trace.ts'
import type { Simulation } from '../simulation.ts'
import type { ApiResponse } from '../../../etcd/pb/rpcpb.ts'
import type { Entry } from '../../../etcd/pb/raftpb.ts'
import type { SimMember } from '../member.ts'
import type { MvccRevisionRow } from '../../../etcd/mvcc/revision.ts'
import type { Damage, InvariantName } from '../../../model/invariants.ts'

/** An invariant violation: the members involved, the log position and the damage. */
export interface InvariantViolation {
  readonly invariant: InvariantName
  readonly at: SimMicros
  /** Trace ID of the event that violated the invariant. */
  readonly event: number
  readonly members: readonly Name[]
  readonly index: number
  readonly term: number
  readonly damage: Damage
}

/**
 * Checks one invariant without modifying the simulation. Called after one or more steps with the new events of the
 * subscribed kinds, if there are any.
 */
export interface InvariantChecker<ObservedKind extends TraceEventKind = TraceEventKind> {
  observe(
    events: readonly (TraceEvent & { readonly kind: ObservedKind })[],
    sim: Simulation,
  ): readonly InvariantViolation[]
  clone(): InvariantChecker<ObservedKind>
}

/** An invariant and the factory for its checker. */
export interface InvariantDefinition {
  readonly name: InvariantName
  /** Trace event kinds that the checker subscribes to. It is not called for steps without any of them. */
  readonly eventKinds: readonly TraceEventKind[]
  create(): InvariantChecker
}

export function createViolation(
  invariant: InvariantName,
  event: TraceEvent,
  facts: { members: readonly Name[]; index?: number; term?: number; damage: Damage },
): InvariantViolation {
  const { members, index = 0, term = 0, damage } = facts
  return { invariant, at: event.at, event: event.id, members, index, term, damage }
}

/**
 * The number of entries or revisions that a checker remembers. A member further behind gets a snapshot or is checked on
 * later ones.
 */
export const CHECKED_HISTORY = 5000

/**
 * Returns the `nth` response (1-based) that a client received on a stream, or undefined if it is no longer retained.
 */
export function findStreamResponse(sim: Simulation, request: number, nth: number): ApiResponse | undefined {
  const received = sim.findRequest(request)?.opened.received
  return received === undefined || nth > received.count
    ? undefined
    : received.last[received.last.length - 1 - (received.count - nth)]
}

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

/** The key changes of one revision, in order. Never empty. */
export type RevisionChanges = readonly MvccRevisionRow[]

/**
 * Returns the key changes made by a just-applied entry, or null if there were none or the member has since lost them.
 */
export function appliedKeyChanges(
  event: TraceEvent,
  sim: Simulation,
  before: number,
): RevisionChanges | null {
  if (event.kind !== 'applied' || event.revision <= before) return null
  const rows: MvccRevisionRow[] = []
  const { server } = sim.member(event.member)
  if (server === null || server.kv.rev < event.revision) return null
  for (const [, row] of server.kv.changes(event.revision, event.revision)) rows.push(row)
  return rows.length === 0 ? null : rows
}

export function revisionRowKey(row: MvccRevisionRow): Uint8Array {
  return row.kind === 'put' ? row.kv.key : row.key
}
