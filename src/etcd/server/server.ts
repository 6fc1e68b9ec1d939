import type { Id64 } from '../../base/id64.ts'
import { ok, type Result } from '../../base/result.ts'
import type { Message } from '../pb/raftpb.ts'
import type { SimMicros } from '../../model/position.ts'
import type { LazyDbFileContent } from '../disk/content-file.ts'
import type { Disk } from '../disk/disk.ts'
import type { RawNode } from '../raft/raw-node.ts'
import { EMPTY_SNAPSHOT } from '../raft/storage.ts'
import { startAutoCompactor } from './storage/auto-compactor.ts'
import { Backend, DB_PATH, EMPTY_COMMITTED_BACKEND_STATE } from './storage/backend.ts'
import { bootRaftNode } from './start/boot.ts'
import type { RecoveredState } from './start/recover.ts'
import { runInitialCorruptionCheck, schedulePeriodicCorruptionCheck } from './corruption.ts'
import { scheduleStorageVersionUpdate } from './storage/storage-version.ts'
import { resumeCompaction } from './storage/compaction.ts'
import { publishAttributes } from './publish.ts'
import { completeWalSync, runReadyLoop } from './ready-loop.ts'
import { RequestIdGenerator, type ServerOptions, ServerState } from './server-state.ts'
import { startLeaderTransfer } from './rpc/move-leader.ts'
import { queueRequestIfStarting, startServingClients } from './rpc/early-requests.ts'
import { dequeueAppliedTokens } from './rpc/auth.ts'
import { serveRequest } from './rpc/serve.ts'
import type { ServerHost, ServerRequest, ServerTimerKind } from './server-host.ts'
import {
  peerActiveLogLines,
  peerInactiveLogLines,
  writeServerLogLines,
  memberStartingLogLine,
} from './server-log.ts'
import {
  saveReceivedDb,
  purgeSnapAndWalFiles,
  finishSnapshotSend,
  installRecoveredState,
  logRecoveredMembers,
} from './storage/snapshots.ts'
import { initialSnapshotBookkeeping } from './storage/snapshot-state.ts'
import { runTimerTask } from './timers.ts'

/**
 * A newly started etcd server, with the log lines and repairs from its recovery. The host drives it through this
 * module's functions, each of which handles one outside event and then runs the Ready loop.
 */

export interface StartedServer extends Pick<RecoveredState, 'lines' | 'repairs' | 'resurrected' | 'forced'> {
  readonly server: ServerState
}

/**
 * Starts an etcd process, bootstrapping an empty disk or recovering from an existing one. `now` is the simulated time
 * and `wallMillis` the machine's clock. Fails with etcd's fatal log line.
 */
export function startServer(
  options: ServerOptions,
  disk: Disk,
  now: SimMicros,
  wallMillis: number,
): Result<StartedServer> {
  const boot = bootRaftNode(options, disk)
  if (!boot.ok) return boot
  const { node, found } = boot.value
  const { wal, lines, repairs, resurrected, forced, backend, snapshot, known } = found
  const { index, term } = snapshot?.metadata ?? EMPTY_SNAPSHOT.metadata
  const at = { index, term, confState: node.storage.confState }
  const ids = RequestIdGenerator.startingAt(options.id, wallMillis)
  const isNew = !disk.has(DB_PATH) || disk.fileLength(DB_PATH) === 0
  const file = new Backend(disk, backend.db, EMPTY_COMMITTED_BACKEND_STATE, now)
  const server = new ServerState(
    options,
    disk,
    node,
    wal,
    file,
    backend.kv,
    ids,
    initialSnapshotBookkeeping(at.index),
  )
  installRecoveredState(server, backend, known, at)
  server.backend.open(isNew, server.backendState)
  return ok({ server, lines, repairs, resurrected, ...(forced && { forced }) })
}

/**
 * Runs a started server's first steps: applies committed entries, publishes the member's attributes, starts the
 * background tasks and purges old files.
 */
export function runServerStartupTasks(server: ServerState, restart: boolean, host: ServerHost): void {
  const { id, clusterId, config } = server.options
  const problem = restart && config.checksAtStart ? runInitialCorruptionCheck(server, host) : null
  if (problem !== null) return server.exitFatally(problem, host)
  host.log(memberStartingLogLine(id, clusterId, restart ? server.node.committed : null))
  logRecoveredMembers(server, host)
  scheduleStorageVersionUpdate(server, host)
  resumeCompaction(server, host)
  runReadyLoop(server, host)
  // In the paper, the initial members know each other from the start.
  if (config.paper === true && !server.options.joinsExisting) startServingClients(server, host)
  else publishAttributes(server, host)
  startAutoCompactor(server, host)
  schedulePeriodicCorruptionCheck(server, host)
  runReadyLoop(server, host)
  purgeSnapAndWalFiles(server, host)
}

/** Delivers a tick to the Ready loop. A tick waits while an fsync is in progress, and further ticks are dropped. */
export function tickServer(server: ServerState, host: ServerHost): void {
  server.tickPending = true
  runReadyLoop(server, host)
}

/** Handles a Raft message from a peer. */
export function receiveMessage(server: ServerState, m: Message, host: ServerHost): void {
  if (server.peers.activate(m.from)) writeServerLogLines(host, peerActiveLogLines(m.from))
  server.node.step(m)
  runReadyLoop(server, host)
  serveUnblockedRequests(server, host)
}

/** Handles a MsgSnap and the leader's db file that came with it. Returns false if the db could not be saved. */
export function receiveSnapshot(
  server: ServerState,
  m: Message,
  db: LazyDbFileContent,
  host: ServerHost,
): boolean {
  if (!saveReceivedDb(server, m, db, host)) return false
  receiveMessage(server, m, host)
  return true
}

/** Reports whether a snapshot that this member sent has arrived. */
export function reportSnapshotDelivery(
  server: ServerState,
  to: Id64,
  arrived: boolean,
  host: ServerHost,
): void {
  finishSnapshotSend(server, to, arrived, host)
  runReadyLoop(server, host)
}

/** Reports that a message could not be delivered to a peer. */
export function reportUnreachable(server: ServerState, id: Id64, host: ServerHost): void {
  if (server.peers.deactivate(id)) writeServerLogLines(host, peerInactiveLogLines(id))
  server.node.reportUnreachable(id)
  runReadyLoop(server, host)
}

/** Handles the completion of the WAL fsync in progress. */
export function handleFsyncDone(server: ServerState, host: ServerHost): void {
  completeWalSync(server, host)
  runReadyLoop(server, host)
  serveUnblockedRequests(server, host)
}

/** Handles a timer that the server set. */
export function handleServerTimer(server: ServerState, timer: ServerTimerKind, host: ServerHost): void {
  runTimerTask(server, timer, host)
  serveUnblockedRequests(server, host)
  runReadyLoop(server, host)
}

/** Handles a client request that reaches this member. */
export function handleClientRequest(server: ServerState, incoming: ServerRequest, host: ServerHost): void {
  if (queueRequestIfStarting(server, incoming)) return
  serveRequest(server, incoming, host)
  runReadyLoop(server, host)
}

/** Drops a request whose client has gone away. Anything already proposed for it may still be committed. */
export function cancelRequest(server: ServerState, request: number): void {
  const { api } = server
  for (const [id, pending] of server.pending) {
    if (!('request' in pending) || pending.request !== request) continue
    server.pending.delete(id)
    server.queuedProposals = server.queuedProposals.filter((waiting) => waiting.id !== id)
  }
  server.reads.cancel(request)
  api.cancel(request)
}

/** Starts a leadership transfer to member `to` and runs the Ready loop. */
export function transferLeadership(server: ServerState, to: Id64, host: ServerHost): void {
  startLeaderTransfer(server, to, host)
  runReadyLoop(server, host)
}

/** Runs an action directly on the raft node, such as campaigning or a joint change, and then runs the Ready loop. */
export function withRaftNode(
  server: ServerState,
  action: (node: RawNode) => unknown,
  host: ServerHost,
): void {
  action(server.node)
  runReadyLoop(server, host)
}

/** Shuts the server down gracefully (SIGTERM): commits the backend and closes the WAL. The caller ends the process. */
export function stopServer(server: ServerState): void {
  server.backend.forceCommit(server.backendState, null)
  server.wal.close()
}

/** Serves the requests that waited for a defragmentation or for their token, as if they had just arrived. */
function serveUnblockedRequests(server: ServerState, host: ServerHost): void {
  const { unblockedRequests, awaitingToken } = server.api
  if (server.exited || unblockedRequests.length + awaitingToken.length === 0) return
  server.api.unblockedRequests = []
  for (const incoming of [...unblockedRequests, ...dequeueAppliedTokens(server)])
    handleClientRequest(server, incoming, host)
}
