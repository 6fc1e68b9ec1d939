import type { KeyChangeMark, KeySpaceView } from '../../../../model/protocol/view/keys.ts'

export type KeyChange = Exclude<KeyChangeMark, { readonly kind: 'fold' }> & { readonly key: string }

/** One revision with its changes. An empty list means that the revision was compacted. */
export interface RevisionFigureRow {
  readonly revision: number
  readonly changes: readonly KeyChange[]
}

/**
 * Converts a key space view with one revision per column into rows, oldest first. Omits revisions whose keys are not in
 * the view.
 */
export function toRevisionFigureRows({
  rows,
  columns,
  revision: newest,
  compactRevision,
}: KeySpaceView): readonly RevisionFigureRow[] {
  const all = rows
    .flatMap(({ key, marks }) => marks.flatMap((mark) => (mark.kind === 'fold' ? [] : [{ ...mark, key }])))
    .sort((a, b) => a.sub - b.sub)
  return Array.from({ length: Math.max(0, newest - columns.from + 1) }, (_, i) => columns.from + i)
    .map((revision) => ({ revision, changes: all.filter((one) => one.revision === revision) }))
    .filter(({ revision, changes }) => changes.length > 0 || revision <= compactRevision)
}
