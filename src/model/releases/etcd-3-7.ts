import { ETCD_3_6_BEHAVIOR } from './etcd-3-6.ts'
import type { MinorVersionBehavior } from './release-behavior.ts'

export const ETCD_3_7_BEHAVIOR: MinorVersionBehavior = {
  ...ETCD_3_6_BEHAVIOR,
  minor: '3.7',
  panicsOn: { otherV2: 'panic: unexpected non-metadata legacy v2 request', newerRequests: null },
  dropsV2Puts: true,
  repairsPromotions: false,
  readsSnapFiles: false,
  keysOnlyHasLeases: false,
  raftLines: '3.7',
  auth: { ...ETCD_3_6_BEHAVIOR.auth, authStatusIsPublic: true },
}
