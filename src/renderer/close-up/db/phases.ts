import type { StorageStep, StorageView } from '../../../model/frames/storage.ts'
import type { SceneInputs } from '../../shared/scene.ts'
import type { Choreography, Way } from '../../storage/choreography.ts'
import type { StorageChange } from '../../storage/storage-change.ts'
import type { Piece, PieceKind } from './pieces.ts'
import { PHASE_MS } from '../../../playback/motions.ts'
import { measureHold } from '../../../model/position.ts'

export type Phase = keyof ReturnType<typeof listPhases>

/** The shortest hold in playback milliseconds during which a change is explained. */
const MIN_HOLD_MS = 800
/** The number of recent steps that are checked for a hold, which bounds the work per frame. */
const MAX_CHECKED_STEPS = 64

/** Returns the phases in their order, with their playback milliseconds. Without a hold, rows only fall or shift. */
function listPhases(change: StorageChange, isHeld: boolean) {
  const { before, after, causes, runs, restores, splits } = change
  const defragments = isHeld && runs && causes.includes('defragmented')
  const isRewritten = after.db?.pages.txid !== before.db?.pages.txid
  const commits = isHeld && runs && isRewritten && (splits || causes.includes('db-committed'))
  const outgrows = commits && before.db?.pages.tree[0]?.span === 0 && after.db?.pages.tree[0]?.span !== 0
  const reads = isHeld && change.reads
  const ms = PHASE_MS.db
  return {
    crash: change.crashes && ms.crash,
    restore: restores && ms.restore,
    write: isHeld && change.applies && ms.write,
    sweep: runs && countDeletedRows(after) > countDeletedRows(before) && ms.sweep,
    shift: !isHeld && (change.applies || isRewritten) && ms.shift,
    full: commits && (splits || outgrows) && ms.full,
    reshape: commits && (splits || outgrows || countDeletedRows(before) > 0) && ms.reshape,
    copy: commits && ms.copy,
    switch: commits && ms.switch,
    free: commits && ms.free,
    rebuild: defragments && ms.rebuild,
    replace: defragments && ms.replace,
    index: reads && ms.index,
    descend: reads && ms.descend,
  }
}

export function countDeletedRows({ db }: StorageView): number {
  return db?.pages.deletedRows ?? 0
}

/** The phases in which the tree changes shape. The first that occurs counts. */
const RESHAPING = [
  'reshape',
  'replace',
  'restore',
  'index',
  'write',
  'crash',
  'sweep',
  'copy',
  'shift',
] as const

const TIMING: Partial<Record<PieceKind, Partial<Record<Way, readonly Phase[]>>>> = {
  row: { exit: ['crash', 'sweep', ...RESHAPING] },
  hole: { enter: ['sweep', ...RESHAPING] },
  pending: { exit: ['reshape', 'switch', 'crash', 'shift'] },
  cell: { enter: ['copy', 'restore'], move: ['copy', 'restore'], exit: ['restore'] },
  content: { enter: ['copy', 'restore'], move: ['copy', 'restore'], exit: ['free', 'restore'] },
  current: { move: ['switch'] },
  quota: { move: ['copy'] },
}

/** Returns the states on which playback holds. */
export function listHeldViews(
  steps: readonly StorageStep[],
  { viewMs }: SceneInputs,
): readonly StorageView[] {
  const instants = steps.slice(-MAX_CHECKED_STEPS).filter(({ pos }, i, all) => all[i + 1]?.pos.at !== pos.at)
  return instants.filter(({ pos: { at } }) => measureHold(at, viewMs) >= MIN_HOLD_MS).map(({ view }) => view)
}

/** Returns the choreography that explains the changes to the states in `held`, and keeps the others quiet. */
export function choreographyOf(held: readonly StorageView[]): Choreography<Piece, Phase> {
  return {
    listPhases: (change) => listPhases(change, held.includes(change.after)),
    phasesOf: ({ kind }, way) => TIMING[kind]?.[way] ?? RESHAPING,
  }
}
