import type { Disk } from '../../etcd/disk/disk.ts'
import { DB_PATH } from '../../etcd/server/storage/backend.ts'
import { isSnapFile } from '../../etcd/server/storage/snap-dir.ts'
import { listWalSegments } from '../../etcd/wal/segments.ts'

/**
 * Resolves a fault's file argument to a path: `wal` and `snap` mean the newest such file, `db` the backend, and
 * anything else is a path. Returns null if it does not exist.
 */
export function resolveDiskFilePath(disk: Disk, file: string): string | null {
  switch (file) {
    case 'wal':
      return listWalSegments(disk).at(-1)?.path ?? null
    case 'snap':
      return disk.paths().findLast(isSnapFile) ?? null
    case 'db':
      return disk.has(DB_PATH) ? DB_PATH : null
    default:
      return disk.has(file) ? file : null
  }
}
