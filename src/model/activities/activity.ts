/** A run as a list of what happened. The worker sends milestones, and the page groups them into activities. */
import type { TraceEvent } from '../events/trace.ts'
import type { ClientRequestView } from '../frames/world.ts'
import type { Name } from '../name.ts'
import { comparePos, type Pos, type SimMicros } from '../position.ts'
import { type ActivityKind, getMilestoneRow, type MilestoneName } from './milestones.ts'
import type { MilestoneSummary } from './summary.ts'

/** Only a request stays `open`: until its client has a reply or gives up, or for a burst the last one. */
type ActivityStatus = 'open' | 'done' | 'failed'

/** A moment of an activity. A run's milestones are in trace order, and never change once they are recognized. */
export interface Milestone {
  readonly name: MilestoneName
  readonly event: TraceEvent
  /** The ID of its activity, which is the trace ID of that activity's first milestone. */
  readonly activity: number
  /** The position of the input that it follows from, or null if there was none. */
  readonly cause: Pos | null
  /** The status of a request's activity, if this milestone changes it. */
  readonly status?: ActivityStatus
  /** Set on the sending of a request that a fault already blocks. A missing leader does not count, because one may be elected in time. */
  readonly isBlockedAtSend?: true
  /** For a campaign, the first candidate of the members that have campaigned or voted together. Their tries share a row. */
  readonly side?: Name
  /** The facts for its caption, if that says more than the event's own. */
  readonly summary?: MilestoneSummary
  /** The requests that it ends, or whose fate it decides, as they are after its step. They may belong to other activities. */
  readonly requests?: readonly ClientRequestView[]
}

export interface Activity {
  readonly id: number
  readonly kind: ActivityKind
  readonly status: ActivityStatus
  readonly milestones: readonly [Milestone, ...Milestone[]]
}

/**
 * A change of the cluster's idle rhythm: from `at` on, a leader hears from a quorum and no timeout is due (`led`), or not
 * (`unled`), or a round of heartbeats is under way for `micros`.
 */
export type Pulse = { readonly at: SimMicros; readonly seq: number } & (
  | { readonly kind: 'led' | 'unled' }
  | { readonly kind: 'heartbeat'; readonly micros: SimMicros }
)

/** A request of a real client, as that client knows it. */
export interface RemoteRequest {
  readonly client: Name
  readonly view: ClientRequestView
}

/** How a stretch of remote requests stands at a position. The counts are totals since it began. */
export interface Tally extends Pos {
  /** The stretch's latest event. Its `activity` is the stretch's ID, which is the trace ID of its first request. */
  readonly latest: Milestone
  /** Whether its requests are those that an application or a client library sends by itself. */
  readonly isBackground: boolean
  readonly sent: number
  readonly failed: number
  /** Open streams do not count. */
  readonly waiting: number
  /** The first few. */
  readonly clients: readonly Name[]
  /** The requests that have changed since its previous tally, or under heavy load a sample of them. */
  readonly requests: readonly RemoteRequest[]
}

/** All that pacing and the list read of a run, or of a part of it. Each list is in trace order. */
export interface ActivityLog {
  readonly milestones: readonly Milestone[]
  readonly pulses: readonly Pulse[]
  /** Only the list reads these, and only the worker takes them. */
  readonly tallies?: readonly Tally[]
}

export const EMPTY_ACTIVITY_LOG: ActivityLog = { milestones: [], pulses: [] }

/** The pacing at a time is final once the run has been simulated this far beyond it. No cue covers more. */
export const PACING_HORIZON_MICROS: SimMicros = 1_000_000

/**
 * After this long, a request's row counts its seconds, and playback skips its wait. A healthy request is done sooner, in
 * slow motion, in which a clock would crawl.
 */
export const STUCK_REQUEST_MICROS: SimMicros = 200_000

/** Members that do the same thing within this time of each other do so in one round. */
export const ROUND_MICROS: SimMicros = 60_000

/** Groups milestones into activities, by ID and in the order of their beginnings. */
export function listActivities(milestones: readonly Milestone[]): ReadonlyMap<number, Activity> {
  const activities = new Map<number, Activity & { milestones: Milestone[]; status: ActivityStatus }>()
  for (const milestone of milestones) {
    const { activity: id, status } = milestone
    const known = activities.get(id)
    const { kind } = getMilestoneRow(milestone)
    if (known === undefined)
      activities.set(id, { id, kind, status: status ?? 'done', milestones: [milestone] })
    else Object.assign(known, { status: status ?? known.status }).milestones.push(milestone)
  }
  return activities
}

/** Returns a log without what is before `since`. The last pulse that says whether there is a leader stays. */
export function forgetActivitiesBefore(
  { milestones, pulses, tallies = [] }: ActivityLog,
  since: SimMicros,
): Required<ActivityLog> {
  const state = pulses.findLast(({ at, kind }) => at < since && kind !== 'heartbeat')
  return {
    milestones: milestones.filter(({ event }) => event.at >= since),
    pulses: pulses.filter((pulse) => pulse.at >= since || pulse === state),
    tallies: tallies.filter(({ at }) => at >= since),
  }
}

/** Returns the position at which the input of an event's step is recorded. */
export function posBefore({ at, seq }: Pos): Pos {
  return { at, seq: seq - 1 }
}

/** Returns whether a milestone is in the step of the input that it follows from. */
export function isAtInput({ event, cause }: Milestone): boolean {
  return cause !== null && comparePos(cause, posBefore(event)) === 0
}

/** Returns whether a milestone comes after a reply to its activity's client. */
export function followsReply({ event }: Milestone, { milestones }: Activity): boolean {
  return milestones.some((one) => one.event.kind === 'client-done' && one.event.id < event.id)
}

export function latestPos(a: Pos | null, b: Pos | null): Pos | null {
  return a === null || b === null ? (a ?? b) : comparePos(a, b) < 0 ? b : a
}
