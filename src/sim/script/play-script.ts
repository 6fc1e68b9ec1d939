import { END_OF_INSTANT_SEQ, posAtEndOfInstant, type Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { LabScriptLine } from '../../story/script/lab-script.ts'
import { extractErrorMessage } from '../../story/script/error-message.ts'
import type { RecordingPlayer } from '../cluster/player.ts'
import type { Simulation } from '../cluster/simulation.ts'
import type { StartedLabLine } from './lab-line-executor.ts'
import { LabScriptRunner, type LabLineResult } from './lab-runner.ts'

/** Matches the error of an etcdctl command or flag that etcdscope lacks, and that real etcd would have run. */
const NOT_SIMULATED = / is not simulated\b/

export interface PlayedScript {
  /** The player's recording, followed by the script's inputs. */
  readonly recording: Recording
  readonly end: Pos
  /** Whether `until` was reached. */
  readonly isStopped: boolean
  readonly results: readonly LabLineResult[]
  /** One message for each line that could not be carried out: `line 4: …`. An error from the simulated etcd is not one. */
  readonly failures: readonly string[]
}

/**
 * Plays a new player's recording to its last input, and then a whole script, for `run` and `load` alike. `each` is called
 * after every step.
 */
export function playScript(
  player: RecordingPlayer,
  script: readonly LabScriptLine[],
  each: (sim: Simulation) => void,
  until?: Pos,
): PlayedScript {
  const { recording } = player
  player.runTo(posAtEndOfInstant(0), each)
  const last = recording.inputs.at(-1)
  if (last !== undefined)
    player.runTo({ at: last.pos.at, seq: Math.min(last.pos.seq + 1, END_OF_INSTANT_SEQ) }, each)
  const runner = new LabScriptRunner(player.sim, each, until)
  const results = runner.runScript(script)
  return {
    recording: { ...recording, inputs: [...recording.inputs, ...runner.inputs] },
    end: until !== undefined && runner.stopped ? until : runner.pos,
    isStopped: runner.stopped,
    results,
    failures: runner.started.flatMap((line) => describeFailure(line) ?? []),
  }
}

function describeFailure({ line, refused, hasGivenUp, stderr }: StartedLabLine): string | null {
  const why = refused ?? (hasGivenUp || NOT_SIMULATED.test(stderr) ? extractErrorMessage(stderr) : null)
  return why === null ? null : `line ${line.lineNumber}: ${why}`
}
