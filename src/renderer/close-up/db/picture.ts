import type { DbPageUse, DbView, StorageView } from '../../../model/frames/storage.ts'
import { progressIn, type Interval } from '../../shared/animation.ts'
import type { Scene } from '../../shared/scene.ts'
import { boxCenter, type Box } from '../../shared/geometry.ts'
import { type Blend, type Live, type Passage, type PieceLayout } from '../../storage/choreography.ts'
import { fittingLabel } from '../../storage/piece-marks.ts'
import type { ColorToken, Mark, MarkItem } from '../../shared/mark.ts'
import { BASELINE_EMS } from '../../shared/text-width.ts'
import type { Bands } from './bands.ts'
import type { Phase } from './phases.ts'
import type { Piece, PieceKind } from './pieces.ts'

export type LivePiece<K extends PieceKind = PieceKind> = Live<Piece<K>, Phase>

/** Everything that the parts of the db close-up are drawn from. */
export interface DbPicture {
  readonly frame: Scene
  readonly bands: Bands
  readonly layout: PieceLayout<Piece>
  readonly blend: Blend<Piece, Phase>
  /** The recent states on which playback holds. */
  readonly held: readonly StorageView[]
  /** The file's sizes in bytes around a defragmentation in the last simulated second, if it changed them. */
  readonly defragmented: { readonly before: number; readonly after: number } | null
  /** The db in the newest state. */
  readonly db: DbView
}

/** A page has the same color in the tree and in the file. */
export const PAGE_COLORS: Readonly<
  Record<Exclude<DbPageUse, 'free'>, { readonly fill: ColorToken; readonly line: ColorToken }>
> = {
  meta: { fill: 'l1', line: 'i1' },
  root: { fill: 'f3', line: 't3' },
  branch: { fill: 'f4', line: 't4' },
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
  return fittingLabel(id, texts, box.width - 2, {
    x,
    y: y + BASELINE_EMS * style.size,
    anchor: 'middle',
    fill: 'i1',
    ...style,
  })
}
