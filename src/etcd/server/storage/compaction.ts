import type { SimMicros } from '../../../model/position.ts'
import { BATCH_MICROS } from './backend.ts'
import { headerOf } from '../rpc/header.ts'
import { success, type ServerHost } from '../server-host.ts'
import { compactedLine, logLines, resumedCompactionLine } from '../server-log.ts'
import type { ServerState } from '../server-state.ts'

/** Rows that one turn of a compaction looks at, and the pause behind it. */
const COMPACT_ROWS = 1000
const COMPACT_PAUSE_MICROS = 10_000

/** One that the db has scheduled and not finished. */
export function resumeCompaction(server: ServerState, host: ServerHost): void {
  if (!server.kv.isCompacting) return
  logLines(host, [resumedCompactionLine(server.kv.compactRev)])
  scheduleCompaction(server, 0, host)
}

/** The rows of a scheduled compaction go beside everything else, a thousand at a time. */
export function scheduleCompaction(server: ServerState, after: SimMicros, host: ServerHost): void {
  if (!server.kv.isCompacting) return
  host.unwake('compact')
  host.wake(host.now + after, 'compact')
}

export function compactSome(server: ServerState, host: ServerHost): void {
  if (server.api.defrag !== null) return scheduleCompaction(server, COMPACT_PAUSE_MICROS, host)
  const { etcd } = server.options
  // DIFF(etcd): there a full portion is committed by itself, and its end noted in the next batch. Here each counts as full, and the end
  // is noted a whole batch later, so that a crash between the two can be met.
  const forgets = etcd.has('forgets-compacted-revision')
  const finished = server.kv.compactSome(COMPACT_ROWS, {
    keepsLastTombstones: !etcd.has('compacts-last-tombstone'),
    hashesCompactions: etcd.hashesCompactions,
    notesEndLater: forgets,
  })
  if (forgets && finished === null) server.backend.forceCommit(server.stored, host)
  server.backend.changed(host)
  if (finished !== null) host.log(compactedLine(finished))
  scheduleCompaction(server, forgets ? BATCH_MICROS : COMPACT_PAUSE_MICROS, host)
  const done = server.api.physical.filter(({ revision }) => revision <= server.kv.finishedCompactRev)
  if (done.length === 0) return
  // Whoever asked for the rows to be gone is answered when that is durable.
  server.backend.forceCommit(server.stored, host)
  server.api.physical = server.api.physical.filter((one) => !done.includes(one))
  for (const { request } of done) {
    host.answer(request, success(server, { kind: 'compaction', header: headerOf(server)(server.kv.rev) }))
  }
}
