import { MAX_EFFECT_MS } from '../../shared/effects.ts'
import type { Choreography, Way } from '../../storage/choreography.ts'
import type { StorageChange } from '../../storage/storage-change.ts'
import type { WalPiece } from './pieces.ts'
import { PHASE_MS } from '../../../playback/motions.ts'

export type WalPhase = keyof ReturnType<typeof listPhases>

/** The playback milliseconds of a write for which playback does not hold. */
const WRITE_MS = 1100

function listPhases({ before, after, causes, crashes, repairs, starts, writes, rotates }: StorageChange) {
  const snapshots = (after.wal.snapshot?.index ?? 0) > (before.wal.snapshot?.index ?? 0)
  const purges =
    causes.includes('purged') &&
    after.wal.segments.length + after.wal.olderSegments <
      before.wal.segments.length + before.wal.olderSegments
  const ms = PHASE_MS.wal
  return {
    crash: crashes && ms.crash,
    repair: repairs && ms.repair,
    replay: starts && ms.replay,
    // A HardState record alone can cause the cut.
    write: !starts && (writes ? ms.write : rotates && ms.writeHardState),
    // Rotation: the overshoot is pointed out, the next file slides in, and it gets its name.
    full: rotates && ms.full,
    rotate: rotates && ms.rotate,
    name: rotates && ms.name,
    // Snapshot: the db appears and sweeps over its entries, the flag is planted, and the .snap file appears.
    db: snapshots && ms.db,
    sweep: snapshots && ms.sweep,
    flag: snapshots && ms.flag,
    file: snapshots && ms.file,
    release: snapshots && ms.release,
    // Purge: the timer fires, the segments fall, and the rest close up.
    timer: purges && ms.timer,
    purge: purges && ms.purge,
    closeUp: purges && ms.closeUp,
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
