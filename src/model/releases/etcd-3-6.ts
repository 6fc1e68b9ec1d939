import { ETCD_3_5_BEHAVIOR } from './etcd-3-5.ts'
import type { MinorVersionBehavior } from './release-behavior.ts'

export const ETCD_3_6_BEHAVIOR: MinorVersionBehavior = {
  ...ETCD_3_5_BEHAVIOR,
  minor: '3.6',
  identifiesCorruptMember: true,
  defaults: { preVote: true, snapshotCount: 10_000 },
  panicsOn: {
    otherV2: 'panic: detected disallowed v2 WAL for stage --v2-deprecation=write-only',
    newerRequests: null,
  },
  members: 'backend',
  repairsPromotions: true,
  learnerEndsWatch: true,
  memorySnapshotCount: 100,
  checksDowngradeTarget: false,
  recordsStorageVersion: true,
  hasExtendedStatus: true,
  auth: {
    ...ETCD_3_5_BEHAVIOR.auth,
    moveLeaderNeedsRoot: true,
    translatesAuthErrors: true,
    reportsRootPermissions: true,
  },
}
