import { EMPTY_BYTES } from '../../base/bytes.ts'
import { idToHex, type Id64 } from '../../base/id64.ts'
import { decodeEntryPayload } from '../pb/etcdserverpb-codec.ts'
import { decodeMember } from '../pb/membership.ts'
import { decodeConfChange } from '../pb/raftpb-codec.ts'
import type { Entry, Snapshot } from '../pb/raftpb.ts'
import { type DbFile, readDb } from './db-file.ts'
import { classifyEntry } from './entry-kind.ts'
import { toFileSet, type MemberDir } from './member-dirs.ts'
import { decodeSnapFile, isSnapFileName, readSnapBytes } from '../snap/snap-file.ts'
import { listWalSegments } from '../wal/segments.ts'
import { WalRecordIndex } from '../wal/wal-log.ts'

/** A member's data directory, parsed as far as possible: WAL, snapshots and backend db. */
export interface ParsedMemberDir {
  readonly dir: MemberDir
  readonly wal: WalRecordIndex
  /** The valid snapshots, oldest first. */
  readonly snapshots: readonly Snapshot[]
  /** The parsed backend, or null if the db file is missing, empty or corrupt. */
  readonly db: DbFile | null
}

export function parseMemberDir(dir: MemberDir): ParsedMemberDir {
  const dbFile = dir.snap.get('db')
  const db = dbFile && readDb(dbFile.source)
  const files = toFileSet(dir)
  return {
    dir,
    wal: new WalRecordIndex(files, listWalSegments(files), classifyEntry),
    snapshots: readSnapshots(dir),
    db: db?.ok === true ? db.value : null,
  }
}

function readSnapshots({ snap }: MemberDir): readonly Snapshot[] {
  return [...snap]
    .filter(([name]) => isSnapFileName(name))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([, { source }]) => {
      const snapshot = decodeSnapFile(readSnapBytes(source))
      return snapshot.ok ? [snapshot.value] : []
    })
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
  return db?.known.membership.member(memberId)?.name ?? null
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
