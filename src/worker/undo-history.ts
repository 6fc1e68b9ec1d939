import type { UndoPoint } from '../model/protocol/messages.ts'
import type { Input } from '../model/input/input.ts'
import { comparePos, type Pos, type SimMicros } from '../model/position.ts'
import type { Recording } from '../model/recording/recording.ts'

interface UndoneAction {
  readonly recording: Recording
  readonly acts: readonly UndoPoint[]
  /** Position of the undone action. */
  readonly pos: Pos
  /** The action's first input, or null for a command that did not affect the cluster. */
  readonly input: Input | null
  /** How far the run had been simulated before the undo. */
  readonly reach: SimMicros
}

/** Undo and redo history of the user's actions in a run. */
export class UndoHistory {
  /** The user's actions in this page, oldest first. */
  acts: readonly UndoPoint[]
  private undone: UndoneAction[] = []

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

  /** Records a user action at `pos`. `before` is the recording without it. */
  recordAction(before: Recording, pos: Pos): void {
    this.acts = [...this.acts.filter((act) => comparePos(act.pos, pos) <= 0), actAt(before, pos)]
    this.undone = []
  }

  /** Returns the recording truncated before the user's last action (or before input `n`), or null if there is none. */
  undo(
    recording: Recording,
    n: number | null,
    reach: SimMicros,
  ): { readonly recording: Recording; readonly pos: Pos } | null {
    const input = n === null ? undefined : recording.inputs[n]
    const act =
      n === null ? this.acts.at(-1) : input && actAt(truncateRecording(recording, n, input.pos), input.pos)
    if (act === undefined) return null
    const first = recording.inputs[act.inputs]?.input ?? null
    this.undone.push({ recording, acts: this.acts, pos: act.pos, input: first, reach })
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
