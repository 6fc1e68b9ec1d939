import type { Name } from '../name.ts'
import type { Pos } from '../position.ts'
import type { StepCaption } from './captions.ts'
import type { DemoId } from './demos.ts'
import type { Step } from './step.ts'

/** The actions of the inside view that take several timed inputs. */
export type StorageAction = 'write-ten' | 'lease' | 'fill-page' | 'torn-write'

/** A user action that takes several timed inputs, which the worker plans on a copy of the simulation. */
export type PlanGoal =
  /** `restarts` is a member to bring back first. */
  | {
      readonly kind: 'add-member'
      readonly learner: boolean
      readonly start: boolean
      readonly restarts?: Name
    }
  | { readonly kind: 'remove-member'; readonly member: Name; readonly replace?: boolean }
  | { readonly kind: 'storage'; readonly action: StorageAction; readonly member: Name }
  /** Has a member that is behind campaign, so that the others reject it. */
  | { readonly kind: 'ask-for-votes'; readonly member: Name; readonly crashesLeader: boolean }
  | DemoGoal
  /** Does only what every action does first: it removes the faults of a demo that it interrupts. */
  | { readonly kind: 'end-demo' }

export interface DemoGoal {
  readonly kind: 'demo'
  readonly id: DemoId
  readonly isWhatIf: boolean
  /** The opened member, if any. A demo inside a member happens there if possible, or else in the leader. */
  readonly inside: Name | null
}

/** Why a goal cannot be reached from the current state. */
export type PlanObstacle =
  | {
      readonly why: 'member-limit' | 'one-voter' | 'no-spare-voter' | 'joint' | 'vote-check-off' | 'not-found'
    }
  /** It would take too many writes, because the setting has the value `limit`. */
  | {
      readonly why: 'walSegmentBytes' | 'snapshotCount' | 'snapshotCatchUpEntries' | 'maxWals'
      readonly limit: number
    }
  /** Too few voters can run to form a majority. `members` cannot start, because their data is lost or damaged. */
  | { readonly why: 'majority-lost'; readonly members: readonly Name[] }
  /** A leader would catch `member` up, but its vote request would be rejected if that leader crashed. */
  | { readonly why: 'has-leader'; readonly member: Name; readonly leader: Name; readonly isElected: boolean }
  /** No running voter has a newer log than `member`, except `leader` if that is set. */
  | { readonly why: 'nobody-ahead'; readonly member: Name; readonly leader: Name | null }
  /** `member` cannot campaign, its missing entries are on their way (`catches-up`), or other faults get in the way (`no-answer`). */
  | { readonly why: 'not-voter' | 'cannot-start' | 'catches-up' | 'no-answer'; readonly member: Name }
  /** etcd rejects the user's writes with the error `text`, for example because authentication is enabled. */
  | { readonly why: 'write-rejected'; readonly text: string }

/** The result of planning. A plan's inputs are already part of the run; an obstacle leaves the run unchanged. */
export type PlanOutcome =
  | {
      readonly kind: 'planned'
      /** The position before the plan's first input. */
      readonly start: Pos
      readonly steps: readonly Step[]
      /** The label of the button that runs a demo's contrasting case, or null if there is none. */
      readonly whatIf: StepCaption | null
    }
  | { readonly kind: 'impossible'; readonly obstacle: PlanObstacle }
