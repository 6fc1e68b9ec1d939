import { ETCD_3_5 } from './etcd-3-5.ts'
import type { MinorFacts } from './release-facts.ts'

export const ETCD_3_6: MinorFacts = {
  ...ETCD_3_5,
  minor: '3.6',
  countsDeadlines: true,
  namesCorrupt: true,
  defaults: { preVote: true, snapshotCount: 10_000 },
  diesOf: {
    otherV2: 'panic: detected disallowed v2 WAL for stage --v2-deprecation=write-only',
    newerRequests: null,
  },
  members: 'backend',
  mendsPromotions: true,
  learnerEndsWatch: true,
  memorySnapshotCount: 100,
  checksDowngradeTarget: false,
  marksStorage: true,
  tellsMore: true,
  auth: { ...ETCD_3_5.auth, guardsHandOver: true, translatesRefusals: true, tellsRootsKeys: true },
}
