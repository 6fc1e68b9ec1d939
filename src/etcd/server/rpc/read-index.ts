import type { Id64 } from '../../../base/id64.ts'
import type { ServerState } from '../server-state.ts'
import { judgePeers } from '../corruption.ts'
import { idBytes } from '../payload.ts'
import { ruleOff } from '../rules-off.ts'
import { authenticate } from './auth.ts'
import { serveDowngrade } from './downgrade.ts'
import { OWN_READ } from './read-queue.ts'
import { answerRead } from './read.ts'
import type { ServerHost, ServerRequest } from '../server-host.ts'

/** How the reads of a server's queue ask raft for their index, and what its answer lets go (etcd's linearizableReadLoop). */

const READ_RETRY_MICROS = 500_000

/** The read waits for the next ReadIndex. */
export function queueRead(server: ServerState, asked: ServerRequest, host: ServerHost): void {
  server.reads.add(asked)
  host.event({ kind: 'read-index', request: asked.request, stage: 'asked', index: 0 })
  startNext(server, host)
}

/** The ReadIndex under way, if there is one, is asked for once more; the answer to any of the questions counts. */
export function askAgain(server: ServerState, host: ServerHost): void {
  const { current } = server.reads
  if (current === null) return
  const [first = server.nextId()] = server.options.etcd.has('asks-again-by-old-id') ? current.asked : []
  server.reads.current = { ...current, asked: [...current.asked, first] }
  ask(server, first, host)
}

/** There is another leader: the ReadIndex under way is asked for in a new context. */
export function askAnew(server: ServerState, host: ServerHost): void {
  // DIFF(etcd): a read that a leader change interrupts fails with ErrLeaderChanged and etcdctl asks again; here the
  // member asks again itself.
  const { current } = server.reads
  if (current === null) return
  const ctx = server.nextId()
  server.reads.current = { asked: [ctx], reads: current.reads }
  ask(server, ctx, host)
}

/** Raft knows the index of `ctx`: its reads are answered once it is applied, and the next ones may ask. */
export function readConfirmed(server: ServerState, ctx: Id64, index: number, host: ServerHost): void {
  const reads = server.reads.confirm(ctx, index)
  if (reads.length === 0) return
  host.unwake('read-retry')
  const { config } = server.options
  const unasked = ruleOff(config, 'read-index-confirmation') ? { unasked: true as const } : {}
  const byHalf = config.rulesOff.includes('majority-quorum') ? { byHalf: true as const } : {}
  for (const { request } of reads.filter((read) => read !== OWN_READ))
    host.event({ kind: 'read-index', request, stage: 'confirmed', index, ...unasked, ...byHalf })
  answerReads(server, host)
  startNext(server, host)
}

/** Answers every confirmed read whose index is applied, unless the backend is locked. */
export function answerReads(server: ServerState, host: ServerHost): void {
  if (server.api.defrag !== null) return
  for (const asked of server.reads.takeReady(server.applied)) {
    const { request, what } = asked
    if (asked === OWN_READ) judgePeers(server, host)
    else if (what.verb === 'downgrade') serveDowngrade(server, request, what, host)
    else if (what.verb === 'authenticate') authenticate(server, asked, what, host)
    else host.answer(request, answerRead(server, asked))
  }
}

/** The reads that wait ask for their index, unless others do. */
export function startNext(server: ServerState, host: ServerHost): void {
  const { reads } = server
  if (reads.current !== null || reads.next.length === 0) return
  const ctx = server.nextId()
  reads.current = { asked: [ctx], reads: reads.next }
  reads.next = []
  ask(server, ctx, host)
}

function ask(server: ServerState, ctx: Id64, host: ServerHost): void {
  server.node.readIndex(idBytes(ctx))
  host.unwake('read-retry')
  host.wake(host.now + READ_RETRY_MICROS, 'read-retry')
}
