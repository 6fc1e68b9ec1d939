import { ETCD_3_4_BEHAVIOR } from './etcd-3-4.ts'
import type { MinorVersionBehavior } from './release-behavior.ts'

export const ETCD_3_5_BEHAVIOR: MinorVersionBehavior = {
  ...ETCD_3_4_BEHAVIOR,
  minor: '3.5',
  defaults: { preVote: true, snapshotCount: 100_000 },
  panicsOn: { otherV2: null, newerRequests: null },
  backendKeepsRaft: true,
  checksDowngradeTarget: true,
  walKeepsConfState: true,
  alarmsHaveHeader: true,
  hasLinearizableMemberList: true,
  hashesCompactions: true,
  retriesUnproposed: true,
  connectionLostText: 'error reading from server: EOF',
  logs: 'json',
  auth: { ...ETCD_3_4_BEHAVIOR.auth, hashesBeforeProposal: true },
}
