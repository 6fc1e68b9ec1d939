import { isSnapFileName } from '../../../../etcd/snap/snap-file.ts'
import type { ParsedMemberDir } from '../../../../etcd/datadir/parsed-member.ts'

/**
 * Checks that each standalone file (one outside a data directory) is what its name suggests. Returns a one-sentence
 * error for the first that is not, or null.
 */
export function validateStandaloneFiles(members: readonly ParsedMemberDir[]): string | null {
  for (const member of members) {
    const problem = member.dir.isDataDir ? null : validateMemberFiles(member)
    if (problem !== null) return problem
  }
  return null
}

function validateMemberFiles({ dir, wal, snaps, db }: ParsedMemberDir): string | null {
  for (const name of dir.wal.keys()) {
    if (!wal.segments.some((segment) => segment.name === name))
      return `${name} is not named like a WAL segment: 0000000000000000-0000000000000000.wal, for its number and its first index`
  }
  const [problem] = [wal.corrupt, wal.torn].filter((one) => one !== null)
  const first = wal.files[0]
  if (first !== undefined && wal.length === 0) {
    return problem === undefined
      ? `${first.name} holds no record: it begins with zeros`
      : `${problem.file} is not a WAL: ${problem.message} at offset ${problem.offset}`
  }
  for (const name of dir.snap.keys()) {
    if (name.endsWith('.snap') && !isSnapFileName(name))
      return `${name} is not named like a snapshot: 0000000000000001-0000000000000001.snap, for its term and its index`
  }
  const unreadable = snaps.find(({ snapshot }) => snapshot === null)
  if (unreadable !== undefined) return `${unreadable.name} cannot be read: ${unreadable.error ?? ''}`
  const file = dir.snap.get('db')
  if (db !== null && !db.ok) return `${fileName(file?.path ?? 'db')} is not an etcd db: ${db.error}`
  return file?.source.size === 0 ? `${fileName(file.path)} is empty` : null
}

function fileName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}
