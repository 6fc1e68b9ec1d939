/** The WAL directory, relative to the data directory. */
export const WAL_DIR = 'member/wal'

export interface ParsedWalSegmentName {
  /** The segment's sequence number, starting at 0. */
  readonly seq: number
  /** Raft index of the first entry that the segment may contain. */
  readonly index: number
}

export function walSegmentPath(seq: number, index: number): string {
  return `${WAL_DIR}/${hex(seq)}-${hex(index)}.wal`
}

/** Parses a WAL segment's path. Returns null for any other file, including `.broken` copies. */
export function parseWalSegmentPath(path: string): ParsedWalSegmentName | null {
  const match = /^member\/wal\/([0-9a-f]{16})-([0-9a-f]{16})\.wal$/.exec(path)
  return match === null ? null : { seq: Number(`0x${match[1]}`), index: Number(`0x${match[2]}`) }
}

function hex(value: number): string {
  return value.toString(16).padStart(16, '0')
}
