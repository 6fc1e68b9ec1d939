import { ETCD_3_6 } from './etcd-3-6.ts'
import type { MinorBehavior } from './release-behavior.ts'

export const ETCD_3_7: MinorBehavior = {
  ...ETCD_3_6,
  minor: '3.7',
  panicsOn: { otherV2: 'panic: unexpected non-metadata legacy v2 request', newerRequests: null },
  dropsV2Puts: true,
  repairsPromotions: false,
  readsSnapFiles: false,
  keysOnlyHasLeases: false,
  raftLines: '3.7',
  auth: { ...ETCD_3_6.auth, authStatusIsPublic: true },
}
