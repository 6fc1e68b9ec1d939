import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { ServerState } from '../server-state.ts'
import { headerOf } from '../rpc/header.ts'
import { DEFRAG_LINES } from '../server-log.ts'
import { failure, success, type ServerHost, type ServerRequest } from '../server-host.ts'
import type { Stored } from './backend-changes.ts'
import { DB_PATH } from './backend.ts'
import { DB_IS_GONE } from './no-space.ts'

/** How fast rows are copied, and the fsyncs around it. */
const BYTES_A_MICRO = 100
const FSYNCS = 3

export function beginDefrag(server: ServerState, request: number, host: ServerHost): void {
  host.log(DEFRAG_LINES.begun)
  if (server.disk.full) {
    // etcd draws the digits of the name.
    const error = `write ${DB_PATH}.tmp.${request}: no space left on device`
    host.answer(request, failure(`rpc error: code = Unknown desc = ${error}`))
    // DIFF(etcd): it dies when it next needs its db.
    if (server.options.etcd.has('dies-of-failed-defrag')) server.die(DB_IS_GONE, host)
    return
  }
  server.backend.forceCommit(storedByDefrag(server), host)
  server.api.defrag = { request, waiting: [] }
  const { total } = server.backend.size
  host.event({ kind: 'defragmented', stage: 'begun', before: total, after: total })
  const copying: SimMicros = Math.ceil(server.backend.size.inUse / BYTES_A_MICRO)
  host.wake(host.now + FSYNCS * host.fsyncMicros + copying, 'defragmented')
}

/** The new file is in place: what waited for it is next, entries first. Nothing when none is under way. */
export function endDefrag(server: ServerState, host: ServerHost): void {
  const { defrag } = server.api
  if (defrag === null) return
  host.unwake('defragmented')
  const before = server.backend.size.total
  server.backend.defragment(storedByDefrag(server), host)
  if (server.backend.consistentIndex < server.consistentIndex) server.backend.changed(host)
  host.event({ kind: 'defragmented', stage: 'done', before, after: server.backend.size.total })
  server.api.defrag = null
  host.log(DEFRAG_LINES.done)
  const header = headerOf(server)(server.kv.rev)
  host.answer(defrag.request, success(server, { kind: 'defragment', header }))
  server.api.unlocked = defrag.waiting
}

/** What its commits write. Some releases leave the db's index as it was, until the next beat. */
function storedByDefrag({ stored, backend, options }: ServerState): Stored {
  if (!options.etcd.has('defrags-without-index')) return stored
  return { ...stored, consistentIndex: backend.consistentIndexOnDisk() }
}

/** Waits for the end of a defragmentation, if it needs the backend. */
export function waitsForDefrag(server: ServerState, asked: ServerRequest): boolean {
  const { defrag } = server.api
  if (defrag === null || !needsBackend(asked.what)) return false
  server.api.defrag = { ...defrag, waiting: [...defrag.waiting, asked] }
  return true
}

function needsBackend({ verb }: ClientRequest): boolean {
  return ['get', 'txn', 'hash-kv', 'snapshot', 'defragment', 'watch'].includes(verb)
}
