import type { KeyMark, KeySpaceView } from '../../../../model/protocol/view/keys.ts'

export type Change = Exclude<KeyMark, { readonly kind: 'fold' }> & { readonly key: string }

/** One revision. Without changes a compaction took it. */
export interface Row {
  readonly revision: number
  readonly changes: readonly Change[]
}

/** The revisions of a view that has one in each column, oldest first. One whose keys the view leaves out is left out. */
export function rowsOf({ rows, columns, revision: newest, compactRevision }: KeySpaceView): readonly Row[] {
  const all = rows
    .flatMap(({ key, marks }) => marks.flatMap((mark) => (mark.kind === 'fold' ? [] : [{ ...mark, key }])))
    .sort((a, b) => a.sub - b.sub)
  return Array.from({ length: Math.max(0, newest - columns.from + 1) }, (_, i) => columns.from + i)
    .map((revision) => ({ revision, changes: all.filter((one) => one.revision === revision) }))
    .filter(({ revision, changes }) => changes.length > 0 || revision <= compactRevision)
}
