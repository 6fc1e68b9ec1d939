/** Helpers for the demos that play inside one member. */
import { err, ok, type Result } from '../../../base/result.ts'
import type { TraceEvent, TraceEventOf } from '../../../model/events/trace.ts'
import type { ClientPutRequest, ClientRequest } from '../../../model/input/client-request.ts'
import type { Name } from '../../../model/name.ts'
import { atPhase } from '../../../model/playhead-time.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { PlanObstacle } from '../../../model/steps/plan.ts'
import type { CloseUp } from '../../../model/frames/storage.ts'
import type { StepView } from '../../../model/steps/step.ts'
import type { StepCaption } from '../../../model/steps/captions.ts'
import { NOT_FOUND, type PlanResult, type Rehearsal, recordEvents, type Attempt } from '../rehearsal.ts'
import { call, obstacleOf, sampleWrite } from '../writes.ts'

/** Long enough for a write to reach the db file, and for the next one not to count as part of a burst. */
export const QUIET_MICROS: SimMicros = 160_000
/** Real milliseconds for a set-up, and for the view to open before anything moves. */
const [SETUP_MS, OPENING_MS] = [2600, 700]
/** Real milliseconds for a wait between two motions. */
export const GAP_MS = 200
export const CITY_WRITE: ClientPutRequest = { verb: 'put', key: 'city', value: 'paris' }

interface Place extends Pick<StepView, 'messages'> {
  readonly focus: CloseUp | null
  readonly key?: string
  /** Set if a follower makes a better picture than the leader. */
  readonly prefersFollower?: true
}

/** Makes an attempt that plays in the opened member if it can, and otherwise in the leader or a follower. */
export function insideMember(
  { prefersFollower, ...view }: Place,
  script: (rehearsal: Rehearsal, member: Name) => PlanResult,
): Attempt {
  return (from, inside) => {
    const leader = from.sim.leader()?.name
    const running = from.members.filter(({ status }) => status === 'running').map(({ name }) => name)
    const follower = prefersFollower && running.find((name) => name !== leader)
    let result = NOT_FOUND
    for (const wanted of new Set([inside, follower, leader])) {
      const member = running.find((name) => name === wanted)
      if (member === undefined) continue
      const rehearsal = from.clone()
      rehearsal.view = { inside: member, ...view }
      // The last background write finishes.
      rehearsal.wait(QUIET_MICROS)
      rehearsal.play(OPENING_MS)
      result = script(rehearsal, member)
      if (result.ok) break
    }
    return result
  }
}

/** Fast-forwards to `until`, in one step with the view's opening. */
export function endSetup(rehearsal: Rehearsal, caption: StepCaption, until = rehearsal.now): void {
  rehearsal.play(SETUP_MS - OPENING_MS, until)
  rehearsal.endStep(caption)
}

/** Skips the wait before an event, and plays its hold up to `share`, in `ms` or else at the automatic pace. */
export function playHold(rehearsal: Rehearsal, { at }: TraceEvent, share: number, ms?: number): void {
  // Playback that is paused at the very start of a hold would skip it.
  rehearsal.play([0, GAP_MS], at - 1)
  rehearsal.play(ms, atPhase(at, share))
}

/** A write's events in one member. */
export interface FollowedWrite {
  readonly written: TraceEventOf<'written'>
  readonly synced: TraceEventOf<'synced'>
  readonly applied: TraceEventOf<'applied'>
}

/** Sends a write, and waits until it has succeeded and `member` has synced and applied it. */
export function followWrite(
  rehearsal: Rehearsal,
  member: Name,
  request: ClientRequest,
): Result<FollowedWrite, PlanObstacle> {
  const find = recordEvents(rehearsal, member)
  const done = call(rehearsal, member, request)
  if (done?.state !== 'ok') return err(obstacleOf(done))
  const collect = (): FollowedWrite | undefined => {
    const applied = find(
      'applied',
      ({ revision, change }) => revision === done.revision && change !== undefined,
    )
    if (applied === undefined) return undefined
    const written = find('written', ({ first, last }) => first <= applied.index && applied.index <= last)
    const synced = find('synced', ({ durable }) => durable >= applied.index)
    return written && synced && { written, synced, applied }
  }
  rehearsal.waitUntil(() => collect() !== undefined, rehearsal.electionMicros)
  const write = collect()
  return write === undefined ? err({ why: 'not-found' }) : ok(write)
}

/** Follows a write, and waits until the member is quiet again. */
export function writeAndSettle(
  rehearsal: Rehearsal,
  member: Name,
  request: ClientRequest = sampleWrite(rehearsal),
) {
  const result = followWrite(rehearsal, member, request)
  rehearsal.wait(QUIET_MICROS)
  return result
}

/** Crashes a member just after now, and restarts it. Returns both events, and a search of those from the restart on. */
export function crashAndRestart(rehearsal: Rehearsal, member: Name) {
  const findBefore = recordEvents(rehearsal, member)
  // An input at the instant of another event would end that event's hold.
  rehearsal.wait(2)
  rehearsal.act({ kind: 'crash', member })
  rehearsal.wait(QUIET_MICROS)
  const find = recordEvents(rehearsal, member)
  rehearsal.act({ kind: 'restart', member })
  rehearsal.waitUntil(() => find('replayed') !== undefined, rehearsal.electionMicros)
  rehearsal.wait(1)
  return { lost: findBefore('memory-lost'), replayed: find('replayed'), find }
}
