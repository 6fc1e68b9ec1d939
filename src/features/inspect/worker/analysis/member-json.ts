import { EMPTY_BYTES, decodeUtf8 } from '../../../../base/bytes.ts'
import { idToHex, ID_NONE } from '../../../../base/id64.ts'
import { decodeConfChange } from '../../../../model/pb/raftpb-codec.ts'
import { EMPTY_HARD_STATE, type Entry } from '../../../../model/pb/raftpb.ts'
import { type Json, parseBigJson } from '../../model/big-json.ts'
import type { ParsedSnapFile } from '../../../../etcd/datadir/snap-files.ts'
import type { WalFile, WalRecordIndex, WalProblem } from '../../../../etcd/wal/wal-log.ts'
import { isSnapFileName } from '../../../../etcd/snap/snap-file.ts'
import type { DataDirFile } from '../../../../etcd/datadir/data-file.ts'
import { findMemberName, type ParsedMemberDir } from '../../../../etcd/datadir/parsed-member.ts'
import { dbToJson } from './db-json.ts'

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

/** Converts a member's `snap/` directory to JSON. `snaps` is the result of `readSnapFiles(files)`. */
function snapDirToJson(files: ReadonlyMap<string, DataDirFile>, snaps: readonly ParsedSnapFile[]): Json {
  const others = [...files.keys()].filter((name) => name !== 'db' && !isSnapFileName(name)).sort()
  return { files: snaps.map(snapFileToJson), other_files: others }
}

function snapFileToJson({ name, size, crc, snapshot }: ParsedSnapFile): Json {
  const confState = snapshot?.metadata.confState
  const conf_state: Record<string, Json> = {}
  if (confState !== undefined) {
    const { voters, learners, votersOutgoing, learnersNext, autoLeave } = confState
    if (voters.length > 0) conf_state.voters = voters.map(idToHex)
    if (learners.length > 0) conf_state.learners = learners.map(idToHex)
    if (votersOutgoing.length > 0) conf_state.voters_outgoing = votersOutgoing.map(idToHex)
    if (learnersNext.length > 0) conf_state.learners_next = learnersNext.map(idToHex)
    conf_state.auto_leave = autoLeave
  }
  return {
    name,
    size,
    crc: crc.toString(16).padStart(8, '0'),
    crc_ok: snapshot !== null,
    index: snapshot?.metadata.index ?? 0,
    term: snapshot?.metadata.term ?? 0,
    conf_state: confState === undefined ? null : conf_state,
    data_bytes: snapshot?.data?.length ?? 0,
  }
}
