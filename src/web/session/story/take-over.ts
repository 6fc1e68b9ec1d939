import { comparePos, type Pos } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { Command } from '../commands/command.ts'
import type { SessionParts } from '../session-parts.ts'

/**
 * Returns the command that hands a run to the reader at `at`. It drops everything that would have followed, and ends the
 * staging of a narrated story.
 */
export function createTakeOverCommand(recording: Recording, at: Pos, isStory: boolean): Command<'load'> {
  const options = isStory ? ({ story: 'taken-over' } as const) : {}
  return { type: 'load', recording: truncateRecording(recording, at), at, options }
}

/** Calls `leave` to end the open story's steps, and then drops the story's later actions from the run. */
export async function takeOverStory(
  { store, frames, story, commands }: SessionParts,
  leave: () => void,
): Promise<void> {
  const [at, { run }, { context }] = [frames.currentPos(), store.getState(), story.getSnapshot()]
  leave()
  // After an action, the run is the reader's already. A recorded session cannot be changed.
  const isStorys = context.story?.task === null && context.story.session === undefined && !run.undoable
  if (isStorys && run.recording !== null)
    await commands.perform(createTakeOverCommand(run.recording, at, true))
}

/** Returns the part of a recording that has happened at `at`. An input runs right after the step at its position. */
function truncateRecording({ version, seed, config, inputs, typed }: Recording, at: Pos): Recording {
  const hasHappened = ({ pos }: { readonly pos: Pos }): boolean => comparePos(pos, at) < 0
  return {
    version,
    seed,
    config,
    inputs: inputs.filter(hasHappened),
    ...(typed && { typed: typed.filter(hasHappened) }),
  }
}
