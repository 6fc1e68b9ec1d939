import { MAX_EFFECT_MS } from '../shared/effects.ts'
import type { Blend, Choreography, Live, Way } from '../storage/choreography.ts'
import type * as choreography from '../storage/choreography.ts'
import type { Piece, PieceKind } from './pieces.ts'
import type { StorageChange } from '../storage/storage-change.ts'
import { PHASE_MS } from '../../playback/motions.ts'

/** The playback milliseconds for a write without a hold, and for which a commit waits until that write has landed. */
const [WRITE_MS, COMMIT_DELAY_MS] = [850, 400]

export type Phase = keyof ReturnType<typeof listPhases>
export type Transition = choreography.Transition<Phase>
export type Passage = choreography.Passage<Phase>
export type LivePiece<K extends PieceKind = PieceKind> = Live<Piece<K>, Phase>
/** The contents of the overview at the playhead. */
export type OverviewBlend = Blend<Piece, Phase>

/** Returns the overview's phases in their order, with their playback milliseconds. */
function listPhases(change: StorageChange) {
  const { before, after, causes, runs, starts, restores, rotates, applies, compacts } = change
  const saves = causes.includes('snapshot-saved')
  const commits = (after.memory?.commit ?? 0) > (before.memory?.commit ?? Infinity)
  const ms = PHASE_MS.overview
  return {
    crash: change.crashes && ms.crash,
    discard: restores && ms.discard,
    restore: restores && ms.restore,
    rebuild: (starts || restores) && ms.rebuild,
    repair: change.repairs && ms.repair,
    replay: starts && ms.replay,
    truncate: causes.includes('truncated') && ms.truncate,
    append: runs && causes.includes('appended') && ms.append,
    write: change.writes && ms.write,
    rotate: rotates && ms.rotate,
    // An fsync that completes the quorum, as a sole voter's does, must be seen before its commit.
    sync: commits && causes.includes('synced') && ms.sync,
    commit: commits && ms.commit,
    apply: applies && ms.apply,
    store: applies && ms.store,
    sweep: compacts && ms.sweep,
    save: saves && ms.save,
    snapshot: (saves || after.snapshot?.name !== before.snapshot?.name) && ms.snapshot,
    release: saves && ms.release,
    purge: causes.includes('purged') && ms.purge,
  }
}

/** For each kind of piece, the phases in which it may enter, move and leave. The first that occurs counts, or else `settle`. */
const TIMING: Readonly<Record<PieceKind, Partial<Record<Way, readonly Phase[]>>>> = {
  entry: {
    enter: ['replay', 'append'],
    move: ['append', 'commit'],
    exit: ['crash', 'truncate', 'discard', 'release'],
  },
  marker: { move: ['commit', 'append'], exit: ['crash'] },
  tray: { enter: ['rotate'], move: ['rotate', 'release'], exit: ['purge', 'rotate'] },
  record: {
    enter: ['crash', 'write', 'snapshot'],
    move: ['write', 'snapshot', 'sync'],
    exit: ['crash', 'repair'],
  },
  lane: { enter: ['rebuild', 'apply'], move: ['apply'], exit: ['crash', 'apply'] },
  bar: {
    enter: ['store', 'rebuild'],
    move: ['apply'],
    exit: ['crash', 'discard', 'sweep'],
  },
  dot: {
    enter: ['apply', 'rebuild'],
    move: ['apply'],
    exit: ['crash', 'discard', 'sweep'],
  },
  row: {
    enter: ['store', 'restore'],
    move: ['apply'],
    exit: ['crash', 'discard', 'sweep'],
  },
  older: { move: ['apply'] },
}

export const OVERVIEW_CHOREOGRAPHY: Choreography<Piece, Phase> = {
  listPhases,
  phasesOf: (piece, way, { before }) => {
    const phases = TIMING[piece.kind][way] ?? []
    // Only a new revision is applied. An older one is restored, or comes into view.
    const isOld = way === 'enter' && 'row' in piece && piece.row.main <= (before.db?.rows.at(-1)?.main ?? 0)
    return isOld ? phases.filter((phase) => phase !== 'apply' && phase !== 'store') : phases
  },
  timeWithoutHold: (phases) => {
    const appends = phases.includes('append')
    return {
      ms: appends && phases.length <= 3 ? WRITE_MS : MAX_EFFECT_MS - 50,
      delayMs: !appends && phases.includes('commit') ? COMMIT_DELAY_MS : 0,
    }
  },
}
