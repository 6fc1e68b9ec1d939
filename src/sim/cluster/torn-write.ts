import { DB_PATH } from '../../etcd/server/storage/backend.ts'
import type { SimClusterState } from './cluster-state.ts'
import type { SimMember } from './member.ts'
import { crashProcess } from './process-exit.ts'

/** Cuts the power now if an fsync is in progress, and otherwise in the middle of the next one. */
export function armTornWrite(cluster: SimClusterState, member: SimMember): void {
  if (member.sync !== null) crashWithTornWrite(cluster, member)
  else member.tearNextSync = true
}

/** Called when an fsync begins. If a torn write is armed, schedules the power failure for halfway through it, which disarms it. */
export function scheduleTornWriteIfArmed(cluster: SimClusterState, member: SimMember): void {
  if (!member.tearNextSync) return
  const middle = cluster.at + Math.floor(member.effectiveFsyncMicros / 2)
  cluster.schedule(middle, cluster.cause, { kind: 'tear', member: member.name })
}

const SECTOR_BYTES = 512

/**
 * Crashes a member so that about half of each file's unsynced bytes survive, in whole sectors, which is what etcd's WAL
 * repair expects. DIFF(etcd): a write within one sector is atomic on a real disk, but is torn in the middle here to
 * make it visible.
 */
export function crashWithTornWrite(cluster: SimClusterState, member: SimMember): void {
  if (member.server === null) return
  const { disk } = member
  const unsynced = disk
    .list((path) => path.endsWith('.wal'))
    .filter(({ bytes, durableBytes }) => bytes > durableBytes)
  // etcd syncs the old WAL segment before it renames the new one, so a torn segment is always the last.
  const log = unsynced.slice(0, 1).map(({ path, bytes, durableBytes }) => ({
    path,
    bytes: unsynced.length > 1 ? bytes - durableBytes : survivingByteCount(durableBytes, bytes),
  }))
  const pages = disk.has(DB_PATH) ? survivingByteCount(0, disk.unsyncedBytes(DB_PATH)) : 0
  const surviving = pages === 0 ? log : [...log, { path: DB_PATH, bytes: pages }]
  crashProcess(cluster, member, surviving)
}

/** Returns how many of the bytes from `durable` to `end` survive: up to a sector boundary near the middle. */
function survivingByteCount(durable: number, end: number): number {
  const middle = Math.floor((durable + end) / 2)
  const before = middle - (middle % SECTOR_BYTES)
  const torn = [before, before + SECTOR_BYTES].find((offset) => offset > durable && offset < end) ?? middle
  return torn - durable
}
