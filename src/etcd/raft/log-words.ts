import { quoted } from '../../base/go-quoted.ts'
import { decimalOf, hexOf, type Id64 } from '../../base/id64.ts'
import type { ConfState } from '../../model/pb/raftpb.ts'
import { type AnyConfChange, asV2, isConfChangeV2 } from './confchange/conf-change-v2.ts'
import type { RaftRelease } from './release.ts'

/** Numbers of a log that it logs when a snapshot takes its place. */
export interface LogNumbers {
  readonly committed: number
  readonly applied: number
  readonly applying: number
  readonly offset: number
  readonly offsetInProgress: number
  readonly length: number
}

/** What raft says in other words from release to release. All other lines read alike. */
export interface LogWords {
  /** A member in a configuration. */
  readonly id: (id: Id64) => string
  readonly change: (change: AnyConfChange) => string
  readonly confState: (state: ConfState) => string
  readonly unpromotable: string
  /** `changes`: how many conf changes are committed and not applied. */
  readonly mustApply: (changes: number) => string
  readonly log: (log: LogNumbers) => string
}

export const LOG_WORDS: Readonly<Record<RaftRelease, LogWords>> = {
  '3.4': {
    id: decimalOf,
    change: structText,
    confState: stateStructText,
    unpromotable: 'is unpromotable and can not campaign; ignoring MsgHup',
    mustApply: (changes) => `still ${changes} pending configuration changes to apply`,
    log: ({ committed, applied, offset, length }) =>
      `committed=${committed}, applied=${applied}, unstable.offset=${offset}, len(unstable.Entries)=${length}`,
  },
  '3.7': {
    id: hexOf,
    change: describedText,
    confState: stateFieldsText,
    unpromotable: 'is unpromotable and can not campaign',
    mustApply: () => 'still pending configuration changes to apply',
    log: ({ committed, applied, applying, offset, offsetInProgress, length }) =>
      `committed=${committed}, applied=${applied}, applying=${applying}, ` +
      `unstable.offset=${offset}, unstable.offsetInProgress=${offsetInProgress}, len(unstable.Entries)=${length}`,
  },
}

/** `transition:ConfChangeTransitionAuto changes:{type:ConfChangeAddNode node_id:3}`, also for a change of the older form. */
function describedText(change: AnyConfChange): string {
  const { transition, changes, context } = asV2(change)
  const each = changes.map(({ type, nodeId }) => ` changes:{type:${type} node_id:${decimalOf(nodeId)}}`)
  const more = context === null || context.length === 0 ? '' : ` context:${quoted(context)}`
  return `transition:${transition}${each.join('')}${more}`
}

/** `{ConfChangeAddNode 3 [123 125] 14909063807029054470 []}`: as Go prints a struct. Its last field is always empty. */
function structText(change: AnyConfChange): string {
  const context = `[${[...(change.context ?? [])].join(' ')}]`
  if (!isConfChangeV2(change))
    return `{${change.type} ${decimalOf(change.nodeId)} ${context} ${decimalOf(change.id)} []}`
  const changes = change.changes.map(({ type, nodeId }) => `{${type} ${decimalOf(nodeId)} []}`)
  return `{${change.transition} [${changes.join(' ')}] ${context} []}`
}

/** `{[1 2] [3] [] [] false []}`, likewise. */
function stateStructText(state: ConfState): string {
  const list = (ids: readonly Id64[]): string => `[${ids.map(decimalOf).join(' ')}]`
  const { voters, learners, votersOutgoing, learnersNext, autoLeave } = state
  return `{${list(voters)} ${list(learners)} ${list(votersOutgoing)} ${list(learnersNext)} ${autoLeave} []}`
}

/** `voters:1 voters:2 learners:3 auto_leave:false` */
function stateFieldsText(state: ConfState): string {
  const each = (name: string, ids: readonly Id64[]): readonly string[] =>
    ids.map((id) => `${name}:${decimalOf(id)}`)
  const { voters, learners, votersOutgoing, learnersNext, autoLeave } = state
  return [
    ...each('voters', voters),
    ...each('learners', learners),
    ...each('voters_outgoing', votersOutgoing),
    ...each('learners_next', learnersNext),
    `auto_leave:${autoLeave}`,
  ].join(' ')
}
