import { goQuoteBytes } from '../../base/go-quote.ts'
import { idToDecimal, idToHex, type Id64 } from '../../base/id64.ts'
import type { ConfState } from '../pb/raftpb.ts'
import { type AnyConfChange, asV2, isConfChangeV2 } from './confchange/conf-change-v2.ts'
import type { RaftRelease } from './release.ts'

/** The raft log's indexes and offsets, as printed in the log line about restoring a snapshot. */
interface RaftLogIndexes {
  readonly committed: number
  readonly applied: number
  readonly applying: number
  readonly offset: number
  readonly offsetInProgress: number
  readonly length: number
}

/** The parts of raft's log output whose wording differs between releases. All other lines are identical. */
export interface RaftLogLineFormat {
  /** Formats a member ID within a configuration. */
  readonly id: (id: Id64) => string
  readonly change: (change: AnyConfChange) => string
  readonly confState: (state: ConfState) => string
  readonly unpromotable: string
  /** Formats the reason for not campaigning. `changes` is the number of committed but unapplied conf changes. */
  readonly mustApply: (changes: number) => string
  readonly log: (log: RaftLogIndexes) => string
}

export const RAFT_LOG_LINE_FORMATS: Readonly<Record<RaftRelease, RaftLogLineFormat>> = {
  '3.4': {
    id: idToDecimal,
    change: confChangeAsGoStruct,
    confState: confStateAsGoStruct,
    unpromotable: 'is unpromotable and can not campaign; ignoring MsgHup',
    mustApply: (changes) => `still ${changes} pending configuration changes to apply`,
    log: ({ committed, applied, offset, length }) =>
      `committed=${committed}, applied=${applied}, unstable.offset=${offset}, len(unstable.Entries)=${length}`,
  },
  '3.7': {
    id: idToHex,
    change: describeConfChange,
    confState: confStateAsProtoText,
    unpromotable: 'is unpromotable and can not campaign',
    mustApply: () => 'still pending configuration changes to apply',
    log: ({ committed, applied, applying, offset, offsetInProgress, length }) =>
      `committed=${committed}, applied=${applied}, applying=${applying}, ` +
      `unstable.offset=${offset}, unstable.offsetInProgress=${offsetInProgress}, len(unstable.Entries)=${length}`,
  },
}

/**
 * Formats a conf change as `transition:ConfChangeTransitionAuto changes:{type:ConfChangeAddNode node_id:3}`, even if it
 * is V1.
 */
function describeConfChange(change: AnyConfChange): string {
  const { transition, changes, context } = asV2(change)
  const each = changes.map(({ type, nodeId }) => ` changes:{type:${type} node_id:${idToDecimal(nodeId)}}`)
  const more = context === null || context.length === 0 ? '' : ` context:${goQuoteBytes(context)}`
  return `transition:${transition}${each.join('')}${more}`
}

/**
 * Formats a conf change as Go prints a struct: `{ConfChangeAddNode 3 [123 125] 14909063807029054470 []}`. The last
 * field is always empty.
 */
function confChangeAsGoStruct(change: AnyConfChange): string {
  const context = `[${[...(change.context ?? [])].join(' ')}]`
  if (!isConfChangeV2(change))
    return `{${change.type} ${idToDecimal(change.nodeId)} ${context} ${idToDecimal(change.id)} []}`
  const changes = change.changes.map(({ type, nodeId }) => `{${type} ${idToDecimal(nodeId)} []}`)
  return `{${change.transition} [${changes.join(' ')}] ${context} []}`
}

/** Formats a ConfState as Go prints a struct: `{[1 2] [3] [] [] false []}`. */
function confStateAsGoStruct(state: ConfState): string {
  const list = (ids: readonly Id64[]): string => `[${ids.map(idToDecimal).join(' ')}]`
  const { voters, learners, votersOutgoing, learnersNext, autoLeave } = state
  return `{${list(voters)} ${list(learners)} ${list(votersOutgoing)} ${list(learnersNext)} ${autoLeave} []}`
}

/** Formats a ConfState as protobuf text: `voters:1 voters:2 learners:3 auto_leave:false`. */
function confStateAsProtoText(state: ConfState): string {
  const each = (name: string, ids: readonly Id64[]): readonly string[] =>
    ids.map((id) => `${name}:${idToDecimal(id)}`)
  const { voters, learners, votersOutgoing, learnersNext, autoLeave } = state
  return [
    ...each('voters', voters),
    ...each('learners', learners),
    ...each('voters_outgoing', votersOutgoing),
    ...each('learners_next', learnersNext),
    `auto_leave:${autoLeave}`,
  ].join(' ')
}
