import { assert } from '../../../base/assert.ts'
import type { ConfChange, ConfChangeV2, Entry } from '../../pb/raftpb.ts'
import {
  decodeConfChange,
  decodeConfChangeV2,
  encodeConfChange,
  encodeConfChangeV2,
} from '../../pb/raftpb-codec.ts'

export type AnyConfChange = ConfChange | ConfChangeV2

export function isConfChangeV2(change: AnyConfChange): change is ConfChangeV2 {
  return 'changes' in change
}

export function asV2(change: AnyConfChange): ConfChangeV2 {
  if (isConfChangeV2(change)) return change
  const { type, nodeId, context } = change
  return { transition: 'ConfChangeTransitionAuto', changes: [{ type, nodeId }], context }
}

/**
 * Checks whether a change requests leaving the joint configuration, which means it is empty except for an optional
 * context.
 */
export function leavesJoint(change: ConfChangeV2): boolean {
  return change.transition === 'ConfChangeTransitionAuto' && change.changes.length === 0
}

/**
 * Returns null if a change does not use joint consensus, and otherwise whether the joint configuration is left
 * automatically.
 */
export function entersJoint(change: ConfChangeV2): { readonly autoLeave: boolean } | null {
  if (change.transition === 'ConfChangeTransitionAuto' && change.changes.length <= 1) return null
  return { autoLeave: change.transition !== 'ConfChangeTransitionJointExplicit' }
}

/**
 * Builds the entry to propose for a conf change, with term and index 0. Null produces the empty entry that leaves a
 * joint configuration.
 */
export function confChangeToEntry(change: AnyConfChange | null): Entry {
  const at = { term: 0, index: 0 }
  if (change === null) return { type: 'EntryConfChangeV2', ...at, data: null }
  return isConfChangeV2(change)
    ? { type: 'EntryConfChangeV2', ...at, data: encodeConfChangeV2(change) }
    : { type: 'EntryConfChange', ...at, data: encodeConfChange(change) }
}

/** Decodes the conf change in an entry, or returns null for a normal entry. */
export function confChangeFromEntry(entry: Entry): AnyConfChange | null {
  if (entry.type === 'EntryNormal') return null
  const data = entry.data ?? new Uint8Array(0)
  const decoded = entry.type === 'EntryConfChange' ? decodeConfChange(data) : decodeConfChangeV2(data)
  assert(decoded.ok, 'a conf change entry carries an encoded conf change')
  return decoded.value
}
