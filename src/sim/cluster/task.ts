import type { Id64 } from '../../base/id64.ts'
import type { ServerTimerKind } from '../../etcd/server/server-host.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import { Heap } from '../../base/heap.ts'

/**
 * A scheduled simulator task. Tasks run in order of `at`, `rank` and `order`; `cause` is the trace ID of the event that
 * scheduled it.
 */
export type SimTask = SimTaskSchedule & SimTaskPayload

interface SimTaskSchedule {
  readonly at: SimMicros
  readonly rank: number
  readonly order: number
  readonly cause: number
}

export type SimTaskPayload =
  | { readonly kind: 'start'; readonly member: Name }
  | { readonly kind: 'disk-done'; readonly member: Name }
  | { readonly kind: 'arrive'; readonly flight: number; readonly to: Name }
  | { readonly kind: 'die'; readonly flight: number; readonly to: Name }
  | { readonly kind: 'client-timeout'; readonly request: number }
  | { readonly kind: 'server-timeout'; readonly request: number; readonly member: Name }
  | { readonly kind: 'client-renewal'; readonly request: number }
  /** A client notices that its connection broke, or retries connecting. */
  | { readonly kind: 'client-reconnect'; readonly request: number }
  /** A member notices that a request it forwarded was lost. */
  /** With `flight`, the request is lost only if that message has still not been received. */
  | { readonly kind: 'relay-lost'; readonly request: number; readonly member: Name; readonly flight?: number }
  | { readonly kind: 'server-timer'; readonly member: Name; readonly timer: ServerTimerKind }
  /** The sender of a snapshot learns whether it arrived. `peer` is the receiver's ID. */
  | { readonly kind: 'snap-report'; readonly member: Name; readonly peer: Id64; readonly arrived: boolean }
  /** A stopping process checks whether its clients have disconnected or leadership has moved. */
  | {
      readonly kind: 'stop'
      readonly member: Name
      readonly waitsFor: 'clients' | 'successor'
      readonly giveUpAt: SimMicros
    }
  /** The power fails in the middle of a write. */
  | { readonly kind: 'tear'; readonly member: Name }
  | { readonly kind: 'workload' }
  | { readonly kind: 'tick'; readonly member: Name }

/** Execution order of task kinds within one instant, lowest first. */
export const SIM_TASK_PRIORITIES: Readonly<Record<SimTask['kind'], number>> = {
  start: 0,
  'disk-done': 1,
  arrive: 2,
  die: 2,
  'client-timeout': 3,
  'server-timeout': 3,
  'client-renewal': 3,
  'client-reconnect': 3,
  'relay-lost': 3,
  'server-timer': 3,
  'snap-report': 3,
  stop: 3,
  tear: 3,
  workload: 3,
  tick: 4,
}

export function createTaskQueue(): Heap<SimTask> {
  return new Heap<SimTask>(runsBefore)
}

function runsBefore(a: SimTask, b: SimTask): boolean {
  if (a.at !== b.at) return a.at < b.at
  if (a.rank !== b.rank) return a.rank < b.rank
  return a.order < b.order
}
