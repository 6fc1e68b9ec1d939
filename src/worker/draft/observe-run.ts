import { toBinaryString } from '../../base/bytes.ts'
import { isAtInput, type Milestone } from '../../model/activities/activity.ts'
import { getMilestoneRow } from '../../model/activities/milestones.ts'
import { ActivityRecognizer } from '../../model/activities/recognizer.ts'
import type { TraceEventOf } from '../../model/events/trace.ts'
import { type ClientRequest, isStreamingRequest } from '../../model/input/client-request.ts'
import type { Name } from '../../model/name.ts'
import { comparePos, type Pos, posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import type { RecordedInput, Recording } from '../../model/recording/recording.ts'
import { RecordingPlayer } from '../../sim/cluster/player.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { WorkBudget } from '../../sim/story/budget.ts'

/** An input with what it caused. The simulations are read-only copies. */
export interface ObservedInput extends RecordedInput {
  /** The cluster just before the input, and just after it. */
  readonly before: Simulation
  readonly after: Simulation
  /** The cluster just before the next input, or at the end of the run. */
  readonly settled: Simulation
  /** The request that the input sent, if any. */
  readonly request: ObservedRequest | undefined
  /** The requests that ended before the next input, including earlier ones, in that order. */
  readonly ended: readonly ObservedRequest[]
}

export interface ObservedRequest {
  readonly what: ClientRequest
  /** Undefined if the request is still open at the end of the run. */
  readonly reply: TraceEventOf<'client-done'> | undefined
}

/** The time in which a change reaches every member and its disk. */
const SETTLE_MICROS: SimMicros = 300_000
/** The longest wait for an open request. etcdctl's default timeout is shorter. */
const MAX_REPLY_MICROS: SimMicros = 10_000_000

/**
 * Replays a run, and returns its inputs from index `first` on. The replay reaches `seenTo`, and lets the last input and
 * any open requests finish. `end` leaves out the idle time after that. Throws `WorkBudgetExceededError`.
 */
export function observeRun(
  recording: Recording,
  first: number,
  seenTo: SimMicros,
  budget: WorkBudget,
): { readonly inputs: readonly ObservedInput[]; readonly end: Pos; readonly sim: Simulation } {
  const player = RecordingPlayer.start(recording)
  const { sim } = player
  const runTo = (pos: Pos): void => player.runTo(pos, () => budget.spend(sim))
  const applied = recording.inputs.slice(first).flatMap(({ pos, input }, i) => {
    while (player.inputsDone < first + i || comparePos(player.nextPos() ?? pos, pos) <= 0) {
      // An input at the end of an instant has a position that is before its own.
      if (player.inputsDone === first + i && (sim.nextAt() ?? Infinity) > pos.at) break
      player.step()
      budget.spend(sim)
    }
    sim.advanceTo(pos.at)
    const before = sim.clone()
    player.step()
    return before.validate(input) === null ? { pos, input, before, after: sim.clone() } : []
  })
  runTo(posAtEndOfInstant(Math.max(Math.floor(seenTo), sim.pos.at + SETTLE_MICROS)))
  for (const limit = sim.pos.at + MAX_REPLY_MICROS; hasOpenRequest(sim) && sim.pos.at < limit;)
    runTo(posAtEndOfInstant(sim.pos.at + SETTLE_MICROS))

  const requests = listRequests(sim)
  const inputs = applied.map((one, i): ObservedInput => {
    const settled = applied[i + 1]?.before ?? sim
    const ended = sim.trace
      .range(one.before.trace.length, settled.trace.length)
      .flatMap((event) => (event.kind === 'client-done' ? (requests.get(event.request) ?? []) : []))
    const request = one.input.kind === 'client' ? requests.get(one.after.requestCount) : undefined
    return { ...one, settled, ended, request }
  })
  // A member that is cut off campaigns forever, so an election counts only if the leader changes.
  const last = listMilestones(sim).findLast(
    (one) =>
      getMilestoneRow(one).kind !== 'election' || ['won', 'stepped-down', 'quorum-lost'].includes(one.name),
  )
  const settledAt = Math.max(last?.event.at ?? 0, applied.at(-1)?.pos.at ?? 0) + SETTLE_MICROS
  return { inputs, end: posAtEndOfInstant(Math.min(sim.pos.at, settledAt - (settledAt % 1000))), sim }
}

function hasOpenRequest({ clients }: Simulation): boolean {
  return clients.some(({ requests }) =>
    requests.some(
      ({ isForeground, state, what }) => isForeground && state === 'waiting' && !isStreamingRequest(what),
    ),
  )
}

/** Returns a run's foreground requests by number, in the order sent. */
function listRequests({ trace }: Simulation): ReadonlyMap<number, ObservedRequest> {
  const requests = new Map<number, ObservedRequest>()
  for (const event of trace.since(0)) {
    if (event.kind === 'client-sent' && event.isForeground)
      requests.set(event.request, { what: event.what, reply: undefined })
    if (event.kind === 'client-done' && requests.has(event.request))
      requests.set(event.request, { what: event.what, reply: event })
  }
  return requests
}

/** Returns a text that is equal for two runs if they had the same leaders, rejected campaigns and request outcomes, and end with the same members and keys. */
export function describeOutcome(sim: Simulation): string {
  const [newest] = sim.members.toSorted((a, b) => (b.server?.applied ?? 0) - (a.server?.applied ?? 0))
  const keys = newest?.server?.kv.range(Uint8Array.of(0), Uint8Array.of(0)).kvs ?? []
  return JSON.stringify({
    members: sim.members.map(({ name, status, membershipStatus }) => [name, status, membershipStatus]),
    winners: listElectionWinners(sim),
    rejected: listRejectedCandidates(sim),
    leader: sim.leader()?.name,
    keys: keys.map(({ key, value }) => [toBinaryString(key), toBinaryString(value)]),
    requests: [...listRequests(sim).values()]
      // etcdctl sends this as part of other commands.
      .filter(({ what }) => what.verb !== 'member-list')
      .map(({ what, reply }) => [
        what.verb,
        reply?.status,
        reply?.status === 'error' && reply.text,
        what.verb === 'get' && reply?.value,
      ]),
  })
}

function listMilestones({ config, trace }: Simulation): readonly Milestone[] {
  return ActivityRecognizer.start(config).observe(trace.since(0)).milestones
}

/** Returns the members that an input has made campaign, and that a voter has then rejected for a stale log. */
function listRejectedCandidates(sim: Simulation): readonly Name[] {
  const milestones = listMilestones(sim)
  const asked = new Set(milestones.filter(isAtInput).map(({ activity }) => activity))
  return [
    ...new Set(
      milestones.flatMap(({ event, name, activity }) =>
        name === 'stale-log' && event.kind === 'vote' && asked.has(activity) ? event.candidate : [],
      ),
    ),
  ]
}

export function listElectionWinners(sim: Simulation): readonly Name[] {
  return listMilestones(sim).flatMap(({ name, event }) =>
    name === 'won' && 'member' in event ? event.member : [],
  )
}
