import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { ServerState } from '../server-state.ts'
import { responseHeaderFactory } from '../rpc/header.ts'
import { DEFRAG_LOG_LINES } from '../server-log.ts'
import { RPC_ERRORS } from '../rpc/errors.ts'
import { errorResponse, okResponse, type ServerHost, type ServerRequest } from '../server-host.ts'
import type { BackendStateToCommit } from './backend-changes.ts'
import { DB_PATH } from './backend.ts'
import { FAILED_DEFRAG_PANIC } from './no-space.ts'

/** Copy speed of a defragmentation in bytes per microsecond. It also takes `FSYNCS` fsyncs. */
const BYTES_PER_MICRO = 100
const FSYNCS = 3

export function beginDefrag(server: ServerState, request: number, host: ServerHost): void {
  host.log(DEFRAG_LOG_LINES.begun)
  if (server.disk.full) {
    // etcd uses a random suffix for the temporary file.
    host.respond(request, errorResponse(RPC_ERRORS.diskFull.replace('{path}', `${DB_PATH}.tmp.${request}`)))
    // DIFF(etcd): real etcd panics only when it next accesses its db.
    if (server.options.etcd.has('panics-after-failed-defrag')) server.exitFatally(FAILED_DEFRAG_PANIC, host)
    return
  }
  server.backend.forceCommit(defragCommitState(server), host)
  server.api.defrag = { request, waiting: [] }
  const { total } = server.backend.size
  host.event({ kind: 'defragmented', stage: 'begun', before: total, after: total })
  const copying: SimMicros = Math.ceil(server.backend.size.inUse / BYTES_PER_MICRO)
  host.setTimer(host.now + FSYNCS * host.fsyncMicros + copying, 'defragmented')
}

/**
 * Finishes a defragmentation, if one is in progress: swaps in the new file and releases the requests that waited for
 * it.
 */
export function endDefrag(server: ServerState, host: ServerHost): void {
  const { defrag } = server.api
  if (defrag === null) return
  host.clearTimer('defragmented')
  const before = server.backend.size.total
  server.backend.defragment(defragCommitState(server), host)
  if (server.backend.consistentIndex < server.consistentIndex) server.backend.markDirty(host)
  host.event({ kind: 'defragmented', stage: 'done', before, after: server.backend.size.total })
  server.api.defrag = null
  host.log(DEFRAG_LOG_LINES.done)
  const header = responseHeaderFactory(server)(server.kv.rev)
  host.respond(defrag.request, okResponse(server, { kind: 'defragment', header }))
  server.api.unblockedRequests = defrag.waiting
}

/**
 * Returns the state that a defragmentation commits. Some releases leave the db's consistent index stale until the next
 * batch commit.
 */
function defragCommitState({ backendState, backend, options }: ServerState): BackendStateToCommit {
  if (!options.etcd.has('defrags-without-index')) return backendState
  return { ...backendState, consistentIndex: backend.consistentIndexOnDisk() }
}

/** Queues a request that needs the backend while a defragmentation is in progress. Returns whether it did. */
export function queueIfDefragmenting(server: ServerState, incoming: ServerRequest): boolean {
  const { defrag } = server.api
  if (defrag === null || !needsBackend(incoming.what)) return false
  server.api.defrag = { ...defrag, waiting: [...defrag.waiting, incoming] }
  return true
}

function needsBackend({ verb }: ClientRequest): boolean {
  return ['get', 'txn', 'hash-kv', 'snapshot', 'defragment', 'watch'].includes(verb)
}
