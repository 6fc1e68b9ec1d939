import type { SimMicros } from '../../../model/position.ts'
import { BACKEND_BATCH_INTERVAL_MICROS } from './backend.ts'
import { responseHeaderFactory } from '../rpc/header.ts'
import { okResponse, type ServerHost } from '../server-host.ts'
import { compactionFinishedLogLine, writeServerLogLines, compactionResumedLogLine } from '../server-log.ts'
import type { ServerState } from '../server-state.ts'

/** Rows processed per compaction batch. The next constant is the pause between batches. */
const COMPACTION_BATCH_ROWS = 1000
const COMPACT_PAUSE_MICROS = 10_000

/** Resumes a compaction that the db had scheduled but not finished. */
export function resumeCompaction(server: ServerState, host: ServerHost): void {
  if (!server.kv.isCompacting) return
  writeServerLogLines(host, [compactionResumedLogLine(server.kv.compactRev)])
  scheduleCompactionBatch(server, 0, host)
}

/** Schedules the next batch of a pending compaction, which deletes up to 1000 rows in the background. */
export function scheduleCompactionBatch(server: ServerState, after: SimMicros, host: ServerHost): void {
  if (!server.kv.isCompacting) return
  host.clearTimer('compact')
  host.setTimer(host.now + after, 'compact')
}

export function runCompactionBatch(server: ServerState, host: ServerHost): void {
  if (server.api.defrag !== null) return scheduleCompactionBatch(server, COMPACT_PAUSE_MICROS, host)
  const { etcd } = server.options
  // DIFF(etcd): etcd commits a full batch separately and marks the compaction as finished in the next one. Here every
  // batch counts as full, and the mark comes one batch interval later, so that a crash between the two can be
  // reproduced.
  const hasLostRevisionBug = etcd.has('forgets-compacted-revision')
  const { rowCount } = server.kv
  const finished = server.kv.compactBatch(COMPACTION_BATCH_ROWS, {
    keepsLastTombstones: !etcd.has('compacts-last-tombstone'),
    hashesCompactions: etcd.hashesCompactions,
    finishesInNextBatch: hasLostRevisionBug,
  })
  const removed = rowCount - server.kv.rowCount
  if (removed > 0 || !hasLostRevisionBug)
    host.event({
      kind: 'rows-compacted',
      revision: server.kv.compactRev,
      removed,
      bytes: server.backend.size.total,
    })
  if (hasLostRevisionBug && finished === null) server.backend.forceCommit(server.backendState, host)
  server.backend.markDirty(host)
  if (finished !== null) host.log(compactionFinishedLogLine(finished))
  scheduleCompactionBatch(
    server,
    hasLostRevisionBug ? BACKEND_BATCH_INTERVAL_MICROS : COMPACT_PAUSE_MICROS,
    host,
  )
  const done = server.api.physicalCompactions.filter(
    ({ revision }) => revision <= server.kv.finishedCompactRev,
  )
  if (done.length === 0) return
  // Answer `compaction --physical` requests only once the deletion is durable.
  server.backend.forceCommit(server.backendState, host)
  server.api.physicalCompactions = server.api.physicalCompactions.filter((one) => !done.includes(one))
  for (const { request } of done) {
    host.respond(
      request,
      okResponse(server, { kind: 'compaction', header: responseHeaderFactory(server)(server.kv.rev) }),
    )
  }
}
