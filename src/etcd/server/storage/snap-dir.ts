import type { FileSet } from '../../../base/file-set.ts'
import type { Snapshot } from '../../../model/pb/raftpb.ts'
import type { WalSnapshot } from '../../../model/pb/walpb.ts'
import type { Disk } from '../../disk/disk.ts'
import { decodeSnapFile, encodeSnapFile, isSnapName, snapBytes, snapName } from '../../snap/snap-file.ts'
import { SNAP_DIR } from './backend.ts'

/** The snapshots in a member's `snap/`, as etcd's Snapshotter keeps them. */

/** Does not fsync. */
export function writeSnapFile(disk: Disk, snapshot: Snapshot): void {
  const path = snapPath(snapshot)
  if (disk.has(path)) disk.remove(path)
  disk.create(path)
  disk.append(path, encodeSnapFile(snapshot))
}

export function snapPath({ metadata }: Snapshot): string {
  return `${SNAP_DIR}/${snapName(metadata.term, metadata.index)}`
}

/** Where the key space lies that came with a leader's snapshot. */
export function snapDbPath(index: number): string {
  return `${SNAP_DIR}/${index.toString(16).padStart(16, '0')}.snap.db`
}

export function isSnapFile(path: string): boolean {
  return path.startsWith(`${SNAP_DIR}/`) && isSnapName(path.slice(SNAP_DIR.length + 1))
}

export function isSnapDb(path: string): boolean {
  return /^member\/snap\/[0-9a-f]{16}\.snap\.db$/.test(path)
}

/** Received key spaces that an applied snapshot made useless go (etcd's `ReleaseSnapDBs`). */
export function releaseSnapDbs(disk: Disk, index: number): void {
  for (const path of disk.paths()) if (isSnapDb(path) && path < snapDbPath(index)) disk.remove(path)
}

/** A `.snap` file that cannot be read: etcd passes over it and renames it `.broken`. */
export interface BrokenSnap {
  readonly path: string
  readonly error: string
}

/** The newest snapshot that the log names and that can be read, and those that were found broken on the way. */
export function newestSnapshot(
  files: FileSet,
  named: readonly WalSnapshot[],
): { readonly snapshot: Snapshot | null; readonly broken: readonly BrokenSnap[] } {
  const broken: BrokenSnap[] = []
  for (const path of files.paths().filter(isSnapFile).reverse()) {
    const read = decodeSnapFile(snapBytes(files.source(path)))
    if (!read.ok) {
      broken.push({ path, error: read.error })
      continue
    }
    const { index, term } = read.value.metadata
    if (named.some((one) => one.index === index && one.term === term)) return { snapshot: read.value, broken }
  }
  return { snapshot: null, broken }
}
