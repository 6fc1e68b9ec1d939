import { minorOf, type ReleaseFacts } from '../../../model/releases/releases.ts'
import { Membership } from './membership.ts'

/** What a start, or a leader's snapshot, knows of the cluster before any entry of the log is applied. */
export interface KnownCluster {
  readonly membership: Membership
  readonly clusterVersion: string | null
}

export const NOTHING_KNOWN: KnownCluster = { membership: Membership.EMPTY, clusterVersion: null }

/** What a leader proposes while it could not ask every peer. */
export const MIN_CLUSTER_VERSION = '3.0.0'

/** How a server dies that finds its cluster on a newer release. */
export const INVALID_DOWNGRADE = 'invalid downgrade; server version is lower than determined cluster version'

export function isNewer(clusterVersion: string | null, etcd: ReleaseFacts): boolean {
  return clusterVersion !== null && minorOf(clusterVersion) > minorOf(etcd.version)
}
