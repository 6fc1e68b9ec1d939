import { textOf, utf8 } from '../../../base/bytes.ts'
import { decimalOf, id64, parseId64 } from '../../../base/id64.ts'
import { decodeMember } from '../../../model/pb/membership.ts'
import type { ConfState } from '../../../model/pb/raftpb.ts'
import {
  clusterVersionOf,
  factsOf,
  minorOf,
  type ReleaseFacts,
  MINORS,
} from '../../../model/releases/releases.ts'
import type { BoltRow } from '../../backend/bolt-page.ts'
import type { KnownCluster } from '../membership/known-cluster.ts'
import { Membership } from '../membership/membership.ts'

/** What the backend keeps of the cluster. Every release writes the members there; newer ones also read them. */
export interface ClusterRows {
  readonly known: KnownCluster
  /** The layout that the file says it has: `3.6.0`; null for none. */
  readonly storageVersion: string | null
  /** Raft's configuration, where the release keeps it. */
  readonly confState: ConfState | null
  /** A downgrade under way, to the version `target`. */
  readonly downgrade: { readonly enabled: boolean; readonly target: string } | null
}

export const NO_CLUSTER_ROWS: ClusterRows = {
  known: { membership: Membership.EMPTY, clusterVersion: null },
  storageVersion: null,
  confState: null,
  downgrade: null,
}

/** `rowsOf`: the rows of a bucket. What cannot be read is left out. */
export function clusterRows(rowsOf: (bucket: string) => readonly BoltRow[]): ClusterRows {
  const members = rowsOf('members').flatMap(({ value }) => {
    const member = decodeMember(value)
    return member.ok ? [member.value] : []
  })
  const removed = rowsOf('members_removed').flatMap(({ key }) => parseId64(textOf(key)) ?? [])
  const text = (bucket: string, name: string): string | null => {
    const row = rowsOf(bucket).find(({ key }) => textOf(key) === name)
    return row === undefined ? null : textOf(row.value)
  }
  return {
    known: { membership: Membership.of(members, removed), clusterVersion: text('cluster', 'clusterVersion') },
    storageVersion: text('meta', 'storageVersion'),
    confState: confStateOf(text('meta', 'confState')),
    downgrade: downgradeOf(text('cluster', 'downgrade')),
  }
}

/** `{"target-version":"3.5.0","enabled":true}` */
function downgradeOf(json: string | null): ClusterRows['downgrade'] {
  if (json === null) return null
  const target = /"target-version":"([^"]*)"/.exec(json)?.[1] ?? ''
  return { enabled: /"enabled":true/.test(json), target }
}

export function downgradeJson({ enabled, target }: NonNullable<ClusterRows['downgrade']>): Uint8Array {
  return utf8(`{"target-version":"${target}","enabled":${enabled}}`)
}

/** What a server calls its layout: the cluster's version, from the release on that marks its layout at all. */
export function storageVersionOf(etcd: ReleaseFacts, clusterVersion: string | null): string | null {
  if (!etcd.marksStorage || clusterVersion === null) return null
  const marked = MINORS.find((release) => factsOf(release).marksStorage)
  return marked !== undefined && minorOf(clusterVersion) >= minorOf(clusterVersionOf(marked))
    ? clusterVersion
    : null
}

function confStateOf(json: string | null): ConfState | null {
  if (json === null) return null
  // Ids exceed what JSON.parse can hold as numbers.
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

/** `{"voters":[10276657743932975437],"auto_leave":false}`, as Go prints it. */
export function confStateJson({
  voters,
  learners,
  votersOutgoing,
  learnersNext,
  autoLeave,
}: ConfState): Uint8Array {
  const list = (name: string, ids: ConfState['voters']): string =>
    ids.length === 0 ? '' : `"${name}":[${ids.map(decimalOf).join(',')}],`
  const lists = [
    list('voters', voters),
    list('learners', learners),
    list('voters_outgoing', votersOutgoing),
    list('learners_next', learnersNext),
  ]
  return utf8(`{${lists.join('')}"auto_leave":${String(autoLeave)}}`)
}
