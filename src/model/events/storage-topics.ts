import type { TraceEvent, TraceEventOf } from './trace.ts'

/**
 * The events that have a caption and a why-card of their own while their member is open, with the rule that each card
 * cites. Of several at one instant, the first in this table is captioned.
 */
export const STORAGE_TOPICS = {
  'memory-lost': 'recovery',
  replayed: 'recovery',
  'rows-compacted': 'compaction',
  'wal-cut': 'segment-name',
  'snapshot-saved': 'purge',
  'snapshot-sent': 'snapshot',
  purged: 'purge',
  'read-served': 'revisions',
  'watch-notified': 'watch',
  applied: 'revisions',
  'leaf-split': 'page-split',
  written: 'append-only',
  synced: 'fsync-first',
  'db-committed': 'backend-batch',
} as const

export type StorageEventKind = keyof typeof STORAGE_TOPICS
export type StorageEvent = TraceEventOf<StorageEventKind>

/** Returns whether the inside view has its own caption and why-card for an event. */
export function isStorageEvent(event: TraceEvent): event is StorageEvent {
  if (event.kind === 'written') return event.last > 0 || event.hasVote === true
  if (event.kind === 'synced') return event.isSkipped !== true
  if (event.kind === 'applied') return event.change !== undefined
  return event.kind in STORAGE_TOPICS
}
