import type {
  DbPageUse,
  DbView,
  RowRevision,
  StorageView,
  StorageStep,
} from '../../../model/frames/storage.ts'
import { progressIn, type Interval } from '../../graphics/animation.ts'
import type { DrawContext, DrawInputs } from '../../shared/draw-context.ts'
import { boxCenter, type Box } from '../../graphics/geometry.ts'
import type { Blend, Live, Passage, PieceLayout, Choreography, Way } from '../../storage/choreography.ts'
import { fittingLabel } from '../../storage/piece-marks.ts'
import type { ColorToken, Mark, MarkItem } from '../../graphics/mark.ts'
import { BASELINE_EMS } from '../../graphics/text-width.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import type { Bands } from './bands.ts'
import type { Piece, PieceKind } from './pieces.ts'
import type { StorageChange } from '../../storage/storage-change.ts'
import { PHASE_MS } from '../../../playback/motions.ts'
import { measureHold } from '../../../model/playhead-time.ts'

export type LivePiece<K extends PieceKind = PieceKind> = Live<Piece<K>, Phase>

/** Everything that the parts of the db close-up are drawn from. */
export interface DbPicture {
  readonly context: DrawContext
  readonly bands: Bands
  readonly layout: PieceLayout<Piece>
  readonly blend: Blend<Piece, Phase>
  /** From 0 to 1: how far the file has made room for the tree, and how far the tree has faded in. */
  readonly treePresence: number
  readonly treeOpacity: number
  /** The db in the newest state. */
  readonly db: DbView
}

/** A page has the same color in the tree and in the file. Only the leaves stand out. */
export const PAGE_COLORS: Readonly<
  Record<Exclude<DbPageUse, 'free'>, { readonly fill: ColorToken; readonly line: ColorToken }>
> = {
  meta: { fill: 'l1', line: 'i1' },
  root: { fill: 'l1', line: 'l3' },
  branch: { fill: 'l1', line: 'l3' },
  leaf: { fill: 'f2', line: 't2' },
  other: { fill: 'l1', line: 'l3' },
}

/** When the tree changes shape, pieces leave before their neighbors arrive, and enter after those have made room. */
const EARLY: Interval = { from: 0, to: 0.45 }
const LATE: Interval = { from: 0.5, to: 1 }

export function opacityOf({ enter, exit }: LivePiece): number {
  return (enter ? progressOf(enter, LATE) : 1) * (exit ? 1 - progressOf(exit, EARLY) : 1)
}

function progressOf({ phase, progress, transition }: Passage<Phase>, interval: Interval): number {
  return phase === 'reshape' || phase === 'replace'
    ? progressIn(interval, transition.phases.get(phase) ?? 1)
    : progress
}

/**
 * Returns the state that a label describes. It changes halfway through the first of `phases` that a transition has, or else
 * as the transition settles.
 */
export function stateAt({ blend }: DbPicture, phases: readonly Phase[]): StorageView {
  const waiting = blend.transitions.find(
    (transition) =>
      (transition.phases.get(phases.find((phase) => transition.phases.has(phase)) ?? 'settle') ?? 1) < 0.5,
  )
  return waiting?.before ?? blend.view
}

/** Returns the item of a mark that stands for a page. Its text starts with the page ID. */
export function pageItem({ blend }: DbPicture, page: number, text: string, box: Box): MarkItem {
  return { kind: 'db-page', member: blend.view.member, text: `${page} ${text}`, box }
}

/** Draws the first of `texts` that fits in the middle of a box. */
export function centeredLabel(
  id: string,
  texts: readonly string[],
  box: Box,
  style: Parameters<typeof fittingLabel>[3] & { readonly size: number },
): readonly Mark[] {
  const { x, y } = boxCenter(box)
  return fittingLabel(id, texts, box.width - 2 * TEXT_MARGIN, {
    x,
    y: y + BASELINE_EMS * style.size,
    anchor: 'middle',
    fill: 'i1',
    ...style,
  })
}

export type Phase = keyof ReturnType<typeof listPhases>

/** The shortest hold in playback milliseconds during which a change is explained. */
const MIN_HOLD_MS = 800
/** The number of recent steps that are checked for a hold, which bounds the work per frame. */
const MAX_CHECKED_STEPS = 64

/**
 * Returns the phases in their order, with their playback milliseconds. Without a hold, rows only fall or shift. Without the
 * tree, a commit only fills and frees pages.
 */
function listPhases(change: StorageChange, isHeld: boolean, hasTree: boolean) {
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
    write: hasTree && isHeld && change.applies && ms.write,
    sweep: runs && countDeletedRows(after) > countDeletedRows(before) && ms.sweep,
    shift: !isHeld && (change.applies || isRewritten) && ms.shift,
    full: hasTree && commits && (splits || outgrows) && ms.full,
    reshape: hasTree && commits && (splits || outgrows || countDeletedRows(before) > 0) && ms.reshape,
    copy: commits && ms.copy,
    switch: hasTree && commits && ms.switch,
    free: commits && ms.free,
    rebuild: defragments && ms.rebuild,
    replace: defragments && ms.replace,
    index: reads && ms.index,
    descend: reads && ms.descend,
  }
}

/** Returns the revision whose row the user's read fetches, or null if the key index alone answers it. */
export function findFetchedRevision({ memory, db }: StorageView): RowRevision | null {
  const found = memory?.read?.found
  const row = db?.rows.find(({ main, sub }) => main === found?.main && sub === found.sub)
  return row === undefined || row.value === null ? null : row
}

function countDeletedRows({ db }: StorageView): number {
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
  frame: { move: ['copy', 'restore'] },
  cell: { enter: ['copy', 'restore'], move: ['copy', 'restore'], exit: ['restore'] },
  content: { enter: ['copy', 'restore'], move: ['copy', 'restore'], exit: ['free', 'restore'] },
  current: { move: ['switch'] },
  emptied: { enter: ['sweep'], move: ['copy'], exit: ['free', 'restore'] },
  quota: { move: ['copy', 'replace'] },
  alarm: { enter: [], exit: [] },
  write: { enter: [], exit: [] },
  writeRoom: { move: ['copy', 'replace'] },
  lookup: { move: ['index'] },
}

/** Returns the states on which playback holds. */
export function listHeldViews(steps: readonly StorageStep[], { viewMs }: DrawInputs): readonly StorageView[] {
  const instants = steps.slice(-MAX_CHECKED_STEPS).filter(({ pos }, i, all) => all[i + 1]?.pos.at !== pos.at)
  return instants.filter(({ pos: { at } }) => measureHold(at, viewMs) >= MIN_HOLD_MS).map(({ view }) => view)
}

/** Returns the choreography that explains the changes to the states in `held`, and keeps the others quiet. */
export function choreographyOf(
  held: readonly StorageView[],
  isTreeFeatured: boolean,
): Choreography<Piece, Phase> {
  return {
    listPhases: (change) =>
      listPhases(
        change,
        held.includes(change.after),
        isTreeFeatured || findFetchedRevision(change.after) !== null,
      ),
    phasesOf: ({ kind }, way) => TIMING[kind]?.[way] ?? RESHAPING,
  }
}
