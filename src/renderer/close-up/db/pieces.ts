import type {
  DbPageUse,
  DbPageView,
  DbSliceView,
  QuotaWrite,
  RowBytes,
  RowRevision,
} from '../../../model/frames/storage.ts'
import type { Box } from '../../graphics/geometry.ts'
import type { PiecePose } from '../../storage/choreography.ts'

/** The data of each kind of piece. */
interface PieceData {
  /** `usedBytes` includes the open transaction's rows. */
  readonly leaf: { readonly page: DbPageView; readonly usedBytes: number; readonly capacityBytes: number }
  /** Its pose is the tab with its page ID. Its pointers follow on the right. */
  readonly branch: { readonly page: DbPageView }
  /** Stands for leaves that are not drawn. */
  readonly fold: { readonly leaves: number }
  /** An element of the branch piece `owner`, which leads to the piece `target`. A null `separator` stands for folded ones. */
  readonly pointer: {
    readonly owner: string
    readonly target: string
    readonly separator: RowRevision | null
  }
  /** The edge from the root bucket to the tree. Its pose is the point at which it ends. */
  readonly trunk: object
  /** `page` is null for rows in the open transaction. */
  readonly row: { readonly slice: DbSliceView; readonly page: number | null }
  /** The place of rows that a compaction has deleted, until the next commit. */
  readonly hole: { readonly slice: DbSliceView }
  /** The bracket under the rows of the open transaction. */
  readonly pending: { readonly rows: number }
  /** The outline around all cells. */
  readonly frame: object
  /** A place in the file, and the page that occupies it. `page` is its ID, or the first of several. */
  readonly cell: { readonly page: number; readonly isFree: boolean }
  readonly content: {
    readonly page: number
    readonly use: Exclude<DbPageUse, 'free'>
    readonly rows: RowBytes
  }
  /** The marker on the current meta page. */
  readonly current: object
  /** A leaf in the file whose rows a compaction has all deleted, until the next commit frees it. */
  readonly emptied: { readonly page: number }
  /** The quota's line, and the break in the scale before one that is far. */
  readonly quota: object
  readonly break: object
  readonly alarm: object
  readonly write: { readonly write: QuotaWrite }
  /** It is always there. Its opacity is 1 while the quota may refuse a write, whose card then has room. */
  readonly writeRoom: object
  /** It is always there. Its opacity is 1 while a lookup needs the tree. */
  readonly lookup: object
}

export type PieceKind = keyof PieceData

/** One thing in the db close-up. Its `id` is the same in every state that has it. */
export type Piece<K extends PieceKind = PieceKind> = {
  [Kind in K]: { readonly kind: Kind; readonly id: string; readonly pose: PiecePose } & PieceData[Kind]
}[K]

export function poseOf({ x, y, width, height }: Box): PiecePose {
  return { x, y, width, height, opacity: 1 }
}

/** Formats a revision, with its sub-revision unless that is 0. */
export function formatRevision({ main, sub }: RowRevision): string {
  return sub === 0 ? String(main) : `${main}.${sub}`
}

export function compareRowRevisions(a: RowRevision, b: RowRevision): number {
  return a.main - b.main || a.sub - b.sub
}
