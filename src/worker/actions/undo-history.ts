import type { ActionTask, UndoBranches, UndoPoint } from '../../model/protocol/messages.ts'
import type { Input } from '../../model/input/input.ts'
import { comparePos, type Pos, type SimMicros } from '../../model/position.ts'
import { findRecordingDivergence, type Recording } from '../../model/recording/recording.ts'
import { packBranches, unpackBranches, type RunBeforeAction, type UndoneAction } from './undo-branches.ts'

/** Undo and redo history of the user's actions in a run. */
export class UndoHistory {
  /** The user's actions in this page, oldest first. */
  undoPoints: readonly UndoPoint[]
  private undone: UndoneAction[] = []
  /** For each action that displaced later inputs, the run that had them. Another config loses these. */
  private displaced = new WeakMap<UndoPoint, RunBeforeAction>()

  /** `before` is the history of a run with the same inputs. Without it, no action counts as the user's. */
  constructor(before: UndoHistory | null = null) {
    this.undoPoints = before?.undoPoints ?? []
  }

  get isUndoable(): boolean {
    return this.undoPoints.length > 0
  }

  get isRedoable(): boolean {
    return this.undone.length > 0
  }

  /** The first input that a redo would reapply, or null. */
  get undoneInput(): Input | null {
    return this.undone.at(-1)?.input ?? null
  }

  /** Whether the last action displaced later actions of the user's. */
  get hasLeftBranch(): boolean {
    const act = this.undoPoints.at(-1)
    const before = act && this.displaced.get(act)
    const isLater = (old: UndoPoint): boolean => act !== undefined && comparePos(old.pos, act.pos) > 0
    return before?.undoPoints.some(isLater) === true
  }

  /**
   * Records a user action at `pos`, where the recording is `prefix`. Drops the actions that had not begun at `givenAt`,
   * which is earlier if the action first had to let other actions finish.
   */
  recordAction(
    prefix: Recording,
    pos: Pos,
    before: RunBeforeAction,
    details: Pick<UndoPoint, 'tasks'> = {},
    givenAt: Pos = pos,
  ): void {
    const act = { ...actAt(prefix, pos), ...details }
    const kept = listBegunActions(before, givenAt)
    this.undoPoints = [...kept, act]
    if (kept.length < before.undoPoints.length || findRecordingDivergence(prefix, before.recording) !== null)
      this.displaced.set(act, before)
    this.undone = []
  }

  /** Stores the positions that tasks have in a new recording. */
  moveTasks(positions: ReadonlyMap<ActionTask, Pos>): void {
    this.updateTasks(({ tasks = [] }) =>
      tasks.some((task) => positions.has(task))
        ? tasks.map((task) => ({ ...task, pos: positions.get(task) ?? task.pos }))
        : null,
    )
  }

  /** Replaces the tasks of the actions for which `getTasks` does not return null. */
  private updateTasks(getTasks: (point: UndoPoint) => readonly ActionTask[] | null): void {
    this.undoPoints = this.undoPoints.map((point) => {
      const tasks = point.tasks === undefined ? null : getTasks(point)
      if (tasks === null) return point
      const [updated, before] = [{ ...point, tasks }, this.displaced.get(point)]
      if (before !== undefined) this.displaced.set(updated, before)
      return updated
    })
  }

  /**
   * Returns the run without the user's last action, and the position from which it differs, or null if there is none. With
   * `n`, the run is truncated before that input instead. `reach` is set if displaced inputs are back. Otherwise the
   * caller must run the unfinished tasks of the remaining actions again.
   */
  undo(
    recording: Recording,
    n: number | null,
    reach: SimMicros,
  ): { readonly recording: Recording; readonly pos: Pos; readonly reach?: SimMicros } | null {
    const input = n === null ? undefined : recording.inputs[n]
    const act =
      n === null
        ? this.undoPoints.at(-1)
        : input && actAt(truncateRecording(recording, n, input.pos), input.pos)
    if (act === undefined) return null
    const first = findFirstInput(recording, act)
    const before = this.displaced.get(act)
    // The action may have let earlier ones finish first, which moves their inputs.
    const fork = before && findRecordingDivergence(recording, before.recording)
    const pos = fork != null && comparePos(fork, act.pos) < 0 ? fork : act.pos
    this.undone.push({ recording, undoPoints: this.undoPoints, fork: pos, pos: act.pos, input: first, reach })
    if (before !== undefined) {
      this.undoPoints = before.undoPoints
      return { recording: before.recording, pos, reach: before.reach }
    }
    if (n === null) this.undoPoints = this.undoPoints.slice(0, -1)
    else {
      this.undoPoints = this.undoPoints.filter(
        ({ inputs, typed }) => inputs < act.inputs || typed < act.typed,
      )
      this.updateTasks(({ tasks = [] }) => tasks.filter((task) => comparePos(task.pos, act.pos) < 0))
    }
    return { recording: sliceRecording(recording, act.inputs, act.typed), pos: act.pos }
  }

  /** Returns the history besides `undoPoints` as plain data. `recording` is the current run. */
  packBranches(recording: Recording): UndoBranches {
    const { undoPoints, undone, displaced } = this
    return packBranches({ recording, undoPoints }, { undone, displaced })
  }

  /** Restores the history when the user returns to an earlier run. */
  restore(recording: Recording, undoPoints: readonly UndoPoint[], branches: UndoBranches): void {
    const { undone, displaced } = unpackBranches({ recording, undoPoints }, branches)
    this.undoPoints = undoPoints
    this.undone = undone
    this.displaced = displaced
  }

  redo(): UndoneAction | null {
    const last = this.undone.pop() ?? null
    if (last !== null) this.undoPoints = last.undoPoints
    return last
  }
}

/**
 * Truncates a recording at `pos`, keeping its first `inputs` inputs. A line typed at `pos` is dropped if its input is.
 */
export function truncateRecording(recording: Recording, inputs: number, pos: Pos): Recording {
  const next = recording.inputs[inputs]
  const isCutHere = next !== undefined && comparePos(next.pos, pos) === 0
  const kept = recording.typed?.filter((one) => comparePos(one.pos, pos) < (isCutHere ? 0 : 1))
  return sliceRecording(recording, inputs, kept?.length ?? 0)
}

function actAt({ inputs, typed }: Recording, pos: Pos): UndoPoint {
  return { inputs: inputs.length, typed: typed?.length ?? 0, pos }
}

function sliceRecording(recording: Recording, inputs: number, lines: number): Recording {
  const { version, seed, config } = recording
  const kept = recording.typed?.slice(0, lines) ?? []
  return {
    version,
    seed,
    config,
    inputs: recording.inputs.slice(0, inputs),
    ...(kept.length > 0 && { typed: kept }),
  }
}

/** Returns an action's own first input, which may follow inputs of earlier actions if it has waited its turn. */
function findFirstInput({ inputs }: Recording, act: UndoPoint): Input | null {
  const task = act.tasks?.[0]
  return (
    (task ? inputs.find(({ pos }) => comparePos(pos, task.pos) === 0) : inputs[act.inputs])?.input ?? null
  )
}

/** Returns a check for whether something at a position has happened by `at`. An input right at `at` has not. */
function pastChecker({ inputs }: Recording, at: Pos): (one: { readonly pos: Pos }) => boolean {
  const limit = inputs.some(({ pos }) => comparePos(pos, at) === 0) ? 0 : 1
  return ({ pos }) => comparePos(pos, at) < limit
}

/** Returns the actions that have begun by `at`. One that is given right there counts if it has a line or a task waiting. */
export function listBegunActions({ recording, undoPoints }: RunBeforeAction, at: Pos): readonly UndoPoint[] {
  const isPast = pastChecker(recording, at)
  const typed = recording.typed?.filter(isPast).length ?? 0
  const isWaiting = (point: UndoPoint): boolean => point.typed < typed || (point.tasks ?? []).length > 0
  return undoPoints.filter((point) => comparePos(point.pos, at) < 0 || (isPast(point) && isWaiting(point)))
}

/** Returns the tasks of `actions` that have not run by `at`, in the order given. */
export function listUnfinishedTasks(
  recording: Recording,
  actions: readonly UndoPoint[],
  at: Pos,
): readonly ActionTask[] {
  const isPast = pastChecker(recording, at)
  return actions.flatMap(({ tasks = [] }) => tasks.filter((task) => !isPast(task)))
}
