import { defined } from '../../base/assert.ts'
import { entriesOfRow } from '../../etcd/server/start/paper.ts'
import { getGivenLogs } from '../../model/raft-logs/config.ts'
import type { LogTable } from '../../model/raft-logs/table.ts'
import { entrySize } from '../../etcd/pb/raftpb-codec.ts'
import type { Entry } from '../../etcd/pb/raftpb.ts'
import type { EntrySummary } from '../../model/events/entry-summary.ts'
import { summarizeEntryPayload } from '../../etcd/server/payload.ts'
import type { MemoryStorage } from '../../etcd/raft/storage.ts'
import type { SimClusterState } from './cluster-state.ts'
import type { SimMember } from './member.ts'
import { createMemberNameResolver } from './raft-trace.ts'

/** Limits on how much of an imported log is emitted with entry texts, which the page retains indefinitely. */
const MAX_ENTRIES = 2000
const MAX_BYTES = 512 * 1024

/**
 * Emits `appended` events for the tail of a log that was on disk when the run began, skipping indexes that another
 * member's log has covered.
 */
export function emitInitialLogEntries(cluster: SimClusterState, member: SimMember): void {
  const table = getGivenLogs(cluster.config)
  if (table !== null) return emitGivenLogs(cluster, member, table)
  if (member.server !== null)
    emitEntries(cluster, member, logTail(member.server.node.storage, highestPeerIndex(cluster, member)))
}

/** When the first member starts, emits the entries of all rows, since those that are down have entries too. */
function emitGivenLogs(cluster: SimClusterState, first: SimMember, table: LogTable): void {
  if (cluster.members.some((other) => other !== first && other.incarnation > 0)) return
  for (const [i, row] of table.entries()) {
    const isNew = ({ index, term }: Entry): boolean =>
      table.slice(0, i).every(({ terms }) => terms[index - 1] !== term)
    emitEntries(
      cluster,
      defined(cluster.members[i], 'every row has a member'),
      entriesOfRow(row).filter(isNew),
    )
  }
}

/** Emits one event for each run of consecutive entries with the same term. */
function emitEntries(cluster: SimClusterState, member: SimMember, entries: readonly Entry[]): void {
  const nameOf = createMemberNameResolver((id) => cluster.resolveId(id))
  let run: EntrySummary[] = []
  for (const [i, entry] of entries.entries()) {
    run.push(summarizeEntryPayload(entry, nameOf))
    const { term, index } = entry
    if (entries[i + 1]?.term === term && entries[i + 1]?.index === index + 1) continue
    const first = index - run.length + 1
    const where = { member: member.name, first, last: index }
    cluster.emit({ kind: 'appended', ...where, term, own: false, entries: run })
    run = []
  }
}

function highestPeerIndex(cluster: SimClusterState, member: SimMember): number {
  const others = cluster.members.filter((other) => other !== member)
  return Math.max(0, ...others.map(({ server }) => server?.node.storage.lastIndex() ?? 0))
}

/** Returns the newest log entries after index `emittedUpTo`, within the count and size limits. */
function logTail(storage: MemoryStorage, emittedUpTo: number): readonly Entry[] {
  const out: Entry[] = []
  const last = storage.lastIndex()
  const first = Math.max(storage.firstIndex(), emittedUpTo + 1, last - MAX_ENTRIES + 1)
  let bytes = 0
  for (let index = last; index >= first; index--) {
    const [entry] = storage.entries(index, index + 1, Infinity)
    if (typeof entry !== 'object') break
    bytes += entrySize(entry)
    if (bytes > MAX_BYTES) break
    out.unshift(entry)
  }
  return out
}
