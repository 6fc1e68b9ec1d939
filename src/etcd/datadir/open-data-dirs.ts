import { ok, err, type Result } from '../../base/result.ts'
import type { DataDirProblem } from '../../model/recording/data-dirs.ts'
import { MAX_DATA_DIRS_BYTES } from './parse-data-dirs.ts'
import { defaultClusterConfig } from '../../model/recording/config.ts'
import { getReleaseBehavior } from '../../model/releases/releases.ts'
import { splitBackupHash, validateBackupHash } from '../server/offline/db-file.ts'
import { restoreDataDir } from '../server/offline/restore.ts'
import { createDataDirFile, isMemberFolder, type DataDirFile } from './data-file.ts'
import { detectRelease } from './import-cluster.ts'
import { groupFilesByMember, listFilesToCopy, type MemberDir } from './member-dirs.ts'
import { type ParsedMemberDir, parseMemberDir } from './parsed-member.ts'

export interface OpenedDataDirs {
  /** The members that have a WAL, sorted by directory name. There is at least one. */
  readonly members: readonly ParsedMemberDir[]
  /** Whether the files were a snapshot, from which the only member was restored. */
  readonly isRestored: boolean
}

/** Finds and parses the data directories among `files`. If there is none, it restores the snapshot among them. */
export function openDataDirs(files: readonly DataDirFile[]): Result<OpenedDataDirs, DataDirProblem> {
  if (files.some(({ path }) => isMemberFolder(path))) return err('linked-folder')
  const found = groupFilesByMember(files)
  if (found.length === 0) return err('not-etcd')
  const dirs = found.filter(({ wal }) => [...wal.keys()].some((name) => name.endsWith('.wal')))
  if (dirs.length === 0) return restoreSnapshot(found)
  if (isTooLarge(dirs)) return err('too-large')
  const members = dirs.map(parseMemberDir).filter(({ wal }) => wal.segments.length > 0)
  return members.length === 0 ? err('no-wal') : ok({ members, isRestored: false })
}

/** Checks the size before anything is parsed, because a real db can have gigabytes. */
function isTooLarge(dirs: readonly MemberDir[]): boolean {
  let bytes = 0
  for (const dir of dirs)
    for (const { size } of listFilesToCopy(dir)) {
      bytes += size
      if (bytes > MAX_DATA_DIRS_BYTES) return true
    }
  return false
}

/**
 * Restores a standalone db into a cluster of one, like `snapshot restore`. A db that was copied from a data directory has
 * no hash, and is accepted as with `--skip-hash-check`.
 */
function restoreSnapshot(found: readonly MemberDir[]): Result<OpenedDataDirs, DataDirProblem> {
  const [dir, other] = found.filter(({ isDataDir, snap }) => !isDataDir && snap.has('db'))
  const source = dir?.snap.get('db')?.source
  if (dir === undefined || source === undefined) return err('no-wal')
  if (other !== undefined) return err('several-snapshots')
  if (source.size > MAX_DATA_DIRS_BYTES) return err('too-large')
  const bytes = source.read(0, source.size)
  const parsed = parseMemberDir(dir)
  if (parsed.db === null || !isIntact(bytes, parsed.db.bolt.pageSize, parsed.db.bolt.pages.highWater))
    return err('bad-snapshot')
  const { initialCluster, token, release, walSegmentBytes } = defaultClusterConfig(1, detectRelease([parsed]))
  const name = initialCluster[0]?.name ?? ''
  const restored = restoreDataDir(bytes, {
    name,
    members: initialCluster,
    token,
    bump: 0,
    etcd: getReleaseBehavior(release),
    segmentBytes: walSegmentBytes,
  })
  if (!restored.ok) return err('bad-snapshot')
  const files = restored.value.map((file) => createDataDirFile(`${name}/${file.path}`, file.bytes))
  return ok({ members: groupFilesByMember(files).map(parseMemberDir), isRestored: true })
}

/** Checks a snapshot's hash. A file without one must consist of whole pages, and have all that its meta page counts. */
function isIntact(bytes: Uint8Array, pageSize: number, pageCount: number): boolean {
  if (splitBackupHash(bytes).hash.length > 0) return validateBackupHash(bytes) === null
  return bytes.length % pageSize === 0 && bytes.length >= pageCount * pageSize
}
