import type { FileSet } from '../../base/byte-source.ts'
import { formatHex16 } from '../../base/go-format.ts'

export interface WalSegment {
  readonly path: string
  /** The file name, without directories. */
  readonly name: string
  /** The segment's sequence number, starting at 0. */
  readonly seq: number
  /** Raft index of the first entry that the segment may contain. */
  readonly index: number
}

/** Lists all WAL segments, sorted by name. */
export function listWalSegments(files: FileSet): readonly WalSegment[] {
  return files.paths().flatMap((path) => {
    const parsed = parseWalSegmentPath(path)
    return parsed === null ? [] : [{ path, name: path.slice(WAL_DIR.length + 1), ...parsed }]
  })
}

/**
 * Returns the WAL segments needed to read the entries after `index`. The result is empty if there are none or one is
 * missing.
 */
export function findWalSegmentsFromIndex(files: FileSet, index: number): readonly WalSegment[] {
  return selectWalSegmentsFromIndex(listWalSegments(files), index)
}

/**
 * Selects from sorted segments those needed to read the entries after `index`. The result is empty if one is missing.
 */
export function selectWalSegmentsFromIndex(all: readonly WalSegment[], index: number): readonly WalSegment[] {
  const first = all.findLastIndex((segment) => segment.index <= index)
  if (first < 0) return []
  const chain = all.slice(first)
  return chain.every((segment, i) => segment.seq === (chain[0]?.seq ?? 0) + i) ? chain : []
}

/** The WAL directory, relative to the data directory. */
export const WAL_DIR = 'member/wal'

export interface ParsedWalSegmentName {
  /** The segment's sequence number, starting at 0. */
  readonly seq: number
  /** Raft index of the first entry that the segment may contain. */
  readonly index: number
}

export function walSegmentPath(seq: number, index: number): string {
  return `${WAL_DIR}/${formatHex16(seq)}-${formatHex16(index)}.wal`
}

/** Parses a WAL segment's path. Returns null for any other file, including `.broken` copies. */
export function parseWalSegmentPath(path: string): ParsedWalSegmentName | null {
  const match = /^member\/wal\/([0-9a-f]{16})-([0-9a-f]{16})\.wal$/.exec(path)
  return match === null ? null : { seq: Number(`0x${match[1]}`), index: Number(`0x${match[2]}`) }
}
