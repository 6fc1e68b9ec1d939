import type { FileSet } from '../../base/file-set.ts'
import { parseSegmentPath, WAL_DIR } from './segment-name.ts'

export interface Segment {
  readonly path: string
  /** The path without its folders. */
  readonly name: string
  /** Position in the chain, from 0. */
  readonly seq: number
  /** Index of the first entry that it may hold. */
  readonly index: number
}

/** In the order of their names. */
export function allSegments(files: FileSet): readonly Segment[] {
  return files.paths().flatMap((path) => {
    const place = parseSegmentPath(path)
    return place === null ? [] : [{ path, name: path.slice(WAL_DIR.length + 1), ...place }]
  })
}

/** The segments to read for entries behind `index`; empty when there are none, or when one is missing. */
export function chainFrom(files: FileSet, index: number): readonly Segment[] {
  return chainOf(allSegments(files), index)
}

/** The same, of segments in their order. */
export function chainOf(all: readonly Segment[], index: number): readonly Segment[] {
  const first = all.findLastIndex((segment) => segment.index <= index)
  if (first < 0) return []
  const chain = all.slice(first)
  return chain.every((segment, i) => segment.seq === (chain[0]?.seq ?? 0) + i) ? chain : []
}
