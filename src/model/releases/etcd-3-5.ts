import { ETCD_3_4 } from './etcd-3-4.ts'
import type { MinorFacts } from './release-facts.ts'

export const ETCD_3_5: MinorFacts = {
  ...ETCD_3_4,
  minor: '3.5',
  defaults: { preVote: true, snapshotCount: 100_000 },
  diesOf: { otherV2: null, newerRequests: null },
  backendKeepsRaft: true,
  checksDowngradeTarget: true,
  walKeepsConfState: true,
  alarmsHaveHeader: true,
  listsByQuorum: true,
  hashesCompactions: true,
  asksUnproposedAgain: true,
  logs: 'json',
  auth: { ...ETCD_3_4.auth, hashesWhereAsked: true },
}
