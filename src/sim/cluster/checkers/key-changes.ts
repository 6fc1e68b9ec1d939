import type { TraceEvent } from '../../../model/events/trace.ts'
import type { RevisionRow } from '../../../etcd/mvcc/row.ts'
import type { Simulation } from '../simulation.ts'

/** The key changes of one revision, in order. Never empty. */
export type RevisionChanges = readonly RevisionRow[]

/**
 * Returns the key changes made by a just-applied entry, or null if there were none or the member has since lost them.
 */
export function appliedChanges(event: TraceEvent, sim: Simulation, before: number): RevisionChanges | null {
  if (event.kind !== 'applied' || event.revision <= before) return null
  const rows: RevisionRow[] = []
  const { server } = sim.member(event.member)
  if (server === null || server.kv.rev < event.revision) return null
  for (const [, row] of server.kv.changes(event.revision, event.revision)) rows.push(row)
  return rows.length === 0 ? null : rows
}

export function rowKey(row: RevisionRow): Uint8Array {
  return row.kind === 'put' ? row.kv.key : row.key
}
