import { findStartSnapshot } from '../../etcd/server/start/recover.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { isSnapFile } from '../../etcd/server/storage/snap-dir.ts'
import { findWalSegmentsFromIndex } from '../../etcd/wal/segments.ts'
import { parseWalSegmentPath } from '../../etcd/wal/segment-name.ts'
import type { DiskFileInfo, DataDirFileRole } from '../../model/panels/disk.ts'

/** Lists the files in a member's data dir, each with the reason it exists. */
export function listDataDirFileInfos(sim: Simulation, member: SimMember): readonly DiskFileInfo[] {
  const files = member.disk.list()
  const reasonOf = reasons(sim, member, files)
  return files.map((file) => ({ ...file, why: reasonOf(file) }))
}

type File = Omit<DiskFileInfo, 'why'>

function reasons(
  sim: Simulation,
  member: SimMember,
  files: readonly File[],
): (file: File) => DataDirFileRole {
  const segmentOf = segmentReasons(sim, member, files)
  const ready = preallocatedSegments(member)
  const snaps = files.filter(({ path }) => isSnapFile(path))
  const finished = snaps.filter(({ durableBytes }) => durableBytes > 0).map(({ path }) => path)
  const { maxSnapshots: maxFiles } = sim.config
  const surplus = maxFiles === 0 ? [] : finished.slice(0, Math.max(0, finished.length - maxFiles))
  const purgeAt = member.server === null ? null : sim.timerDueAt(member.name, 'purge')
  return (file) => {
    const { path } = file
    if (path.endsWith('.broken')) return { kind: 'broken' }
    if (parseWalSegmentPath(path) !== null) return segmentOf(file)
    if (path.endsWith('.tmp')) {
      return ready.has(path) ? { kind: 'ready', seq: ready.get(path) ?? 0 } : { kind: 'other' }
    }
    if (isSnapFile(path)) {
      const at = snapPoint(path)
      if (file.durableBytes === 0) return { kind: 'saving', at }
      if (path === finished.at(-1)) return { kind: 'snapshot', at }
      return { kind: 'old-snapshot', at, willBePurged: surplus.includes(path), purgeAt, maxFiles }
    }
    if (path.endsWith('/db')) return { kind: 'db' }
    const received = /\/([0-9a-f]{16})\.snap\.db$/.exec(path)
    return received === null ? { kind: 'other' } : { kind: 'received', index: Number(`0x${received[1]}`) }
  }
}

function segmentReasons(
  sim: Simulation,
  { name, disk, server }: SimMember,
  files: readonly File[],
): (file: File) => DataDirFileRole {
  if (server === null) {
    const read = new Set(
      findWalSegmentsFromIndex(disk, findStartSnapshot(disk)?.index ?? 0).map(({ path }) => path),
    )
    return ({ path }) => ({ kind: read.has(path) ? 'read' : 'unread' })
  }
  const segments = files.filter(({ path }) => parseWalSegmentPath(path) !== null)
  const { maxWals: maxFiles } = sim.config
  const surplus = new Set(maxFiles === 0 ? [] : segments.slice(0, Math.max(0, segments.length - maxFiles)))
  const since = findStartSnapshot(disk)?.index ?? 0
  const purgeAt = sim.timerDueAt(name, 'purge')
  return (file) => {
    if (file.path === server.wal.tailPath()) return { kind: 'tail' }
    if (server.wal.isLocked(file.path)) return { kind: 'needed', since }
    return { kind: 'released', willBePurged: surplus.has(file), purgeAt, maxFiles }
  }
}

/** Maps the preallocated `.tmp` file to the sequence number of the WAL segment it will become. */
function preallocatedSegments({ disk, server }: SimMember): ReadonlyMap<string, number> {
  const tail = server === null ? null : parseWalSegmentPath(server.wal.tailPath())
  const ready = disk.paths().filter((path) => path.endsWith('.tmp'))
  return new Map(tail === null ? [] : ready.map((path) => [path, tail.seq + 1]))
}

function snapPoint(path: string): { readonly term: number; readonly index: number } {
  const [, term, index] = /([0-9a-f]{16})-([0-9a-f]{16})\.snap$/.exec(path) ?? []
  return { term: Number(`0x${term ?? '0'}`), index: Number(`0x${index ?? '0'}`) }
}
