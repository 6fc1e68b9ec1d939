import type { Disk } from '../disk/disk.ts'
import type { WalRecordIndex } from './wal-log.ts'

/**
 * The result of repairing a torn WAL tail: `path` was shortened by `lostBytes`, and `<path>.broken` keeps the original.
 */
export interface WalRepair {
  readonly path: string
  readonly lostBytes: number
}

/**
 * Truncates the last segment after its last valid record. If the tail was torn, syncs the file and keeps the original
 * as `.broken`; otherwise returns null.
 */
export function repairWalTail(disk: Disk, path: string, log: WalRecordIndex): WalRepair | null {
  const validBytes = log.files.at(-1)?.validBytes ?? 0
  const bytes = disk.read(path)
  const lostBytes = bytes.length - validBytes
  disk.truncate(path, validBytes)
  if (log.torn === null) return null
  disk.fsync(path)
  const broken = `${path}.broken`
  if (disk.has(broken)) disk.remove(broken)
  disk.create(broken)
  disk.append(broken, bytes)
  disk.fsync(broken)
  return { path, lostBytes }
}
