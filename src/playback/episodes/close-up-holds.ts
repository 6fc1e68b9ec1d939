import type { TraceEventKind } from '../../model/events/trace.ts'
import type { CloseUp } from '../../model/frames/storage.ts'

/**
 * The storage events that each close-up captions, with their holds in playback ms. A hold must cover the close-up's phases
 * for the event (its `listPhases` in src/renderer/close-up) plus 800 ms. Each event must be in `TIMINGS` (storage-key-events.ts).
 */
export const CLOSE_UP_HOLDS: Readonly<Record<CloseUp, { readonly [K in TraceEventKind]?: number }>> = {
  // The WAL
  wal: {
    written: 2200,
    synced: 1400,
    'wal-cut': 7600,
    'snapshot-saved': 6700,
    purged: 4500,
    'snapshot-restored': 6700,
    'memory-lost': 3000,
    stopped: 2300,
    replayed: 6000,
  },
  // The revisions
  revisions: {
    applied: 3100,
    'snapshot-restored': 4500,
    'memory-lost': 3000,
    stopped: 2300,
    replayed: 3000,
    'read-served': 4500,
    'rows-compacted': 5000,
    'watch-notified': 4500,
  },
  // The db
  db: {
    applied: 1800,
    'db-committed': 5400,
    'leaf-split': 7400,
    'snapshot-restored': 3800,
    'memory-lost': 2300,
    stopped: 2300,
    'read-served': 5400,
    'rows-compacted': 3400,
    defragmented: 5600,
  },
}
