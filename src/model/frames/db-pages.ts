/** The most leaves and cells that a `DbPagesView` lists, and the most rows of a leaf that each get a slice of their own. */
export const DB_PAGE_LIMITS = { leaves: 6, cells: 64, rows: 24 } as const

/** The pages of a member's db file as of its last backend commit. Its size does not depend on the amount of data. */
export interface DbPagesView {
  /** The ID of the last transaction. Its parity says which of the two meta pages is current. */
  readonly txid: number
  /** The ID of the page that the current meta page points to: the root bucket, which lists the other buckets. */
  readonly rootPage: number
  readonly pageBytes: number
  /** The number of pages, and of those that are free or were freed by the last commit. */
  readonly count: number
  readonly freeCount: number
  /** The file in order. Each cell stands for `pagesPerCell` pages, and has their most common use. */
  readonly cells: readonly DbPageUse[]
  readonly pagesPerCell: number
  /** The newest leaves of the `key` bucket, the leaf that a read has found, and their ancestors, in preorder. */
  readonly tree: readonly DbPageView[]
  /** The number of rows that a compaction has deleted, but that are in the file until the next commit. */
  readonly deletedRows: number
  /** The rows that wait in the backend's open transaction. */
  readonly pending: readonly DbSliceView[]
}

/** `branch` and `leaf` pages belong to the `key` bucket, `root` pages to the root bucket, and `other` pages to the rest. */
export type DbPageUse = 'meta' | 'root' | 'branch' | 'leaf' | 'other' | 'free'

/** A page of the `key` bucket's B+tree. */
export interface DbPageView {
  /** The page ID, or 0 for an inline bucket, which is stored in the root bucket's page. */
  readonly id: number
  /** The number of file pages that it takes: 0 if it is inline, and more than 1 if it has overflow pages. */
  readonly span: number
  /** The distance from the bucket's root page. */
  readonly level: number
  /** The key under which its parent lists it, or null for the root. */
  readonly separator: RowRevision | null
  /** The leaves under it: the position of the first among all leaves, and their number. A leaf counts itself. */
  readonly firstLeaf: number
  readonly leafCount: number
  /** The bytes in use, including the page header. */
  readonly bytes: number
  /** A leaf's rows in order. Null for a branch. */
  readonly slices: readonly DbSliceView[] | null
}

export interface RowRevision {
  readonly main: number
  readonly sub: number
}

/** One row, or in a crowded leaf several small neighbors. The revision and key are those of the first. */
export interface DbSliceView extends RowRevision {
  /** A long key is shortened from the left. */
  readonly key: string
  /** Set if `key` is the label of a stored object, which is shortened from the right. */
  readonly isObject?: true
  readonly lastMain: number
  readonly rows: number
  readonly bytes: number
  /** Whether a compaction has deleted the rows, and the backend has not committed that yet. */
  readonly isDeleted: boolean
}
