import type { DbPageUse } from '../../../../model/protocol/view/db-pages.ts'
import type { DbView, StorageView } from '../../../../model/protocol/view/storage.ts'
import { progressIn, type Interval } from '../../animation.ts'
import type { Frame } from '../../frame.ts'
import { boxCenter, type Box } from '../../geometry.ts'
import { findPhase, type Blend, type Live, type PieceLayout } from '../../inside/choreography.ts'
import { fittingLabel } from '../../inside/parts.ts'
import type { ColorToken, Mark, MarkItem } from '../../mark.ts'
import { BASELINE_EMS } from '../../text-width.ts'
import type { Bands } from './bands.ts'
import type { Phase } from './phases.ts'
import type { Piece, PieceKind } from './pieces.ts'

export type LivePiece<K extends PieceKind = PieceKind> = Live<Piece<K>, Phase>

/** Everything that the parts of the db close-up are drawn from. */
export interface DbPicture {
  readonly frame: Frame
  readonly bands: Bands
  readonly layout: PieceLayout<Piece>
  readonly blend: Blend<Piece, Phase>
  /** The recent states on which playback holds. */
  readonly held: readonly StorageView[]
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

const AFTER_NEIGHBORS_MOVED: Interval = { from: 0.5, to: 1 }

export function opacityOf({ enter, exit }: LivePiece): number {
  const entered =
    enter?.phase === 'reshape' ? progressIn(AFTER_NEIGHBORS_MOVED, enter.progress) : (enter?.progress ?? 1)
  return entered * (1 - (exit?.progress ?? 0))
}

/** Returns the state before a transition under way until one of `phases` has come as far as `share`, and then the newest. */
export function stateAt({ blend }: DbPicture, phases: readonly Phase[], share: number): StorageView {
  const waiting = phases
    .map((phase) => findPhase(blend, phase))
    .find((one) => one !== null && one.progress < share)
  return waiting?.transition.before ?? blend.view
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

/** Formats a size within a page in KiB, since a page has 4 of them. */
export function formatKib(bytes: number): string {
  return String(Math.round(bytes / 102.4) / 10)
}
