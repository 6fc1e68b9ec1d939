import { partitionPoint } from '../../base/partition-point.ts'
import {
  type ActivityLog,
  forgetActivitiesBefore,
  type Milestone,
  type Pulse,
} from '../../model/activities/activity.ts'
import { getMilestoneRow } from '../../model/activities/milestones.ts'
import { findSummary } from '../../model/activities/summary.ts'
import type { World } from '../../model/frames/world.ts'
import { comparePos, type Pos, type SimMicros } from '../../model/position.ts'
import { listDecidedRequests, needsRequests, type StatusFinder } from './decided-requests.ts'

/** A run's milestones and pulses. Invariant: both are in trace order, so a fork only truncates them. */
export class ActivityStore {
  private milestones: Milestone[] = []
  private pulses: Pulse[] = []

  /** Adds the findings of one step. `getWorld` returns the world after it, and `findStatus` a request's status then. */
  add({ milestones, pulses }: ActivityLog, getWorld: () => World, findStatus: StatusFinder): void {
    let world: World | undefined
    for (const milestone of milestones) {
      const { rank } = getMilestoneRow(milestone)
      const needsWorld = milestone.summary === undefined && rank !== 'motion' && rank !== 'background'
      const summary = needsWorld ? findSummary(milestone.event, (world ??= getWorld())) : undefined
      const requests = needsRequests(milestone.event)
        ? listDecidedRequests(milestone.event, (world ??= getWorld()), this.milestones, findStatus)
        : []
      this.milestones.push({
        ...milestone,
        ...(summary && { summary }),
        ...(requests.length > 0 && { requests }),
      })
    }
    this.pulses.push(...pulses)
  }

  /** Returns what is after a position, or else all. */
  list(after?: Pos): ActivityLog {
    const [milestones, pulses] = after === undefined ? [0, 0] : this.countUpTo(after)
    return { milestones: this.milestones.slice(milestones), pulses: this.pulses.slice(pulses) }
  }

  /** Returns the milestones of the step at a position. */
  listAt(pos: Pos): readonly Milestone[] {
    const start = partitionPoint(this.milestones, ({ event }) => comparePos(event, pos) < 0)
    return this.milestones.slice(start, this.countUpTo(pos)[0])
  }

  truncateAfter(pos: Pos): void {
    ;[this.milestones.length, this.pulses.length] = this.countUpTo(pos)
  }

  forgetBefore(at: SimMicros): void {
    const { milestones, pulses } = forgetActivitiesBefore(this.list(), at)
    ;[this.milestones, this.pulses] = [[...milestones], [...pulses]]
  }

  private countUpTo(pos: Pos): readonly [milestones: number, pulses: number] {
    return [
      partitionPoint(this.milestones, ({ event }) => comparePos(event, pos) <= 0),
      partitionPoint(this.pulses, (pulse) => comparePos(pulse, pos) <= 0),
    ]
  }
}
