/** Made-up milestones, for the tests of what is built from them. */
import type { ActivityLog, Milestone, Pulse } from '../../src/model/activities/activity.ts'
import type { MilestoneName } from '../../src/model/activities/milestones.ts'
import type { TraceEvent } from '../../src/model/events/trace.ts'
import type { SimMicros } from '../../src/model/position.ts'

/** Returns a milestone of n1 whose event has the same name, and the ID `at`. By default, it begins an activity. */
export function milestoneAt(at: SimMicros, name: MilestoneName, more: Partial<Milestone> = {}): Milestone {
  const kind = more.status === 'open' ? 'client-sent' : name
  const event = {
    id: at,
    at,
    seq: 1,
    cause: -1,
    kind,
    member: 'n1',
    isForeground: true,
    deadline: at + 5_000_000,
  } as TraceEvent
  return { name, event, activity: at, cause: null, ...more }
}

/** Returns a log in which, by default, a leader has a quorum from the start. */
export function logOf(
  milestones: readonly Milestone[],
  pulses: readonly Pulse[] = [{ kind: 'led', at: 0, seq: 0 }],
): ActivityLog {
  return { milestones: milestones.toSorted((a, b) => a.event.at - b.event.at), pulses }
}
