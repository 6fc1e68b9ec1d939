import { minorNumberOf, type ReleaseBehavior } from '../../../model/releases/releases.ts'
import { Membership } from './membership.ts'

/**
 * The membership and cluster version recovered at startup or from a leader's snapshot, before any log entry is applied.
 */
export interface RecoveredClusterInfo {
  readonly membership: Membership
  readonly clusterVersion: string | null
}

export const EMPTY_CLUSTER_INFO: RecoveredClusterInfo = { membership: Membership.EMPTY, clusterVersion: null }

/** The cluster version that a leader proposes while it cannot reach every peer. */
export const MIN_CLUSTER_VERSION = '3.0.0'

/** The fatal error of a server whose cluster version is newer than its own release. */
export const INVALID_DOWNGRADE_ERROR =
  'invalid downgrade; server version is lower than determined cluster version'

export function isClusterVersionNewer(clusterVersion: string | null, etcd: ReleaseBehavior): boolean {
  return clusterVersion !== null && minorNumberOf(clusterVersion) > minorNumberOf(etcd.version)
}
