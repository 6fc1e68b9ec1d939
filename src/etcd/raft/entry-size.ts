import { EMPTY_BYTES } from '../../base/bytes.ts'
import type { Entry } from '../pb/raftpb.ts'
import { entrySize } from '../pb/raftpb-codec.ts'
import type { RaftRelease } from './release.ts'

/** A function that returns an entry's encoded size in bytes. */
export type EntrySizeFn = (entry: Entry) => number

export const ENTRY_SIZE_BY_RELEASE: Readonly<Record<RaftRelease, EntrySizeFn>> = {
  '3.4': entrySize,
  // 3.7 omits zero-valued fields, two bytes each: the type of a normal entry and the ID of a V1 conf change.
  '3.7': (entry) => entrySize(entry) - (entry.type === 'EntryNormal' || hasNoId(entry) ? 2 : 0),
}

/**
 * Data of the empty entry that replaces a rejected conf change, by release. The newer library still encodes that
 * entry's type, which takes as many bytes as empty data does.
 */
export const REJECTED_CONF_CHANGE_DATA: Readonly<Record<RaftRelease, Uint8Array | null>> = {
  '3.4': null,
  '3.7': EMPTY_BYTES,
}

function hasNoId({ type, data }: Entry): boolean {
  return type === 'EntryConfChange' && data?.[0] === 0x08 && data[1] === 0
}

export function entriesSize(entries: readonly Entry[], sizeOf: EntrySizeFn): number {
  let size = 0
  for (const entry of entries) size += sizeOf(entry)
  return size
}

/**
 * Returns the total size of the entries' data alone, so empty entries do not count toward the uncommitted size limit.
 */
export function payloadsSize(entries: readonly Entry[]): number {
  let size = 0
  for (const entry of entries) size += entry.data === null ? 0 : entry.data.length
  return size
}

/** Returns the longest prefix of `entries` that fits in `maxSize` bytes, but always at least one entry. */
export function limitSize(entries: readonly Entry[], maxSize: number, sizeOf: EntrySizeFn): readonly Entry[] {
  if (entries.length === 0 || maxSize === Infinity) return entries
  let size = sizeOf(entries[0] as Entry)
  for (let i = 1; i < entries.length; i++) {
    size += sizeOf(entries[i] as Entry)
    if (size > maxSize) return entries.slice(0, i)
  }
  return entries
}
