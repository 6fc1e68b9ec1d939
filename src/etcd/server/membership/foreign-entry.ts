import type { EntryPayload } from '../../../model/pb/etcdserverpb-codec.ts'
import type { ReleaseFacts } from '../../../model/releases/releases.ts'
import { INVALID_DOWNGRADE, isNewer } from './known-cluster.ts'

export const UNREADABLE_V2 =
  'panic: unmarshal should never fail (proto: cannot parse invalid wire-format data)'

/**
 * How a server dies of an entry that another release wrote, or that says its cluster runs a newer one; null when it goes on.
 * `isNew`: the backend does not hold the entry yet. What it holds, a restart reads only where the members are in the v2 store.
 */
export function diesOfEntry(etcd: ReleaseFacts, payload: EntryPayload, isNew: boolean): string | null {
  const { otherV2, newerRequests } = etcd.diesOf
  if (payload.kind === 'empty') return null
  if (payload.kind === 'v2') {
    const { path, val } = payload.request
    if (etcd.has('dies-of-v2-entries')) return UNREADABLE_V2
    if (path !== '/0/version' && !path.endsWith('/attributes')) return otherV2
    return path === '/0/version' && isNewer(val, etcd) ? INVALID_DOWNGRADE : null
  }
  const { clusterVersionSet, clusterMemberAttrSet, downgradeInfoSet, auth, other } = payload.request
  const isOfCluster =
    clusterVersionSet !== undefined || clusterMemberAttrSet !== undefined || downgradeInfoSet !== undefined
  const isLater = isOfCluster || auth?.call === 'auth_status' || other !== undefined
  if (isLater && newerRequests !== null) return isNew ? newerRequests : null
  return clusterVersionSet !== undefined && isNewer(clusterVersionSet.ver, etcd) ? INVALID_DOWNGRADE : null
}
