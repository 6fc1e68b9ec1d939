import type { SimMicros } from '../model/position.ts'
import type { TraceEventKind, TraceEventOf } from '../model/events/trace.ts'
import type { RunMoment, MemberAtMoment } from './moment.ts'

/**
 * The context for evaluating a story's conditions and metrics: the cluster's current state and the story's progress.
 */
export interface StoryEvalContext {
  readonly moment: RunMoment
  /**
   * The trace ID of the last event before the previous story step. Instantaneous conditions look only at later events.
   */
  readonly since: number
  /** Returns the start time of the latest script line with the given prefix, or null if there is none. */
  readonly began: (line: string) => SimMicros | null
  /** The length of the most recent leaderless period that has ended, or null if none has. */
  readonly leaderless: SimMicros | null
  /** Returns the status and etcdctl output of the latest command with the given prefix, or null if there is none. */
  readonly typed: (command: string) => TypedCommandResult | null
}

/** A command's status and output, as a terminal shows them. */
export interface TypedCommandResult {
  readonly status: 'waiting' | 'ok' | 'error'
  readonly text: string
}

/** Returns whether a matching event of the given kind has occurred since the previous story step. */
export function happenedSinceLastStoryStep<K extends TraceEventKind>(
  { moment, since }: StoryEvalContext,
  kind: K,
  predicate: (event: TraceEventOf<K>) => boolean,
): boolean {
  const events = moment.events(kind)
  for (let i = events.length - 1; i >= 0; i--) {
    const event = events[i] as TraceEventOf<K>
    if (event.id <= since) return false
    if (predicate(event)) return true
  }
  return false
}

/** Returns whether a member is still in the cluster, that is, not removed. */
export function isCurrentMember({ membership }: MemberAtMoment): boolean {
  return membership !== 'removed'
}
