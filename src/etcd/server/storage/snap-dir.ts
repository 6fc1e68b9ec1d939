import { formatHex16 } from '../../../base/go-format.ts'
import type { FileSet } from '../../../base/byte-source.ts'
import type { Snapshot } from '../../pb/raftpb.ts'
import type { WalSnapshot } from '../../pb/walpb.ts'
import type { Disk } from '../../disk/disk.ts'
import {
  decodeSnapFile,
  encodeSnapFile,
  isSnapFileName,
  readSnapBytes,
  snapFileName,
} from '../../snap/snap-file.ts'
import { SNAP_DIR } from './backend.ts'

/** Manages the snapshot files in a member's `snap/` directory, like etcd's `Snapshotter`. */

/** Writes a `.snap` file without fsyncing it. */
export function writeSnapFile(disk: Disk, snapshot: Snapshot): void {
  const path = snapPath(snapshot)
  if (disk.has(path)) disk.remove(path)
  disk.create(path)
  disk.append(path, encodeSnapFile(snapshot))
}

export function snapPath({ metadata }: Snapshot): string {
  return `${SNAP_DIR}/${snapFileName(metadata.term, metadata.index)}`
}

/** Returns the path of the `.snap.db` file that holds the db received with a leader's snapshot. */
export function snapDbPath(index: number): string {
  return `${SNAP_DIR}/${formatHex16(index)}.snap.db`
}

export function isSnapFile(path: string): boolean {
  return path.startsWith(`${SNAP_DIR}/`) && isSnapFileName(path.slice(SNAP_DIR.length + 1))
}

export function isSnapDb(path: string): boolean {
  return /^member\/snap\/[0-9a-f]{16}\.snap\.db$/.test(path)
}

/** Deletes the received `.snap.db` files older than the applied snapshot (etcd's `ReleaseSnapDBs`). */
export function releaseSnapDbs(disk: Disk, index: number): void {
  for (const path of disk.paths()) if (isSnapDb(path) && path < snapDbPath(index)) disk.remove(path)
}

/** A corrupt `.snap` file, which etcd skips and renames to `.broken`. */
export interface BrokenSnapFile {
  readonly path: string
  readonly error: string
}

/** Loads the newest readable snapshot that the WAL lists. Also returns the corrupt files skipped on the way. */
export function loadNewestSnapshot(
  files: FileSet,
  walSnapshots: readonly WalSnapshot[],
): { readonly snapshot: Snapshot | null; readonly broken: readonly BrokenSnapFile[] } {
  const broken: BrokenSnapFile[] = []
  for (const path of files.paths().filter(isSnapFile).reverse()) {
    const read = decodeSnapFile(readSnapBytes(files.source(path)))
    if (!read.ok) {
      broken.push({ path, error: read.error })
      continue
    }
    const { index, term } = read.value.metadata
    if (walSnapshots.some((one) => one.index === index && one.term === term))
      return { snapshot: read.value, broken }
  }
  return { snapshot: null, broken }
}
