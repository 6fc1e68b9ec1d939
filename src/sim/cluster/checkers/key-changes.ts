import type { TraceEvent } from '../../../model/events/trace.ts'
import type { MvccRevisionRow } from '../../../etcd/mvcc/row.ts'
import type { Simulation } from '../simulation.ts'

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
