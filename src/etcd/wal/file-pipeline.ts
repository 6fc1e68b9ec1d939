import type { Disk } from '../disk/disk.ts'
import { WAL_DIR } from './segment-name.ts'

/**
 * Prepares the next WAL segment as a preallocated `0.tmp` or `1.tmp`, like etcd's file pipeline, and returns its path.
 * Any data left in it by a power loss is overwritten.
 */
export function preallocateSegment(disk: Disk, count: number, segmentBytes: number): string {
  const path = tmpPath(count)
  if (!disk.has(path)) disk.create(path)
  else if (disk.fileLength(path) > 0) disk.truncate(path, 0)
  disk.allocate(path, segmentBytes)
  return path
}

/** Renames the preallocated file to the segment `path`, and preallocates the next one. */
export function takePreallocatedSegment(disk: Disk, count: number, path: string, segmentBytes: number): void {
  disk.rename(preallocateSegment(disk, count, segmentBytes), path)
  preallocateSegment(disk, count + 1, segmentBytes)
}

export function closeFilePipeline(disk: Disk): void {
  for (const count of [0, 1]) if (disk.has(tmpPath(count))) disk.remove(tmpPath(count))
}

function tmpPath(count: number): string {
  return `${WAL_DIR}/${count % 2}.tmp`
}
