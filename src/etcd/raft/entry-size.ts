import { NO_BYTES } from '../../base/bytes.ts'
import type { Entry } from '../../model/pb/raftpb.ts'
import { entrySize } from '../../model/pb/raftpb-codec.ts'
import type { RaftRelease } from './release.ts'

/** Bytes of an encoded entry. */
export type EntrySize = (entry: Entry) => number

export const ENTRY_SIZES: Readonly<Record<RaftRelease, EntrySize>> = {
  '3.4': entrySize,
  // What is nothing is left out: the type of an ordinary entry, the id of a conf change of the older form. Two bytes each.
  '3.7': (entry) => entrySize(entry) - (entry.type === 'EntryNormal' || hasNoId(entry) ? 2 : 0),
}

/**
 * Data of the empty entry that takes the place of a refused conf change. The library keeps the type of that one, which
 * weighs as much as data of no bytes.
 */
export const REFUSED_DATA: Readonly<Record<RaftRelease, Uint8Array | null>> = { '3.4': null, '3.7': NO_BYTES }

function hasNoId({ type, data }: Entry): boolean {
  return type === 'EntryConfChange' && data?.[0] === 0x08 && data[1] === 0
}

export function entriesSize(entries: readonly Entry[], sizeOf: EntrySize): number {
  let size = 0
  for (const entry of entries) size += sizeOf(entry)
  return size
}

/** Bytes of the data alone: an empty entry weighs nothing in the uncommitted limit. */
export function payloadsSize(entries: readonly Entry[]): number {
  let size = 0
  for (const entry of entries) size += entry.data === null ? 0 : entry.data.length
  return size
}

/** The longest prefix within `maxSize`, and the first entry at least. */
export function limitSize(entries: readonly Entry[], maxSize: number, sizeOf: EntrySize): readonly Entry[] {
  if (entries.length === 0 || maxSize === Infinity) return entries
  let size = sizeOf(entries[0] as Entry)
  for (let i = 1; i < entries.length; i++) {
    size += sizeOf(entries[i] as Entry)
    if (size > maxSize) return entries.slice(0, i)
  }
  return entries
}
