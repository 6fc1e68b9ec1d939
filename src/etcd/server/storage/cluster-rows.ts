import { decodeUtf8, encodeUtf8 } from '../../../base/bytes.ts'
import { idToDecimal, id64, parseId64 } from '../../../base/id64.ts'
import { decodeMember } from '../../pb/membership.ts'
import type { ConfState } from '../../pb/raftpb.ts'
import {
  clusterVersionOf,
  getReleaseBehavior,
  minorNumberOf,
  type ReleaseBehavior,
  MINOR_VERSIONS,
} from '../../../model/releases/releases.ts'
import type { BoltRow } from '../../backend/bolt-page.ts'
import { type RecoveredClusterInfo, Membership } from '../membership/membership.ts'

/** The cluster metadata in the backend. Every release writes the members there, but only newer ones read them back. */
export interface BackendClusterMetadata {
  readonly known: RecoveredClusterInfo
  /** The db's storage version, such as `3.6.0`, or null if it has none. */
  readonly storageVersion: string | null
  /** Raft's ConfState, or null if the release does not store it. */
  readonly confState: ConfState | null
  /** The downgrade state and its target version, or null if none was ever stored. */
  readonly downgrade: { readonly enabled: boolean; readonly target: string } | null
}

export const EMPTY_BACKEND_CLUSTER_METADATA: BackendClusterMetadata = {
  known: { membership: Membership.EMPTY, clusterVersion: null },
  storageVersion: null,
  confState: null,
  downgrade: null,
}

/** Decodes the cluster metadata from the backend, skipping malformed rows. `getRows` returns a bucket's rows. */
export function readBackendClusterMetadata(
  getRows: (bucket: string) => readonly BoltRow[],
): BackendClusterMetadata {
  const members = getRows('members').flatMap(({ value }) => {
    const member = decodeMember(value)
    return member.ok ? [member.value] : []
  })
  const removed = getRows('members_removed').flatMap(({ key }) => parseId64(decodeUtf8(key)) ?? [])
  const text = (bucket: string, name: string): string | null => {
    const row = getRows(bucket).find(({ key }) => decodeUtf8(key) === name)
    return row === undefined ? null : decodeUtf8(row.value)
  }
  return {
    known: { membership: Membership.of(members, removed), clusterVersion: text('cluster', 'clusterVersion') },
    storageVersion: text('meta', 'storageVersion'),
    confState: parseConfStateJson(text('meta', 'confState')),
    downgrade: parseDowngradeJson(text('cluster', 'downgrade')),
  }
}

/** Parses downgrade info of the form `{"target-version":"3.5.0","enabled":true}`. */
function parseDowngradeJson(json: string | null): BackendClusterMetadata['downgrade'] {
  if (json === null) return null
  const target = /"target-version":"([^"]*)"/.exec(json)?.[1] ?? ''
  return { enabled: /"enabled":true/.test(json), target }
}

export function encodeDowngradeJson({
  enabled,
  target,
}: NonNullable<BackendClusterMetadata['downgrade']>): Uint8Array {
  return encodeUtf8(`{"target-version":"${target}","enabled":${enabled}}`)
}

/**
 * Returns the storage version that a server should record: the cluster version, or null if either predates storage
 * versions.
 */
export function targetStorageVersion(etcd: ReleaseBehavior, clusterVersion: string | null): string | null {
  if (!etcd.recordsStorageVersion || clusterVersion === null) return null
  const marked = MINOR_VERSIONS.find((release) => getReleaseBehavior(release).recordsStorageVersion)
  return marked !== undefined && minorNumberOf(clusterVersion) >= minorNumberOf(clusterVersionOf(marked))
    ? clusterVersion
    : null
}

function parseConfStateJson(json: string | null): ConfState | null {
  if (json === null) return null
  // Use a regex, because member IDs are too large for JSON.parse's numbers.
  const ids = (name: string): ConfState['voters'] =>
    (new RegExp(`"${name}":\\[([\\d,]*)\\]`).exec(json)?.[1] ?? '')
      .split(',')
      .filter((id) => id !== '')
      .map((id) => id64(BigInt(id)))
  return {
    voters: ids('voters'),
    learners: ids('learners'),
    votersOutgoing: ids('voters_outgoing'),
    learnersNext: ids('learners_next'),
    autoLeave: json.includes('"auto_leave":true'),
  }
}

/** Encodes a ConfState as Go's JSON does: `{"voters":[10276657743932975437],"auto_leave":false}`. */
export function encodeConfStateJson({
  voters,
  learners,
  votersOutgoing,
  learnersNext,
  autoLeave,
}: ConfState): Uint8Array {
  const list = (name: string, ids: ConfState['voters']): string =>
    ids.length === 0 ? '' : `"${name}":[${ids.map(idToDecimal).join(',')}],`
  const lists = [
    list('voters', voters),
    list('learners', learners),
    list('voters_outgoing', votersOutgoing),
    list('learners_next', learnersNext),
  ]
  return encodeUtf8(`{${lists.join('')}"auto_leave":${String(autoLeave)}}`)
}
