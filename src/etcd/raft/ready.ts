import type { RaftRole } from '../../model/raft-state.ts'
import type { Id64 } from '../../base/id64.ts'
import type { Entry, HardState, Message, Snapshot } from '../pb/raftpb.ts'

export interface SoftState {
  readonly lead: Id64
  readonly role: RaftRole
}

/** The result of a ReadIndex request: the read identified by `requestCtx` may be served once `index` is applied. */
export interface ReadState {
  readonly index: number
  readonly requestCtx: Uint8Array
}

/**
 * A batch of work from Raft for the application: state to persist, messages to send and entries to apply. Taking it
 * marks it as accepted.
 * Invariant: `entries`, `hardState` and `snapshot` must be durable before any *response* in `messages` is sent. A
 * leader's MsgApp and MsgHeartbeat and a candidate's requests need not wait.
 */
export interface Ready {
  /** The new leader and role, or null if they are unchanged. */
  readonly softState: SoftState | null
  /** The new term, vote and commit index to persist, or null if they are unchanged. */
  readonly hardState: HardState | null
  readonly readStates: readonly ReadState[]
  /** Entries to write to stable storage, in order. */
  readonly entries: readonly Entry[]
  readonly snapshot: Snapshot | null
  /** Entries to apply, in order. Each is already stable or, in synchronous mode only, part of `entries`. */
  readonly committedEntries: readonly Entry[]
  readonly messages: readonly Message[]
  /** True if the write must be fsynced, because there are new entries or the term or vote changed. */
  readonly mustSync: boolean
}
