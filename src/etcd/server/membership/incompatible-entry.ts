import type { EntryPayload } from '../../pb/etcdserverpb-codec.ts'
import type { ReleaseBehavior } from '../../../model/releases/releases.ts'
import { INVALID_DOWNGRADE_ERROR, isClusterVersionNewer } from './cluster-info.ts'

const V2_ENTRY_PANIC = 'panic: unmarshal should never fail (proto: cannot parse invalid wire-format data)'

/**
 * Returns the fatal error for an entry that this release cannot apply, or that sets a newer cluster version. Returns
 * null if there is none.
 * `isNew` is true if the backend has not applied the entry yet. Older entries are replayed only by releases that keep
 * members in the v2 store.
 */
export function fatalErrorForEntry(
  etcd: ReleaseBehavior,
  payload: EntryPayload,
  isNew: boolean,
): string | null {
  const { otherV2, newerRequests } = etcd.panicsOn
  if (payload.kind === 'empty') return null
  if (payload.kind === 'v2') {
    const { path, val } = payload.request
    if (etcd.has('panics-on-v2-entries')) return V2_ENTRY_PANIC
    if (path !== '/0/version' && !path.endsWith('/attributes')) return otherV2
    return path === '/0/version' && isClusterVersionNewer(val, etcd) ? INVALID_DOWNGRADE_ERROR : null
  }
  const { clusterVersionSet, clusterMemberAttrSet, downgradeInfoSet, auth, other } = payload.request
  const isClusterRequest =
    clusterVersionSet !== undefined || clusterMemberAttrSet !== undefined || downgradeInfoSet !== undefined
  const isNewerRequest = isClusterRequest || auth?.call === 'auth_status' || other !== undefined
  if (isNewerRequest && newerRequests !== null) return isNew ? newerRequests : null
  return clusterVersionSet !== undefined && isClusterVersionNewer(clusterVersionSet.ver, etcd)
    ? INVALID_DOWNGRADE_ERROR
    : null
}
