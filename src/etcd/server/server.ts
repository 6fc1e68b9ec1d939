import type { Id64 } from '../../base/id64.ts'
import { ok, type Result } from '../../base/result.ts'
import type { Message } from '../../model/pb/raftpb.ts'
import type { SimMicros } from '../../model/position.ts'
import type { Disk, FileContent } from '../disk/disk.ts'
import type { RawNode } from '../raft/raw-node.ts'
import { EMPTY_SNAPSHOT } from '../raft/storage.ts'
import { startCompactor } from './storage/auto-compactor.ts'
import { Backend, DB_PATH, NOTHING_HELD } from './storage/backend.ts'
import { bootOrReopen } from './start/boot.ts'
import type { Recovered } from './start/recover.ts'
import { refusesOwnKeys, startCorruptionCheck } from './corruption.ts'
import { watchLayout } from './storage/layout.ts'
import { resumeCompaction } from './storage/compaction.ts'
import { publishAttributes } from './publish.ts'
import { endSync, runLoop } from './ready-loop.ts'
import { RequestIds } from './request-ids.ts'
import { transferLeader } from './rpc/move-leader.ts'
import { waitsForStart } from './rpc/early-requests.ts'
import { serve } from './rpc/serve.ts'
import type { ServerHost, ServerRequest, ServerTimer } from './server-host.ts'
import { activeLines, inactiveLines, logLines, startingLine } from './server-log.ts'
import { type ServerOptions, ServerState } from './server-state.ts'
import { keepReceivedDb, purgeFiles, snapshotArrived } from './storage/snapshots.ts'
import { snapshotsSince } from './storage/snapshots-under-way.ts'
import { takeStores, tellStore } from './storage/stores.ts'
import { doWhatWasDue } from './timers.ts'

/**
 * One etcd process as the machine around it drives it: whatever comes from outside is one call here. Each changes the state, then
 * lets the loop do what raft makes of it.
 */

export interface Started extends Pick<Recovered, 'lines' | 'mended'> {
  readonly server: ServerState
}

/**
 * Starts the process: boots on an empty disk, rebuilds from what is there on any other. `now` is the start's time, `wallMillis`
 * the machine's clock. Refuses with the line that it dies with.
 */
export function startServer(
  options: ServerOptions,
  disk: Disk,
  now: SimMicros,
  wallMillis: number,
): Result<Started> {
  const boot = bootOrReopen(options, disk)
  if (!boot.ok) return boot
  const { node, found } = boot.value
  const { wal, lines, mended, backend, snapshot, known } = found
  const { index, term } = snapshot?.metadata ?? EMPTY_SNAPSHOT.metadata
  const at = { index, term, confState: node.storage.confState }
  const ids = RequestIds.startingAt(options.id, wallMillis)
  const isNew = !disk.has(DB_PATH) || disk.bytesOf(DB_PATH) === 0
  const file = new Backend(disk, backend.db, NOTHING_HELD, now)
  const server = new ServerState(options, disk, node, wal, file, backend.kv, ids, snapshotsSince(at.index))
  takeStores(server, backend, known, at)
  server.backend.opened(isNew, server.stored)
  return ok({ server, lines, mended })
}

/** What follows a start: applies what is committed, publishes the member's attributes, looks for old files. */
export function runServer(server: ServerState, restart: boolean, host: ServerHost): void {
  const { id, clusterId, config } = server.options
  const problem = restart && config.checksAtStart ? refusesOwnKeys(server, host) : null
  if (problem !== null) return server.die(problem, host)
  host.log(startingLine(id, clusterId, restart ? server.node.committed : null))
  tellStore(server, host)
  watchLayout(server, host)
  resumeCompaction(server, host)
  runLoop(server, host)
  publishAttributes(server, host)
  startCompactor(server, host)
  startCorruptionCheck(server, host)
  runLoop(server, host)
  purgeFiles(server, host)
}

/** One of the ticker's ticks. The loop reads it, so it waits while an fsync is under way, and a second one is lost. */
export function tickServer(server: ServerState, host: ServerHost): void {
  server.tickWaits = true
  runLoop(server, host)
}

/** A peer's message. */
export function receiveMessage(server: ServerState, m: Message, host: ServerHost): void {
  if (server.peers.heard(m.from)) logLines(host, activeLines(m.from))
  server.node.step(m)
  runLoop(server, host)
}

/** A MsgSnap, with the leader's backend that came beside it. False when it could not be kept. */
export function receiveSnapshot(server: ServerState, m: Message, db: FileContent, host: ServerHost): boolean {
  if (!keepReceivedDb(server, m, db, host)) return false
  receiveMessage(server, m, host)
  return true
}

/** What became of a snapshot that was sent. */
export function reportSnapshot(server: ServerState, to: Id64, arrived: boolean, host: ServerHost): void {
  snapshotArrived(server, to, arrived, host)
  runLoop(server, host)
}

/** A message did not reach its peer. */
export function reportUnreachable(server: ServerState, id: Id64, host: ServerHost): void {
  if (server.peers.lost(id)) logLines(host, inactiveLines(id))
  server.node.reportUnreachable(id)
  runLoop(server, host)
}

/** The fsync under way has ended. */
export function syncDone(server: ServerState, host: ServerHost): void {
  endSync(server, host)
  runLoop(server, host)
  serveUnlocked(server, host)
}

/** The time has come for which the server wanted to be woken. */
export function wakeServer(server: ServerState, timer: ServerTimer, host: ServerHost): void {
  doWhatWasDue(server, timer, host)
  serveUnlocked(server, host)
  runLoop(server, host)
}

/** A client's request reaches this member. */
export function takeRequest(server: ServerState, asked: ServerRequest, host: ServerHost): void {
  if (waitsForStart(server, asked)) return
  serve(server, asked, host)
  runLoop(server, host)
}

/** The client's context ended: nobody waits any more for what it asked. What was proposed for it may still be committed. */
export function cancelRequest(server: ServerState, request: number): void {
  const { api } = server
  for (const [id, pending] of server.pending) {
    if (!('request' in pending) || pending.request !== request) continue
    server.pending.delete(id)
    server.waiting = server.waiting.filter((waiting) => waiting.id !== id)
  }
  server.reads.cancel(request)
  api.cancel(request)
}

/** The leader hands its office over. */
export function handOver(server: ServerState, to: Id64, host: ServerHost): void {
  transferLeader(server, to, host)
  runLoop(server, host)
}

/** Lets raft be told something from outside: to stand for election, to change several members. */
export function askRaft(server: ServerState, what: (node: RawNode) => unknown, host: ServerHost): void {
  what(server.node)
  runLoop(server, host)
}

/** SIGTERM: what is applied is committed, the log is closed. The caller ends the process. */
export function stopServer(server: ServerState): void {
  server.backend.forceCommit(server.stored, null)
  server.wal.close()
}

/** Requests that a defragmentation held up, each as if it came now. */
function serveUnlocked(server: ServerState, host: ServerHost): void {
  const { unlocked } = server.api
  server.api.unlocked = []
  for (const asked of unlocked) takeRequest(server, asked, host)
}
