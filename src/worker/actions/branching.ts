import { isMemberChange } from '../../model/input/client-request.ts'
import type { Input } from '../../model/input/input.ts'
import { comparePos, START_POS, type Pos } from '../../model/position.ts'
import type { UndoPoint } from '../../model/protocol/messages.ts'
import type { RecordedInput, Recording } from '../../model/recording/recording.ts'
import { defined } from '../../base/assert.ts'
import type * as runLine from './run-line.ts'
import type { SeekableRun } from '../run/seekable-run.ts'
import { truncateRecording } from './undo-history.ts'

/** Moves the run to `at` and returns its recording truncated there. */
export function truncateRunAt(run: SeekableRun, at: Pos): { readonly prefix: Recording; readonly pos: Pos } {
  run.moveTo(at)
  run.sim.advanceTo(at.at)
  const { pos } = run.sim
  return { prefix: truncateRecording(run.recording, run.player.inputsDone, pos), pos }
}

/**
 * Records inputs in order, discarding whatever followed the first, and leaves the run right after the last. `lines` is
 * required if the recording has typed lines, whose commands may still be running.
 */
export function appendInputs(
  run: SeekableRun,
  inputs: readonly RecordedInput[],
  lines: typeof runLine | undefined,
): void {
  for (const { pos: at, input } of inputs) {
    const { prefix, pos } = truncateRunAt(run, at)
    run.fork(
      pos,
      prefix.typed === undefined
        ? { ...prefix, inputs: [...prefix.inputs, { pos, input }] }
        : defined(lines, 'lines are loaded').continueRunningCommands(run, prefix, pos, input),
    )
    run.advance({ at: pos.at, seq: pos.seq + 1 })
  }
}

/**
 * Returns the inputs at or after `at` that finish a membership change which the user's last action before it has begun.
 * They must survive when another action discards the inputs after `at`. A demo owes them only once it has sent a request.
 */
export function findFollowUps({ inputs }: Recording, acts: readonly UndoPoint[], at: Pos): readonly Input[] {
  const index = findActionAt(inputs, acts, at)
  const act = acts[index]
  if (act === undefined) return []
  const changes = inputs
    .slice(act.inputs, acts[index + 1]?.inputs)
    .filter(
      ({ input }) => input.kind === 'start' || (input.kind === 'client' && isMemberChange(input.request)),
    )
  const owed = changes.filter(({ pos }) => comparePos(pos, at) >= 0)
  const hasBegun =
    act.demoEnd === undefined || changes.some((one) => one.input.kind === 'client' && !owed.includes(one))
  return hasBegun ? owed.map(({ input }) => input) : []
}

/** Returns whether an action at `at` would interrupt a demo or a membership change, and so needs the planner. */
export function interruptsPlan(recording: Recording, acts: readonly UndoPoint[], at: Pos): boolean {
  return findDemoAt(recording, acts, at) !== undefined || findFollowUps(recording, acts, at).length > 0
}

/** Returns the demo that is playing or held at `at` and has inputs left, or undefined. */
export function findDemoAt(
  { inputs }: Recording,
  acts: readonly UndoPoint[],
  at: Pos,
): UndoPoint | undefined {
  const act = acts[findActionAt(inputs, acts, at)]
  const hasLaterInputs = comparePos(inputs.at(-1)?.pos ?? START_POS, at) >= 0
  return act?.demoEnd !== undefined && comparePos(at, act.demoEnd) < 0 && hasLaterInputs ? act : undefined
}

/** Returns the index of the last action that has begun by `at`, or -1. One that starts with a wait begins at its own position. */
function findActionAt(inputs: readonly RecordedInput[], acts: readonly UndoPoint[], at: Pos): number {
  return acts.findLastIndex(({ pos, inputs: first }) => {
    const order = comparePos(pos, at)
    return order < 0 || (order === 0 && (inputs[first]?.pos.at ?? 0) > at.at)
  })
}
