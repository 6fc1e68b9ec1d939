import { partitionPoint } from '../../base/partition-point.ts'
import {
  type ActivityLog,
  forgetActivitiesBefore,
  type Milestone,
  type Pulse,
  type Tally,
} from '../../model/activities/activity.ts'
import { getMilestoneRow } from '../../model/activities/milestones.ts'
import { findSummary } from '../../model/activities/summary.ts'
import type { World } from '../../model/frames/world.ts'
import { comparePos, type Pos, type SimMicros } from '../../model/position.ts'
import { listDecidedRequests, needsRequests, type StatusFinder } from './decided-requests.ts'

/** A run's milestones, pulses and tallies. Invariant: each list is in trace order, so a fork only truncates it. */
export class ActivityStore {
  private milestones: Milestone[] = []
  private pulses: Pulse[] = []
  private tallies: Tally[] = []

  /** Adds the findings of one step. `getWorld` returns the world after it, and `findStatus` a request's status then. */
  add(
    { milestones, pulses, tallies = [] }: ActivityLog,
    getWorld: () => World,
    findStatus: StatusFinder,
  ): void {
    let world: World | undefined
    for (const milestone of milestones) {
      const { rank } = getMilestoneRow(milestone)
      const needsWorld = milestone.summary === undefined && rank !== 'motion' && rank !== 'background'
      const summary = needsWorld ? findSummary(milestone.event, (world ??= getWorld())) : undefined
      const requests = needsRequests(milestone.event)
        ? listDecidedRequests(milestone.event, (world ??= getWorld()), this.milestones, findStatus)
        : []
      const { event, status } = milestone
      const isBlockedAtSend =
        event.kind === 'client-sent' &&
        status !== undefined &&
        rank !== 'background' &&
        isRequestBlocked(event.request, (world ??= getWorld()))
      this.milestones.push({
        ...milestone,
        ...(isBlockedAtSend && { isBlockedAtSend }),
        ...(summary && { summary }),
        ...(requests.length > 0 && { requests }),
      })
    }
    this.pulses.push(...pulses)
    this.tallies.push(...tallies)
  }

  /** Returns what is after a position, or else all. */
  list(after?: Pos): ActivityLog {
    const [milestones, pulses, tallies] = after === undefined ? [0, 0, 0] : this.countUpTo(after)
    return {
      milestones: this.milestones.slice(milestones),
      pulses: this.pulses.slice(pulses),
      tallies: this.tallies.slice(tallies),
    }
  }

  /** Returns the milestones of the step at a position. */
  listAt(pos: Pos): readonly Milestone[] {
    const start = partitionPoint(this.milestones, ({ event }) => comparePos(event, pos) < 0)
    return this.milestones.slice(start, this.countUpTo(pos)[0])
  }

  truncateAfter(pos: Pos): void {
    ;[this.milestones.length, this.pulses.length, this.tallies.length] = this.countUpTo(pos)
  }

  forgetBefore(at: SimMicros): void {
    const { milestones, pulses, tallies } = forgetActivitiesBefore(this.list(), at)
    ;[this.milestones, this.pulses, this.tallies] = [[...milestones], [...pulses], [...tallies]]
  }

  private countUpTo(pos: Pos): readonly [milestones: number, pulses: number, tallies: number] {
    return [
      partitionPoint(this.milestones, ({ event }) => comparePos(event, pos) <= 0),
      partitionPoint(this.pulses, (pulse) => comparePos(pulse, pos) <= 0),
      partitionPoint(this.tallies, (tally) => comparePos(tally, pos) <= 0),
    ]
  }
}

function isRequestBlocked(request: number, { clients }: World): boolean {
  const obstacle = clients
    .flatMap(({ requests }) => requests)
    .find((one) => one.request === request)?.obstacle
  return obstacle !== undefined && obstacle.kind !== 'no-leader'
}
