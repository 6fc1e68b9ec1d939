import type { Snapshot } from '../../model/pb/raftpb.ts'
import { decodeSnapFile, isSnapFileName, readSnapBytes, readSnapFileCrc } from '../snap/snap-file.ts'
import type { DataDirFile } from './data-file.ts'

export interface ParsedSnapFile {
  readonly name: string
  readonly size: number
  readonly crc: number
  /** The decoded snapshot, or null if the file is corrupt. etcd renames such a file to `.broken` and skips it. */
  readonly snapshot: Snapshot | null
  /** etcd's error message for a corrupt file, otherwise null. */
  readonly error: string | null
}

/** Parses all `.snap` files, sorted by name, oldest first. */
export function readSnapFiles(files: ReadonlyMap<string, DataDirFile>): ParsedSnapFile[] {
  return [...files.values()]
    .map((file) => ({ file, name: file.path.slice(file.path.lastIndexOf('/') + 1) }))
    .filter(({ name }) => isSnapFileName(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ file, name }) => {
      const bytes = readSnapBytes(file.source)
      const read = decodeSnapFile(bytes)
      const snapshot = read.ok ? read.value : null
      return {
        name,
        size: file.source.size,
        crc: readSnapFileCrc(bytes),
        snapshot,
        error: read.ok ? null : read.error,
      }
    })
}
