import { type Id64, ID_NONE } from '../../base/id64.ts'
import { type HardState, type Message, createRaftMessage } from '../pb/raftpb.ts'
import type { Raft } from './raft.ts'
import type { Ready, SoftState } from './ready.ts'

/** Assembles a node's Ready, the batch of work for the application. Nothing here modifies the node. */

/** Pseudo-IDs of the local append and apply threads, used with asynchronous storage writes. They are not members. */
export const LOCAL_APPEND_THREAD = 'ffffffffffffffff' as Id64
export const LOCAL_APPLY_THREAD = 'fffffffffffffffe' as Id64

export interface MakeReadyOptions {
  readonly asyncStorageWrites: boolean
  readonly prevSoftState: SoftState
  readonly prevHardState: HardState
}

export function makeReady(r: Raft, context: MakeReadyOptions): Ready {
  const softState = r.softState()
  const hardState = r.hardState()
  const { prevSoftState, prevHardState, asyncStorageWrites } = context
  const entries = r.log.nextUnstableEntries()
  const messages = r.msgs.slice()
  const rd: Ready = {
    softState: sameSoftState(softState, prevSoftState) ? null : softState,
    hardState: sameHardState(hardState, prevHardState) ? null : hardState,
    readStates: [...r.readStates],
    entries,
    snapshot: r.log.unstable.nextSnapshot(),
    committedEntries: r.log.nextCommittedEntries(!asyncStorageWrites),
    messages,
    mustSync:
      entries.length > 0 || hardState.vote !== prevHardState.vote || hardState.term !== prevHardState.term,
  }
  if (!asyncStorageWrites) {
    // Messages that the node sends to itself are stepped in `advance`.
    for (const m of r.msgsAfterAppend) if (m.to !== r.id) messages.push(m)
    return rd
  }
  const append = storageAppendMessage(r, rd)
  if (append !== null) messages.push(append)
  if (rd.committedEntries.length > 0) messages.push(storageApplyMessage(r, rd))
  return rd
}

export function hasReady(r: Raft, context: MakeReadyOptions): boolean {
  const hardState = r.hardState()
  return (
    !sameSoftState(r.softState(), context.prevSoftState) ||
    (!isEmptyHardState(hardState) && !sameHardState(hardState, context.prevHardState)) ||
    r.log.unstable.nextSnapshot() !== null ||
    r.msgs.length > 0 ||
    r.msgsAfterAppend.length > 0 ||
    r.log.unstable.hasNextEntries() ||
    r.log.hasNextCommittedEntries(!context.asyncStorageWrites) ||
    r.readStates.length > 0
  )
}

/** Returns the messages that the node steps on itself in `advance`, when storage writes are synchronous. */
export function stepsOnAdvance(r: Raft, rd: Ready): Message[] {
  const steps = r.msgsAfterAppend.filter((m) => m.to === r.id)
  const append = storageAppendResponse(r, rd)
  if (append !== null) steps.push(append)
  if (rd.committedEntries.length > 0) steps.push(storageApplyResponse(r, rd))
  return steps
}

/**
 * Builds the MsgStorageAppend: the state to persist, plus the responses to deliver once it is durable. Returns null if
 * there is no work.
 */
function storageAppendMessage(r: Raft, rd: Ready): Message | null {
  const isEmpty =
    rd.entries.length === 0 && rd.hardState === null && rd.snapshot === null && r.msgsAfterAppend.length === 0
  if (isEmpty) return null
  // The storage acknowledgment goes after the other responses, one of which may be the leader's own MsgAppResp.
  const response = storageAppendResponse(r, rd)
  return createRaftMessage('MsgStorageAppend', {
    to: LOCAL_APPEND_THREAD,
    from: r.id,
    entries: rd.entries,
    snapshot: rd.snapshot,
    responses: response === null ? [...r.msgsAfterAppend] : [...r.msgsAfterAppend, response],
    ...(rd.hardState ?? {}),
  })
}

/**
 * Builds the MsgStorageAppendResp that acknowledges the current unstable entries. It carries the current term to avoid
 * an ABA problem: a later term may replace the entries, and then restore them, during the write.
 */
function storageAppendResponse(r: Raft, rd: Ready): Message | null {
  const hasEntries = r.log.unstable.length > 0
  if (!hasEntries && rd.snapshot === null) return null
  const last = hasEntries ? r.log.last() : { term: 0, index: 0 }
  return createRaftMessage('MsgStorageAppendResp', {
    to: r.id,
    from: LOCAL_APPEND_THREAD,
    term: r.term,
    index: last.index,
    logTerm: last.term,
    snapshot: rd.snapshot,
  })
}

function storageApplyMessage(r: Raft, rd: Ready): Message {
  return createRaftMessage('MsgStorageApply', {
    to: LOCAL_APPLY_THREAD,
    from: r.id,
    entries: rd.committedEntries,
    responses: [storageApplyResponse(r, rd)],
  })
}

/**
 * Builds the MsgStorageApplyResp. It has no term, because committed entries are applied regardless of who is leader.
 */
function storageApplyResponse(r: Raft, rd: Ready): Message {
  return createRaftMessage('MsgStorageApplyResp', {
    to: r.id,
    from: LOCAL_APPLY_THREAD,
    entries: rd.committedEntries,
  })
}

function sameSoftState(a: SoftState, b: SoftState): boolean {
  return a.lead === b.lead && a.role === b.role
}

function sameHardState(a: HardState, b: HardState): boolean {
  return a.term === b.term && a.vote === b.vote && a.commit === b.commit
}

export function isEmptyHardState(state: HardState): boolean {
  return state.term === 0 && state.vote === ID_NONE && state.commit === 0
}
