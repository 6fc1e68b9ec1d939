import { decodeEntryPayload } from '../pb/etcdserverpb-codec.ts'
import type { InternalRaftRequest } from '../pb/etcdserverpb.ts'
import type { Entry } from '../pb/raftpb.ts'

/** Classifies a Raft log entry, for example as `empty`, `v3:put`, `v2:PUT` or `conf_change`. */
export function classifyEntry(entry: Entry): string {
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
