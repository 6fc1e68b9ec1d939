import { MAX_EFFECT_MS } from '../../shared/effects.ts'
import type { Choreography, Way } from '../../inside/choreography.ts'
import type { StorageChange } from '../../inside/storage-change.ts'
import type { WalPiece } from './pieces.ts'

export type WalPhase = keyof ReturnType<typeof listPhases>

/** The playback milliseconds of a write for which playback does not hold. */
const WRITE_MS = 1100

function listPhases({ before, after, causes, crashes, repairs, starts, writes, rotates }: StorageChange) {
  const snapshots = (after.wal.snapshot?.index ?? 0) > (before.wal.snapshot?.index ?? 0)
  const purges =
    causes.includes('purged') &&
    after.wal.segments.length + after.wal.olderSegments <
      before.wal.segments.length + before.wal.olderSegments
  return {
    crash: crashes && 1500,
    repair: repairs && 1600,
    replay: starts && 3400,
    // A HardState record alone can cause the cut.
    write: !starts && (writes ? 1200 : rotates && 400),
    // Rotation: the overshoot is pointed out, the next file slides in, and it gets its name.
    full: rotates && 1400,
    rotate: rotates && 1400,
    name: rotates && 2800,
    // Snapshot: the db appears and sweeps over its entries, the flag is planted, and the .snap file appears.
    db: snapshots && 900,
    sweep: snapshots && 2400,
    flag: snapshots && 800,
    file: snapshots && 900,
    release: snapshots && 900,
    // Purge: the timer fires, the segments fall, and the rest close up.
    timer: purges && 1300,
    purge: purges && 1700,
    closeUp: purges && 700,
  }
}

const TIMING: Readonly<Record<WalPiece['kind'], Partial<Record<Way, readonly WalPhase[]>>>> = {
  scale: { move: ['write', 'closeUp'] },
  segment: { enter: ['rotate'], move: ['rotate', 'flag', 'closeUp'], exit: ['purge', 'crash', 'rotate'] },
  extent: { move: ['write', 'crash', 'repair', 'file'] },
  record: { enter: ['crash', 'write', 'name', 'file'], move: ['write'], exit: ['crash', 'repair'] },
  older: { enter: ['rotate', 'closeUp'], exit: ['rotate', 'purge'] },
  bracket: { move: ['rotate', 'flag', 'closeUp'] },
  counter: { move: ['flag', 'write'] },
  snapshot: { enter: ['file'], exit: ['file'] },
}

export const WAL_CHOREOGRAPHY: Choreography<WalPiece, WalPhase> = {
  listPhases,
  phasesOf: (piece, way, { before }) => {
    // A new segment's header is written when the file gets its name.
    const isHeader = piece.kind === 'record' && !before.wal.segments.some(({ name }) => name === piece.name)
    return isHeader && way === 'enter' ? ['name'] : (TIMING[piece.kind][way] ?? [])
  },
  timeWithoutHold: (phases) => ({ ms: phases.length <= 2 ? WRITE_MS : MAX_EFFECT_MS - 50, delayMs: 0 }),
}
