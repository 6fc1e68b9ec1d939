import type { Simulation } from './simulation.ts'

/** Approximate heap bytes besides the payload: per MVCC row (index, row and B+tree item) and per Raft log entry. */
const ROW_BYTES = 500
const ENTRY_BYTES = 100
const EMPTY_CLUSTER_BYTES = 200_000

/** Estimates the heap that a cluster's state takes, without its trace. The result is the same on every machine. */
export function estimateMemoryBytes({ members }: Simulation): number {
  let bytes = EMPTY_CLUSTER_BYTES
  for (const { server, disk } of members) {
    for (const file of disk.list()) bytes += file.bytes
    if (server === null) continue
    const { storage } = server.node
    bytes += server.kv.rowCount * ROW_BYTES + (storage.lastIndex() - storage.firstIndex()) * ENTRY_BYTES
  }
  return bytes
}
