import type { Name } from '../../input/input.ts'

/** A query for the pages of a member's bbolt file. */
export interface DbPagesQuery {
  readonly about: 'pages'
  readonly member: Name
  /** The revision around which the B+tree is expanded. With 0, it is the last row of `key`, or else the newest. */
  readonly focus: number
  /** The selected key, or null. */
  readonly key: string | null
}

export interface DbPagesView {
  /** The file's pages, bbolt's error message if it cannot be opened, or null if there is no file yet. */
  readonly file: BoltFileView | string | null
}

export interface BoltFileView {
  readonly pageSize: number
  /** The ID of the transaction that last committed to the file. */
  readonly txid: number
  /** The file size in bytes. `used` and `free` count pages up to the high-water mark. */
  readonly bytes: number
  readonly used: number
  readonly free: number
  /** All pages up to the high-water mark, in order, grouped into runs of the same kind. */
  readonly runs: readonly BoltPageRange[]
  /** The B+tree of the `key` bucket, or null if the bucket is empty. */
  readonly tree: BoltTreeView | null
}

type DbPageKind = 'meta' | 'branch' | 'leaf' | 'overflow' | 'freelist' | 'free'

export interface BoltPageRange {
  readonly kind: DbPageKind
  /** Whether the pages belong to the `key` bucket, rather than the root or another bucket. */
  readonly inKeyBucket: boolean
  readonly from: number
  readonly count: number
}

export interface BoltTreeView {
  readonly rows: number
  readonly leaves: number
  /** The selected key's last row up to the focus, as `main_sub`, or null if it has none. */
  readonly pointed: string | null
  /** The branch pages from the root down. */
  readonly branches: readonly BranchPageView[]
  /** A range of adjacent leaves that includes the focused one. */
  readonly shown: readonly LeafPageView[]
  /** The number of leaves before the first one shown. */
  readonly before: number
}

export interface BranchPageView {
  readonly page: number
  readonly children: number
  /** A range of the branch's children, in order, including the one that leads to the focused revision. */
  readonly shown: readonly { readonly page: number; readonly first: string; readonly opened: boolean }[]
  readonly before: number
}

export interface LeafPageView {
  /** The page ID, or 0 for an inline bucket. */
  readonly page: number
  readonly count: number
  /** The number of rows before the first of `rows`. */
  readonly before: number
  readonly rows: readonly LeafPageRowView[]
}

/**
 * A row of the `key` bucket: its revision (`main_sub`, plus `t` for a tombstone) and the key and value that changed.
 */
export interface LeafPageRowView {
  readonly main: number
  readonly sub: number
  readonly tombstone: boolean
  readonly key: string
  /** The first 64 bytes of the value, at most. */
  readonly value: Uint8Array
  readonly term: number
}
