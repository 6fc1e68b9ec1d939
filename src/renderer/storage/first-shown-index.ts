import type { DrawInputs } from '../shared/draw-context.ts'
import { isClientEntry } from '../shared/entry-text.ts'

/**
 * Returns the first log index that a picture of the opened member's storage is about. That is 0, except in a bare picture,
 * which leaves out the entries that etcd writes for itself before any client's. Until a client has one, returns the
 * index after the last.
 */
export function findFirstShownIndex({ emphasis, storage = [], entryAt }: DrawInputs): number {
  if (emphasis.isBare !== true) return 0
  // The oldest state comes first, so that a segment stays in the picture while it is being purged.
  for (const { view } of storage)
    for (const { type, index, term } of view.wal.segments.flatMap(({ records }) => records))
      if (type === 'entry' && isClientEntry(entryAt(index, term, view.member))) return index
  return (storage.at(-1)?.view.memory?.lastIndex ?? 0) + 1
}
