import { type ByteSource, byteSourceFromArray, SparseBytes } from '../../base/byte-source.ts'
import { isAllZeros } from '../../base/bytes.ts'
import { BOLT_MAGIC } from '../backend/bolt-format.ts'

/** A file from a data directory: its path and a source to read its bytes from. */
export interface DataDirFile {
  readonly path: string
  readonly source: ByteSource
}

/** The most files in an archive or a folder that a user opens. */
export const MAX_OPENED_FILES = 10_000

/** Returns whether a path is that of a data dir's `member`, `member/wal` or `member/snap`. */
export function isMemberFolder(path: string): boolean {
  return /(?:^|\/)member(?:\/wal|\/snap)?$/.test(path)
}

export function createDataDirFile(path: string, bytes: Uint8Array): DataDirFile {
  return { path, source: byteSourceFromArray(bytes) }
}

/**
 * Checks for the bbolt magic number. The file name is no guide: snapshots from k3s and many scripts have no extension.
 */
export function hasBoltMagic(head: Uint8Array): boolean {
  return head.length >= 20 && new DataView(head.buffer, head.byteOffset).getUint32(16, true) === BOLT_MAGIC
}

/**
 * Builds a file from chunks. All-zero chunks take no memory, since a preallocated WAL segment is 64 MB of mostly zeros.
 */
export class SparseFileBuilder {
  /** Bytes held in memory. */
  retainedBytes = 0
  private readonly bytes = new SparseBytes()

  /** Appends a copy of the chunk. */
  add(chunk: Uint8Array): void {
    if (isAllZeros(chunk)) this.bytes.addZeros(chunk.length)
    else {
      this.bytes.add(chunk.slice())
      this.retainedBytes += chunk.length
    }
  }

  finish(path: string): DataDirFile {
    return { path, source: this.bytes }
  }
}
