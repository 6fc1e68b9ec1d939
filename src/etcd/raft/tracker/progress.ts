import type { ProgressState } from '../../../model/raft-state.ts'
import { assert } from '../../../base/assert.ts'
import type { RaftEvent } from '../raft-event.ts'
import type { Inflights } from './inflights.ts'

/** A plain, read-only copy of a follower's Progress. */
export interface RaftProgressInfo {
  readonly state: ProgressState
  readonly match: number
  readonly next: number
  readonly paused: boolean
  readonly inflight: number
  readonly inflightFull: boolean
  readonly pendingSnapshot: number
  readonly recentActive: boolean
  readonly isLearner: boolean
}

/** Formats a Progress as etcd does: `StateReplicate match=11 next=15 paused inflight=3[full]`. */
export function formatRaftProgress(pr: RaftProgressInfo): string {
  let text = `${pr.state} match=${pr.match} next=${pr.next}`
  if (pr.isLearner) text += ' learner'
  if (pr.paused) text += ' paused'
  if (pr.pendingSnapshot > 0) text += ` pendingSnap=${pr.pendingSnapshot}`
  if (!pr.recentActive) text += ' inactive'
  if (pr.inflight > 0) text += ` inflight=${pr.inflight}${pr.inflightFull ? '[full]' : ''}`
  return text
}

/**
 * The leader's view of one follower's log, and the flow control for replicating to it.
 * Invariant: match < next. Everything up to `match` is acknowledged, and `next` is the first index to send.
 */
export class Progress {
  next: number
  readonly inflights: Inflights
  isLearner: boolean
  state: ProgressState = 'StateProbe'
  match = 0
  /** Index of the snapshot in flight, or 0 if there is none. */
  pendingSnapshot = 0
  /** True if the follower has responded since the last quorum check. */
  recentActive = false
  /**
   * True if MsgApp is throttled because a probe is outstanding or the inflight window is full. A heartbeat response
   * clears it.
   */
  msgAppFlowPaused = false
  /** The last progress event emitted for this follower. */
  reported: Extract<RaftEvent, { readonly kind: 'progress' }> | null = null
  /** The highest commit index sent to the follower since `next` last decreased. */
  private sentCommitIndex = 0

  constructor(next: number, inflights: Inflights, isLearner: boolean) {
    this.next = next
    this.inflights = inflights
    this.isLearner = isLearner
  }

  clone(): Progress {
    const copy = new Progress(this.next, this.inflights.clone(), this.isLearner)
    copy.state = this.state
    copy.match = this.match
    copy.pendingSnapshot = this.pendingSnapshot
    copy.recentActive = this.recentActive
    copy.msgAppFlowPaused = this.msgAppFlowPaused
    copy.reported = this.reported
    copy.sentCommitIndex = this.sentCommitIndex
    return copy
  }

  isPaused(): boolean {
    return this.state === 'StateSnapshot' || this.msgAppFlowPaused
  }

  becomeProbe(): void {
    // After a snapshot, probe from the entry that follows it.
    const afterSnapshot = this.state === 'StateSnapshot' ? this.pendingSnapshot + 1 : 0
    this.resetState('StateProbe')
    this.next = Math.max(this.match + 1, afterSnapshot)
    this.clampSentCommit()
  }

  becomeReplicate(): void {
    this.resetState('StateReplicate')
    this.next = this.match + 1
  }

  becomeSnapshot(index: number): void {
    this.resetState('StateSnapshot')
    this.pendingSnapshot = index
    this.next = index + 1
    this.sentCommitIndex = index
  }

  /**
   * Records that a MsgApp with this many entries was sent. In StateReplicate, `next` advances optimistically before the
   * response.
   */
  sentEntries(entries: number, bytes: number): void {
    assert(this.state !== 'StateSnapshot', 'nothing is sent to a member that waits for a snapshot')
    if (this.state === 'StateProbe') {
      if (entries > 0) this.msgAppFlowPaused = true
      return
    }
    if (entries > 0) {
      this.next += entries
      this.inflights.add(this.next - 1, bytes)
    }
    this.msgAppFlowPaused = this.inflights.full()
  }

  /** Checks whether sending `commit` in an empty MsgApp could advance the follower's commit index. */
  canBumpCommit(commit: number): boolean {
    return commit > this.sentCommitIndex && this.sentCommitIndex < this.next - 1
  }

  setSentCommit(commit: number): void {
    this.sentCommitIndex = commit
  }

  /** Records that the follower acknowledged entries up to `index`. Returns false if that was already known. */
  maybeUpdate(index: number): boolean {
    if (index <= this.match) return false
    this.match = index
    this.next = Math.max(this.next, index + 1)
    this.msgAppFlowPaused = false
    return true
  }

  /**
   * Lowers `next` after the follower rejected the MsgApp whose previous index was `rejected`. Returns false if the
   * rejection is stale.
   */
  maybeDecrTo(rejected: number, matchHint: number): boolean {
    if (this.state === 'StateReplicate') {
      if (rejected <= this.match) return false
      this.next = this.match + 1
      this.clampSentCommit()
      return true
    }
    if (this.next - 1 !== rejected) return false
    this.next = Math.max(Math.min(rejected, matchHint + 1), this.match + 1)
    this.clampSentCommit()
    this.msgAppFlowPaused = false
    return true
  }

  toInfo(): RaftProgressInfo {
    return {
      state: this.state,
      match: this.match,
      next: this.next,
      paused: this.isPaused(),
      inflight: this.inflights.count,
      inflightFull: this.inflights.full(),
      pendingSnapshot: this.pendingSnapshot,
      recentActive: this.recentActive,
      isLearner: this.isLearner,
    }
  }

  describe(): string {
    return formatRaftProgress(this.toInfo())
  }

  private resetState(state: ProgressState): void {
    this.state = state
    this.msgAppFlowPaused = false
    this.pendingSnapshot = 0
    this.inflights.reset()
  }

  private clampSentCommit(): void {
    this.sentCommitIndex = Math.min(this.sentCommitIndex, this.next - 1)
  }
}
