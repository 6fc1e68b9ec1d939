import { formatFatalLogLine } from '../../etcd/etcdctl/fatal-log-line.ts'
import { emitLogLine } from './log-lines.ts'
import { assert } from '../../base/assert.ts'
import type { ProcessStopReason } from '../../model/events/processes.ts'
import type { CrashSurvivingBytes, Disk } from '../../etcd/disk/disk.ts'
import { readPersistedRaftState, type PersistedRaftState } from '../../etcd/server/start/recover.ts'
import { BackendImage, readBackend } from '../../etcd/server/storage/backend-image.ts'
import { DB_PATH } from '../../etcd/server/storage/backend.ts'
import { stopServer } from '../../etcd/server/server.ts'
import { fatalLogLine, type ServerLogLine } from '../../etcd/server/server-log-line.ts'
import type { ServerState } from '../../etcd/server/server-state.ts'
import { listWalSegments } from '../../etcd/wal/segments.ts'
import type { SimClusterState } from './cluster-state.ts'
import type { SimMember } from './member.ts'
import { dropFlight, notifyForwardedRequestLost } from './network.ts'
import { breakClientConnections } from './clients/reconnect.ts'

/** Cuts a member's power: the process ends and unsynced writes are lost, except for the bytes listed in `surviving`. */
export function crashProcess(
  cluster: SimClusterState,
  member: SimMember,
  surviving: readonly CrashSurvivingBytes[] = [],
): void {
  const { name, server } = member
  assert(server !== null, 'only a process can crash')
  const { role } = server.node.status()
  const segments = listWalSegments(member.disk).length
  const { lostBytes, shrankBy } = member.disk.crash(surviving)
  const kept = readPersistedRaftState(member.disk)
  const lostEntries = countLostEntries(server, kept)
  const last = kept.snapshot.index + kept.entries.length
  const hasLied = member.disk.ignoresFsync && lostBytes > 0 && last < server.durableIndex
  const diskFault = hasLied ? 'lying' : kept.isTorn && 'torn'
  cluster.emit({
    kind: 'crashed',
    member: name,
    role,
    lostEntries,
    lostBytes,
    shrankBy,
    ...(diskFault && { diskFault }),
  })
  const consistentIndex = readConsistentIndex(member.disk)
  if (consistentIndex !== null) {
    cluster.emit({
      kind: 'memory-lost',
      member: name,
      lostEntries,
      last,
      consistentIndex,
      isTorn: kept.isTorn === true,
      lostSegment: listWalSegments(member.disk).length < segments,
    })
  }
  endProcess(cluster, member, kept)
}

/** Shuts a member's process down cleanly. */
export function stopProcess(
  cluster: SimClusterState,
  member: SimMember,
  why: Exclude<ProcessStopReason, 'fatal'>,
): void {
  const { server } = member
  assert(server !== null, 'only a process can stop')
  stopServer(server)
  cluster.emit({ kind: 'stopped', member: member.name, why, text: '' })
  endProcess(cluster, member, readPersistedRaftState(member.disk))
}

/**
 * Ends a member's process with a fatal error. Written data is not lost. `lines` overrides the final lines of the server
 * log.
 */
export function exitWithFatalError(
  cluster: SimClusterState,
  member: SimMember,
  line: string,
  lines?: readonly ServerLogLine[],
): void {
  const { name } = member
  const text = formatFatalLogLine(line, cluster.config.release)
  cluster.emit({ kind: 'stopped', member: name, why: 'fatal', text })
  member.fatalError = text
  for (const one of lines ?? [fatalLogLine(text)]) emitLogLine(cluster, member, one)
  endProcess(cluster, member, readPersistedRaftState(member.disk))
}

function endProcess(cluster: SimClusterState, member: SimMember, kept: PersistedRaftState): void {
  const { name, server } = member
  member.status = 'down'
  member.server = null
  member.diskState = kept
  if (server !== null && server.kv.rev >= (member.lastKvStore?.rev ?? 0)) member.lastKvStore = server.kv
  if (server !== null) member.lastKnownCommit = findKeptCommit(server, kept)
  member.sync = null
  member.tearNextSync = false
  member.isDraining = false
  member.isStopping = false
  const { deferredTasks } = member
  member.deferredTasks = []
  cluster.queue.retain((task) => !('member' in task) || task.member !== name)
  breakClientConnections(cluster, member)
  for (const task of deferredTasks) if (task.kind === 'arrive') dropFlight(cluster, task.flight, 'down')
  // Notify members that forwarded requests which this one had not responded to yet.
  for (const { incoming } of server?.api.pendingForwards ?? [])
    if (incoming.via !== null)
      notifyForwardedRequestLost(cluster, cluster.memberById(incoming.via), incoming.request)
}

/** Returns the index of the last entry on disk that a server knows to be committed. The disk may still hold entries that it has truncated. */
function findKeptCommit({ node }: ServerState, { entries, hardState }: PersistedRaftState): number {
  const last = entries.findLast(({ index, term }) => index <= node.committed && node.term(index) === term)
  return last?.index ?? hardState.commit
}

/** Returns the index of the last entry that the db file includes, or null if there is no readable one. */
function readConsistentIndex(disk: Disk): number | null {
  if (!disk.has(DB_PATH)) return null
  const content = disk.contentOf(DB_PATH)
  if (content instanceof BackendImage) return content.consistentIndex
  const db = readBackend(disk.read(DB_PATH))
  return db.ok ? db.value.consistentIndex : null
}

/** Counts the entries, written or only in memory, that did not survive on disk. */
function countLostEntries(server: ServerState, kept: PersistedRaftState): number {
  const { lastIndex } = server.node.status()
  const unsynced = server.syncingReady?.entries ?? []
  const rewritten = unsynced.filter(
    ({ index, term }) => kept.entries[index - kept.snapshot.index - 1]?.term !== term,
  )
  const written = unsynced.at(-1)?.index ?? server.durableIndex
  return rewritten.length + Math.max(0, lastIndex - written)
}
