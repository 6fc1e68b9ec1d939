/**
 * Why etcd rejects a membership change: the strict reconfiguration check, the 90% learner readiness check, or
 * validation on apply.
 */
export type MemberChangeError =
  | 'not-enough-started'
  | 'unhealthy'
  | 'learner-not-ready'
  | 'not-a-learner'
  | 'not-found'
  | 'id-exists'
  | 'peer-url-exists'
  | 'too-many-learners'
  /** Not a real etcd error: etcd members panic in this case. */
  | 'removed-all'

/** etcd's error message for each rejected membership change (etcdserver/api/v3rpc/rpctypes). */
export const MEMBER_CHANGE_ERROR_MESSAGES: Readonly<Record<MemberChangeError, string>> = {
  'not-enough-started': 'etcdserver: re-configuration failed due to not enough started members',
  unhealthy: 'etcdserver: unhealthy cluster',
  'learner-not-ready': 'etcdserver: can only promote a learner member which is in sync with leader',
  'not-a-learner': 'etcdserver: can only promote a learner member',
  'not-found': 'etcdserver: member not found',
  'id-exists': 'etcdserver: member ID already exist',
  'peer-url-exists': 'etcdserver: Peer URLs already exists',
  'removed-all': 'etcdserver: removed all voters',
  'too-many-learners': 'etcdserver: too many learner members in cluster',
}
