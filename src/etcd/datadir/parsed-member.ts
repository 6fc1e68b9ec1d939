import { EMPTY_BYTES, decodeUtf8 } from '../../base/bytes.ts'
import type { FileSet } from '../../base/file-set.ts'
import { idToHex, ID_NONE, type Id64 } from '../../base/id64.ts'
import type { Result } from '../../base/result.ts'
import { decodeEntryPayload } from '../../model/pb/etcdserverpb-codec.ts'
import { decodeMember } from '../../model/pb/membership.ts'
import { decodeConfChange } from '../../model/pb/raftpb-codec.ts'
import { EMPTY_HARD_STATE, type Entry } from '../../model/pb/raftpb.ts'
import { type DbFile, dbToJson, readDb, getBucketRows } from './db-file.ts'
import { type Json, parseBigJson } from '../../base/big-json.ts'
import { classifyEntry } from './entry-kind.ts'
import { toFileSet, type MemberDir } from './member-dirs.ts'
import { readSnapFiles, snapDirToJson, type ParsedSnapFile } from './snap-files.ts'
import { listWalSegments } from '../wal/segments.ts'
import { type WalFile, WalRecordIndex, type WalProblem } from '../wal/wal-log.ts'

/** A member's data directory, parsed as far as possible: WAL, snapshots and backend db. */
export interface ParsedMemberDir {
  readonly dir: MemberDir
  readonly files: FileSet
  readonly wal: WalRecordIndex
  readonly snaps: readonly ParsedSnapFile[]
  /** The parsed backend, or null if the db file is missing or empty (etcd then initializes it). */
  readonly db: Result<DbFile> | null
}

export function parseMemberDir(dir: MemberDir): ParsedMemberDir {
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

/** Builds the `dirs.<member>` object of the `inspect --json` output. */
export function memberDirToJson(member: ParsedMemberDir): Json {
  const { wal, db, dir } = member
  const { term, vote, commit } = wal.hardState ?? EMPTY_HARD_STATE
  const problem = db !== null && !db.ok ? { db_problem: db.error } : {}
  return {
    cluster_id: idToHex(wal.metadata?.clusterId ?? ID_NONE),
    member_id: idToHex(wal.metadata?.nodeId ?? ID_NONE),
    name: findMemberName(member),
    hardstate: { term, vote: idToHex(vote), commit },
    entries: entriesToJson(wal),
    wal: {
      files: wal.files.map((file) => walFileToJson(wal, file)),
      snapshot_records: wal.snapshots.map(({ index, term: of }) => ({ index, term: of })),
      crc_ok: wal.torn === null && wal.corrupt === null,
      torn: problemLocationToJson(wal.torn),
      corrupt: wal.corrupt === null ? null : { ...wal.corrupt },
    },
    snap: snapDirToJson(dir.snap, member.snaps),
    db: db?.ok === true ? dbToJson(db.value) : null,
    ...problem,
  }
}

function problemLocationToJson(problem: WalProblem | null): Json {
  return problem === null ? null : { file: problem.file, offset: problem.offset }
}

function entriesToJson(wal: WalRecordIndex): Json {
  const kinds: Record<string, number> = {}
  const changes: Json[] = []
  for (let i = 0; i < wal.entries; i++) {
    const row = wal.entryRow(i)
    const kind = wal.kind(row)
    kinds[kind] = (kinds[kind] ?? 0) + 1
    const entry = kind === 'conf_change' ? wal.entry(row) : null
    if (entry !== null) changes.push(...confChangeToJson(entry))
  }
  return {
    count: wal.entries,
    first_index: wal.firstIndex,
    last_index: wal.lastIndex,
    last_term: wal.lastTerm,
    by_kind: kinds,
    overwritten_records: wal.entryRecords - wal.entries,
    conf_changes: changes,
  }
}

/** Converts a ConfChange entry to JSON. `context` is the JSON that etcd attached, or null if there is none. */
function confChangeToJson(entry: Entry): Json[] {
  const change = decodeConfChange(entry.data ?? EMPTY_BYTES)
  if (!change.ok) return []
  const { type, nodeId, context } = change.value
  const json = context === null || context.length === 0 ? null : parseBigJson(decodeUtf8(context))
  return [{ index: entry.index, type, node: idToHex(nodeId), context: json?.ok === true ? json.value : null }]
}

function walFileToJson(
  wal: WalRecordIndex,
  { name, size, firstRow, rows, validBytes, restIsZero }: WalFile,
): Json {
  const types: Record<string, number> = {}
  let [first, last]: (number | null)[] = [null, null]
  for (let row = firstRow; row < firstRow + rows; row++) {
    const type = wal.type(row) ?? 'unknown'
    types[type] = (types[type] ?? 0) + 1
    if (type !== 'entry' || wal.recordErrors.has(row)) continue
    first ??= wal.index(row)
    last = wal.index(row)
  }
  return {
    name,
    size,
    bytes_used: validBytes,
    rest_is_zero: restIsZero,
    records: rows,
    records_by_type: types,
    first_entry: first ?? null,
    last_entry: last ?? null,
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
