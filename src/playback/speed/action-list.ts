import { partitionPoint } from '../../base/partition-point.ts'
import { comparePos, type Pos, type SimMicros } from '../../model/position.ts'

/** One of the user's actions, as in an `UndoPoint`. `tasks` are its inputs, which may come later. */
export interface PacedAction {
  readonly pos: Pos
  readonly tasks?: readonly { readonly pos: Pos }[]
}

/** The time from an action, or from one of its inputs, to its next input. */
interface ActionGap {
  readonly action: number
  readonly from: SimMicros
  readonly to: SimMicros
}

/** The number of the "action" that all the inputs of a story or a link belong to. It is older than any of the user's. */
export const NO_ACTION = -1

/** The user's actions, numbered from the oldest. */
export class ActionList {
  private readonly taskOwners = new Map<string, number>()
  private readonly gaps: ActionGap[] = []

  /** @param awaited The instants of recorded inputs that are nobody's action, but which the user waits for. */
  constructor(
    private readonly actions: readonly PacedAction[],
    awaited: readonly SimMicros[] = [],
  ) {
    this.addGaps(NO_ACTION, [0, ...awaited])
    for (const [action, { pos, tasks = [] }] of actions.entries()) {
      for (const task of tasks) this.taskOwners.set(keyOf(task.pos), action)
      this.addGaps(action, [pos.at, ...tasks.map((task) => task.pos.at).toSorted((a, b) => a - b)])
    }
  }

  /** Returns the action that the input at a position belongs to. */
  ownerOf(pos: Pos): number {
    return this.taskOwners.get(keyOf(pos)) ?? this.newestAt(pos)
  }

  /** Returns the newest action up to and including a position. */
  newestAt(pos: Pos): number {
    return partitionPoint(this.actions, (action) => comparePos(action.pos, pos) <= 0) - 1
  }

  /** Returns the gaps that overlap the time from `from` to `to`. */
  listGaps(from: SimMicros, to: SimMicros): readonly ActionGap[] {
    return this.gaps.filter((gap) => gap.to > from && gap.from < to)
  }

  private addGaps(action: number, instants: readonly SimMicros[]): void {
    for (const [i, to] of instants.entries()) {
      const from = instants[i - 1] ?? to
      if (from < to) this.gaps.push({ action, from, to })
    }
  }
}

function keyOf({ at, seq }: Pos): string {
  return `${at} ${seq}`
}
