import type { Disk } from './disk.ts'

/**
 * Removes the oldest matching files until at most `maxFiles` remain, like etcd's `fileutil.PurgeFile`. Stops at the
 * first locked file. The removal is durable immediately. Returns the removed paths.
 */
export function purgeOldFiles(
  disk: Disk,
  matches: (path: string) => boolean,
  maxFiles: number,
  isLocked: (path: string) => boolean,
): readonly string[] {
  const files = disk.paths().filter(matches)
  const surplus = files.slice(0, Math.max(0, files.length - maxFiles))
  const locked = surplus.findIndex(isLocked)
  const removed = locked < 0 ? surplus : surplus.slice(0, locked)
  for (const path of removed) disk.remove(path)
  if (removed.length > 0) disk.fsyncDir()
  return removed
}
