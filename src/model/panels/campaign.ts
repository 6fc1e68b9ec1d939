import type { MessageDropReason } from '../events/network.ts'
import type { TraceEventOf } from '../events/trace.ts'
import type { Name } from '../name.ts'
import type { VoteRejectReason } from '../raft-state.ts'

/** What has become of a campaign's vote requests so far. */
export interface CampaignReport {
  /** The votes that the candidate has counted, its own included. */
  readonly grants: number
  /** The voters whose vote it lacks, unless one of `events` says why. */
  readonly ballots: readonly Ballot[]
  /** The messages of this campaign that were ignored, and the candidate's return to being a follower. */
  readonly events: readonly TraceEventOf<'message-ignored' | 'role'>[]
}

export type Ballot = { readonly voter: Name } & (
  | { readonly fate: 'pending' | VoteRejectReason; readonly why?: undefined }
  | { readonly fate: 'request-dropped' | 'reply-dropped'; readonly why: MessageDropReason }
)
