/** The names of the files in a member's data directory. */

/** The most names that `DataFilesView` lists for one directory. */
export const MAX_LISTED_FILES = 16

export const DB_FILE_PATH = 'member/snap/db'

/** The files that a member would export, apart from its db. Each list has the newest names, oldest first, and the rest are counted. */
export interface DataFilesView {
  readonly wal: readonly string[]
  readonly olderWal: number
  readonly snap: readonly string[]
  readonly olderSnap: number
}

/** The meaning of a file's name. etcd sets a damaged file aside as `.broken`. A `snap-db` is the db from a leader's snapshot. */
export type DataFileName =
  | { readonly kind: 'wal'; readonly seq: number; readonly index: number; readonly isBroken: boolean }
  | { readonly kind: 'snap'; readonly term: number; readonly index: number; readonly isBroken: boolean }
  | { readonly kind: 'snap-db'; readonly index: number }
  | { readonly kind: 'db' }

/** Decodes the last part of a path. Returns null if etcd gives no file that name. */
export function parseDataFileName(path: string): DataFileName | null {
  const [stem = '', ...extensions] = path.slice(path.lastIndexOf('/') + 1).split('.')
  const extension = extensions.join('.')
  if (stem === 'db' && extension === '') return { kind: 'db' }
  const fields = stem.split('-')
  if (!fields.every((field) => /^[\da-f]{16}$/.test(field))) return null
  const [first = 0, index] = fields.map((field) => Number.parseInt(field, 16))
  if (index === undefined) return extension === 'snap.db' ? { kind: 'snap-db', index: first } : null
  const isBroken = extension.endsWith('.broken')
  const kind = extension.replace(/\.broken$/, '')
  if (kind === 'wal') return { kind, seq: first, index, isBroken }
  return kind === 'snap' ? { kind, term: first, index, isBroken } : null
}
