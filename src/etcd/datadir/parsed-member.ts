import { EMPTY_BYTES } from '../../base/bytes.ts'
import type { FileSet } from '../../base/file-set.ts'
import { idToHex, type Id64 } from '../../base/id64.ts'
import { type Result, err, ok } from '../../base/result.ts'
import { decodeEntryPayload } from '../../model/pb/etcdserverpb-codec.ts'
import { decodeMember } from '../../model/pb/membership.ts'
import { decodeConfChange } from '../../model/pb/raftpb-codec.ts'
import type { Entry } from '../../model/pb/raftpb.ts'
import { type DbFile, readDb, getBucketRows } from './db-file.ts'
import { classifyEntry } from './entry-kind.ts'
import { toFileSet, type MemberDir, groupFilesByMember } from './member-dirs.ts'
import { readSnapFiles, type ParsedSnapFile } from './snap-files.ts'
import { listWalSegments } from '../wal/segments.ts'
import { WalRecordIndex } from '../wal/wal-log.ts'
import { NO_ETCD_FILES } from '../../model/data-dirs/data-dirs.ts'
import type { DataDirFile } from './data-file.ts'

/** A member's data directory, parsed as far as possible: WAL, snapshots and backend db. */
export interface ParsedMemberDir {
  readonly dir: MemberDir
  readonly files: FileSet
  readonly wal: WalRecordIndex
  readonly snaps: readonly ParsedSnapFile[]
  /** The parsed backend, or null if the db file is missing or empty (etcd then initializes it). */
  readonly db: Result<DbFile> | null
}

/**
 * Parses all the member directories found in `files`, or returns an error if there is none. `fallback` names a member
 * whose paths include no directory name.
 */
export function parseMemberDirs(
  files: readonly DataDirFile[],
  fallback = 'member',
): Result<readonly ParsedMemberDir[]> {
  const dirs = groupFilesByMember(files, fallback)
  return dirs.length === 0 ? err(NO_ETCD_FILES) : ok(dirs.map(parseMemberDir))
}

function parseMemberDir(dir: MemberDir): ParsedMemberDir {
  const db = dir.snap.get('db')
  const files = toFileSet(dir)
  return {
    dir,
    files,
    wal: new WalRecordIndex(files, listWalSegments(files), classifyEntry),
    snaps: readSnapFiles(dir.snap),
    db: db === undefined || db.source.size === 0 ? null : readDb(db.source),
  }
}

/** Returns the member's own most recent name, taken from the WAL or else the backend, or null if neither has one. */
export function findMemberName({ wal, db }: ParsedMemberDir): string | null {
  const memberId = wal.metadata?.nodeId
  if (memberId === undefined) return null
  for (let i = wal.entries - 1; i >= 0; i--) {
    const kind = wal.kind(wal.entryRow(i))
    const entry = kind === 'conf_change' || kind === 'v2:PUT' ? wal.entry(wal.entryRow(i)) : null
    const name = entry === null ? null : memberNameInEntry(entry, memberId)
    if (name !== null && name !== '') return name
  }
  const rows = db?.ok === true ? getBucketRows(db.value, 'members') : []
  for (const { value } of rows) {
    const member = decodeMember(value)
    if (member.ok && member.value.id === memberId) return member.value.name
  }
  return null
}

function memberNameInEntry(entry: Entry, memberId: Id64): string | null {
  if (entry.type === 'EntryConfChange') {
    const change = decodeConfChange(entry.data ?? EMPTY_BYTES)
    if (!change.ok || change.value.nodeId !== memberId || change.value.context === null) return null
    const member = decodeMember(change.value.context)
    return member.ok ? member.value.name : null
  }
  const payload = entry.type === 'EntryNormal' ? decodeEntryPayload(entry.data) : null
  if (payload?.ok !== true || payload.value.kind !== 'v2') return null
  const { path, val } = payload.value.request
  if (path !== `/0/members/${idToHex(memberId)}/attributes`) return null
  return /"name":"([^"\\]*)"/.exec(val)?.[1] ?? null
}
