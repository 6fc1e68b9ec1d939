import type { UndoPoint } from '../../model/protocol/messages.ts'
import type { Input } from '../../model/input/input.ts'
import { comparePos, type Pos, type SimMicros } from '../../model/position.ts'
import { findRecordingDivergence, type Recording } from '../../model/recording/recording.ts'

interface UndoneAction {
  readonly recording: Recording
  readonly acts: readonly UndoPoint[]
  /** The position from which the run with the action differs. */
  readonly fork: Pos
  /** Position of the undone action. */
  readonly pos: Pos
  /** The action's first input, or null for a command that did not affect the cluster. */
  readonly input: Input | null
  /** How far the run had been simulated before the undo. */
  readonly reach: SimMicros
}

/** A run as it was before an action. */
export interface RunBeforeAction {
  readonly recording: Recording
  readonly acts: readonly UndoPoint[]
  /** How far it had been simulated. */
  readonly reach: SimMicros
}

/** Undo and redo history of the user's actions in a run. */
export class UndoHistory {
  /** The user's actions in this page, oldest first. */
  acts: readonly UndoPoint[]
  private undone: UndoneAction[] = []
  /** For each action that displaced later inputs, the run that had them. A reload or another config loses these. */
  private readonly displaced = new WeakMap<UndoPoint, RunBeforeAction>()

  /** `before` is the history of a run with the same inputs. Without it, no action counts as the user's. */
  constructor(before: UndoHistory | null = null) {
    this.acts = before?.acts ?? []
  }

  get isUndoable(): boolean {
    return this.acts.length > 0
  }

  get isRedoable(): boolean {
    return this.undone.length > 0
  }

  /** The first input that a redo would reapply, or null. */
  get undoneInput(): Input | null {
    return this.undone.at(-1)?.input ?? null
  }

  /** Whether the last action displaced later actions of the user's, not counting the demo whose what-if it is. */
  get hasLeftBranch(): boolean {
    const act = this.acts.at(-1)
    const before = act && this.displaced.get(act)
    const isWhatIf = (old: UndoPoint): boolean => old.demoEnd !== undefined && old.inputs === act?.inputs
    return before?.acts.slice(this.acts.length - 1).some((old) => !isWhatIf(old)) === true
  }

  /** Records a user action at `pos`. `prefix` is the recording up to it. */
  recordAction(prefix: Recording, pos: Pos, before: RunBeforeAction, demoEnd?: Pos): void {
    const act = { ...actAt(prefix, pos), ...(demoEnd && { demoEnd }) }
    const isEarlier = (old: UndoPoint): boolean =>
      comparePos(old.pos, pos) < 0 || old.inputs < act.inputs || old.typed < act.typed
    const kept = this.acts.filter((old) => comparePos(old.pos, pos) <= 0 && isEarlier(old))
    this.acts = [...kept, act]
    if (kept.length < before.acts.length || findRecordingDivergence(prefix, before.recording) !== null)
      this.displaced.set(act, before)
    this.undone = []
  }

  /**
   * Returns the run without the user's last action, and the position from which it differs, or null if there is none. With
   * `n`, the run is truncated before that input instead. `reach` is set if displaced inputs are back.
   */
  undo(
    recording: Recording,
    n: number | null,
    reach: SimMicros,
  ): { readonly recording: Recording; readonly pos: Pos; readonly reach?: SimMicros } | null {
    const input = n === null ? undefined : recording.inputs[n]
    const act =
      n === null ? this.acts.at(-1) : input && actAt(truncateRecording(recording, n, input.pos), input.pos)
    if (act === undefined) return null
    const first = recording.inputs[act.inputs]?.input ?? null
    const before = this.displaced.get(act)
    // An interrupted demo's faults were removed just before the action.
    const fork = before && findRecordingDivergence(recording, before.recording)
    const pos = fork != null && comparePos(fork, act.pos) < 0 ? fork : act.pos
    this.undone.push({ recording, acts: this.acts, fork: pos, pos: act.pos, input: first, reach })
    if (before !== undefined) {
      this.acts = before.acts
      return { recording: before.recording, pos, reach: before.reach }
    }
    this.acts = this.acts.filter(({ inputs, typed }) => inputs < act.inputs || typed < act.typed)
    return { recording: sliceRecording(recording, act.inputs, act.typed), pos: act.pos }
  }

  /** Restores the action list when the user returns to an earlier run. */
  restoreActions(acts: readonly UndoPoint[]): void {
    this.acts = acts
    this.undone = []
  }

  redo(): UndoneAction | null {
    const last = this.undone.pop() ?? null
    if (last !== null) this.acts = last.acts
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
