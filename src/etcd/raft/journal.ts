import { assert } from '../../base/assert.ts'
import type { LogLevel, RaftEvent } from './raft-event.ts'
import { goQuoteBytes } from '../../base/go-format.ts'
import { idToDecimal, idToHex, type Id64 } from '../../base/id64.ts'
import type { ConfState } from '../pb/raftpb.ts'
import { type AnyConfChange, asV2, isConfChangeV2 } from './confchange/conf-change-v2.ts'
import type { RaftRelease } from './release.ts'

/** Buffers the events and log lines of one Raft node until the driver drains them. */
export class RaftEventBuffer {
  readonly debugLines: boolean
  /**
   * True if a safety rule is disabled, which eventually violates the library's own invariants. DIFF(etcd): etcd would
   * panic, but the node then keeps running so that the user can see the damage.
   */
  private readonly toleratesViolations: boolean
  /** True to report a panic to the driver as an event, which ends that process, instead of halting the simulation. */
  private readonly reportsPanics: boolean
  readonly logFormat: RaftLogLineFormat
  private events: RaftEvent[] = []

  constructor(
    debugLines: boolean,
    toleratesViolations: boolean,
    reportsPanics = false,
    logFormat: RaftLogLineFormat = RAFT_LOG_LINE_FORMATS['3.7'],
  ) {
    this.debugLines = debugLines
    this.toleratesViolations = toleratesViolations
    this.reportsPanics = reportsPanics
    this.logFormat = logFormat
  }

  clone(): RaftEventBuffer {
    const copy = new RaftEventBuffer(
      this.debugLines,
      this.toleratesViolations,
      this.reportsPanics,
      this.logFormat,
    )
    copy.events = this.events.slice()
    return copy
  }

  emit(event: RaftEvent): void {
    this.events.push(event)
  }

  /** Logs at DEBUG level. `text` is evaluated only if debug lines are enabled. */
  debug(text: () => string): void {
    if (this.debugLines) this.line('DEBUG', text())
  }

  info(text: string): void {
    this.line('INFO', text)
  }

  warn(text: string): void {
    this.line('WARN', text)
  }

  error(text: string): void {
    this.line('ERROR', text)
  }

  drain(): readonly RaftEvent[] {
    const drained = this.events
    if (drained.length > 0) this.events = []
    return drained
  }

  /**
   * Checks an invariant and returns `ok`. A violation panics with etcd's `message`, unless a safety rule is disabled.
   */
  checkInvariant(ok: boolean, message: () => string): boolean {
    if (ok || this.toleratesViolations) return ok
    if (!this.reportsPanics) assert(false, message())
    this.events.push({ kind: 'panic', text: message() })
    return false
  }

  private line(level: LogLevel, text: string): void {
    this.events.push({ kind: 'log-line', level, text })
  }
}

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
interface RaftLogLineFormat {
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
