import { EMPTY_BYTES, decodeUtf8 } from '../../base/bytes.ts'
import { idToHex, type Id64 } from '../../base/id64.ts'
import { decodeEntryPayload } from '../pb/etcdserverpb-codec.ts'
import { decodeMember } from '../pb/membership.ts'
import { decodeConfChange } from '../pb/raftpb-codec.ts'
import type { Entry, Snapshot } from '../pb/raftpb.ts'
import { toFileSet, type MemberDir } from './member-dirs.ts'
import { decodeSnapFile, isSnapFileName, readSnapBytes } from '../snap/snap-file.ts'
import { listWalSegments } from '../wal/segments.ts'
import { WalRecordIndex } from '../wal/record-index.ts'
import { BlockCache, type ByteSource } from '../../base/byte-source.ts'
import { ok, type Result } from '../../base/result.ts'
import type { BoltRow } from '../backend/bolt-page.ts'
import { decodeRevisionBytes } from '../backend/key-rows.ts'
import { StreamingBoltFile } from '../backend/streaming-bolt-file.ts'
import { type BackendClusterMetadata, readBackendClusterMetadata } from '../server/storage/cluster-rows.ts'
import type { InternalRaftRequest } from '../pb/etcdserverpb.ts'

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

/** A summary of an etcd backend file (`member/snap/db`). */
export interface DbFile extends BackendClusterMetadata {
  readonly bolt: StreamingBoltFile
  readonly consistentIndex: number | null
  readonly currentRevision: number
}

/** Summarizes a backend db in a single pass, page by page. The rows of the `key` bucket are not kept. */
export function readDb(file: ByteSource): Result<DbFile> {
  const buckets = new Map<string, BoltRow[]>()
  let currentRevision = 1
  const bolt = StreamingBoltFile.open(new BlockCache(file), (bucket, row) => {
    if (bucket === 'key') currentRevision = Math.max(currentRevision, decodeRevisionBytes(row.key)?.main ?? 0)
    else {
      const list = buckets.get(bucket) ?? []
      buckets.set(bucket, list)
      list.push({ key: row.key.slice(), value: row.value.slice() })
    }
  })
  if (!bolt.ok) return bolt
  const index = buckets.get('meta')?.find(({ key }) => decodeUtf8(key) === 'consistent_index')
  return ok({
    bolt: bolt.value,
    consistentIndex: decodeUint64(index?.value),
    currentRevision,
    ...readBackendClusterMetadata((bucket) => buckets.get(bucket) ?? []),
  })
}

function decodeUint64(bytes: Uint8Array | undefined): number | null {
  if (bytes?.length !== 8) return null
  const value = Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0))
  return Number.isSafeInteger(value) ? value : null
}

/** Classifies a Raft log entry, for example as `empty`, `v3:put`, `v2:PUT` or `conf_change`. */
function classifyEntry(entry: Entry): string {
  if (entry.type === 'EntryConfChange') return 'conf_change'
  if (entry.type === 'EntryConfChangeV2') return 'conf_change_v2'
  const payload = decodeEntryPayload(entry.data)
  if (!payload.ok) return 'unknown'
  if (payload.value.kind === 'empty') return 'empty'
  if (payload.value.kind === 'v2') return `v2:${payload.value.request.method}`
  return requestKind(payload.value.request)
}

const REQUEST_NAMES = [
  ['range', 'range'],
  ['put', 'put'],
  ['deleteRange', 'delete_range'],
  ['txn', 'txn'],
  ['compaction', 'compaction'],
  ['leaseGrant', 'lease_grant'],
  ['leaseRevoke', 'lease_revoke'],
  ['alarm', 'alarm'],
  ['leaseCheckpoint', 'lease_checkpoint'],
  ['clusterVersionSet', 'cluster_version_set'],
  ['clusterMemberAttrSet', 'cluster_member_attr_set'],
  ['downgradeInfoSet', 'downgrade_info_set'],
] as const

/** Protobuf field number of a request that only etcd's own tests use. */
const DOWNGRADE_VERSION_TEST = 9900

function requestKind(request: InternalRaftRequest): string {
  for (const [field, name] of REQUEST_NAMES) if (request[field] !== undefined) return `v3:${name}`
  if (request.v2 !== undefined) return 'v3:v2'
  if (request.auth !== undefined) return `v3:${request.auth.call}`
  return request.other?.field === DOWNGRADE_VERSION_TEST ? 'v3:downgrade_version_test' : 'unknown'
}

const NEWER_ENTRY_KINDS: ReadonlySet<string> = new Set([
  'v3:cluster_version_set',
  'v3:cluster_member_attr_set',
  'v3:downgrade_info_set',
  'v3:downgrade_version_test',
  'v3:auth_status',
])

/** Checks whether an entry kind is release-dependent: some etcd releases do not support it, or it carries a version. */
export function isEntryKindReleaseDependent(kind: string): boolean {
  return kind.startsWith('v2:') || NEWER_ENTRY_KINDS.has(kind)
}
