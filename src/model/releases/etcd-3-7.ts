import { ETCD_3_6 } from './etcd-3-6.ts'
import type { MinorFacts } from './release-facts.ts'

export const ETCD_3_7: MinorFacts = {
  ...ETCD_3_6,
  minor: '3.7',
  diesOf: { otherV2: 'panic: unexpected non-metadata legacy v2 request', newerRequests: null },
  dropsV2Puts: true,
  mendsPromotions: false,
  readsSnapFiles: false,
  keysOnlyHasLeases: false,
  raftLines: '3.7',
  auth: { ...ETCD_3_6.auth, tellsStatusToAll: true },
}
