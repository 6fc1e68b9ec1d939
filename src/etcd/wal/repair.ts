import type { Disk } from '../disk/disk.ts'
import type { WalLog } from './wal-log.ts'

/** A torn tail was cut off: `path` is shorter by `lostBytes`, and `path`.broken keeps what was there. */
export interface Repair {
  readonly path: string
  readonly lostBytes: number
}

/** Cuts the tail behind its last good record; if that was torn, durably, and keeps the old file as `.broken`. */
export function repairTail(disk: Disk, path: string, log: WalLog): Repair | null {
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
