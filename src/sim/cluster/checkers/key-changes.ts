import type { TraceEvent } from '../../../model/events/trace.ts'
import type { RevisionRow } from '../../../etcd/mvcc/row.ts'
import type { Simulation } from '../simulation.ts'

/** What one revision changed, in order. Never empty. */
export type Change = readonly RevisionRow[]

/** What an entry that was just applied changed; null when nothing, or when its member has lost it since. */
export function changeOf(event: TraceEvent, sim: Simulation, before: number): Change | null {
  if (event.kind !== 'applied' || event.revision <= before) return null
  const rows: RevisionRow[] = []
  const { server } = sim.member(event.member)
  if (server === null || server.kv.rev < event.revision) return null
  for (const [, row] of server.kv.changes(event.revision, event.revision)) rows.push(row)
  return rows.length === 0 ? null : rows
}

export function keyOf(row: RevisionRow): Uint8Array {
  return row.kind === 'put' ? row.kv.key : row.key
}
