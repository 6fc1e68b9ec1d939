import type { Id64 } from '../../base/id64.ts'
import type { ConfChange } from '../pb/raftpb.ts'
import type { MembershipRequest } from '../../model/input/client-request.ts'

/** A proposal whose result this member is waiting for, tracked by request ID. */
export type PendingProposal =
  /** A client's request. `member` is the membership change it asks for, or null for any other write. */
  | {
      readonly kind: 'client'
      readonly request: number
      readonly member: MembershipRequest | null
      readonly via: Id64 | null
    }
  /** A NOSPACE alarm. The client request that triggered it fails once the alarm is applied. */
  | { readonly kind: 'no-space'; readonly request: number }
  /** A compaction proposed by the auto-compactor. */
  | { readonly kind: 'auto-compaction' }
  /** The revocation of an expired lease. */
  | { readonly kind: 'expiry' }
  /** A CORRUPT alarm, raised when members' KV hashes differ. */
  | { readonly kind: 'corrupt' }
  | { readonly kind: 'publish' }
  | { readonly kind: 'version' }

/** A proposal's request ID and data. It is queued in this form until a leader is known. */
export interface Proposal {
  readonly id: Id64
  readonly data: Uint8Array | ConfChange
}
