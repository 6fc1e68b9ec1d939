/** Plays the actions of a recording on another cluster, and records them there. */
import { deepEqual } from '../../base/deep-equal.ts'
import type { Input } from '../../model/input/input.ts'
import { comparePos, type Pos } from '../../model/position.ts'
import { createPlaygroundRecording } from '../../model/recording/default-recordings.ts'
import type { RecordedInput, Recording } from '../../model/recording/recording.ts'
import type { SkippedInput } from '../../model/what-if.ts'
import { Simulation } from '../../sim/cluster/simulation.ts'
import { createLoadBudget } from '../run/load-budget.ts'
import { Cast } from './cast.ts'

/** The longest that a new member's start waits for its addition, in simulated microseconds. */
const MAX_START_DELAY = 5_000_000

/** Splits a recording's inputs into the playground's sample writes, if it begins with them, and the actions. */
export function splitActions({ seed, config, inputs }: Recording) {
  const { inputs: samples } = createPlaygroundRecording(seed, config)
  const count = deepEqual(inputs.slice(0, samples.length), samples) ? samples.length : 0
  return { hasSamples: count > 0, actions: inputs.slice(count) }
}

/**
 * Returns a recording with the seed and configuration of `setup` and the actions of `original`, each at its own time.
 * Throws `WorkBudgetExceededError`.
 * @param added Further inputs for the new recording, which are taken as they are.
 */
export function replayActions(
  original: Recording,
  { seed, config }: Pick<Recording, 'seed' | 'config'>,
  added: readonly RecordedInput[] = [],
): { readonly recording: Recording; readonly skipped: readonly SkippedInput[] } {
  const { hasSamples, actions } = splitActions(original)
  const samples = hasSamples
    ? createPlaygroundRecording(seed, { ...original.config, initialCluster: config.initialCluster }).inputs
    : []
  const runs = {
    original: Simulation.create(original.seed, original.config),
    changed: Simulation.create(seed, config),
  }
  const [playOriginal, playChanged] = [createStepper(runs.original), createStepper(runs.changed)]
  const cast = new Cast()
  const inputs: RecordedInput[] = []
  const skipped: SkippedInput[] = []
  const record = (input: Input, pos: Pos): void => {
    const { at, seq } = runs.changed.pos
    inputs.push({ pos: pos.at === at && pos.seq >= seq && pos.seq < seq + 2 ? pos : { at, seq }, input })
    applyOrSkip(runs.changed, input)
  }
  const own = [...samples, ...added].sort((a, b) => comparePos(a.pos, b.pos))
  const recordOwnUpTo = (end: Pos | null): void => {
    for (
      let [next] = own;
      next !== undefined && (end === null || comparePos(next.pos, end) <= 0);
      [next] = own
    ) {
      playChanged(next.pos)
      record(next.input, next.pos)
      own.shift()
    }
  }

  const replay = ({ pos, input }: RecordedInput, nextAt = pos.at + MAX_START_DELAY): void => {
    recordOwnUpTo(pos)
    playChanged(pos)
    // Until the runs part, even a single message is the same.
    if (runs.original.hash() === runs.changed.hash() && runs.original.steps === runs.changed.steps)
      return record(input, pos)
    if (runs.original.validate(input) !== null) return
    if ('message' in input) return void skipped.push({ pos, input, error: null })
    const translated = cast.translate(input, runs)
    // A new member is started once it has been added, which may take longer now. No other action waits for that.
    const limit = translated?.kind === 'start' ? Math.min(nextAt, pos.at + MAX_START_DELAY) : 0
    while (isAdding(runs.changed) && (runs.changed.nextAt() ?? Infinity) < limit) runs.changed.step()
    const error = translated === null ? ({ why: 'no-leader' } as const) : runs.changed.validate(translated)
    if (translated !== null && error === null) record(translated, pos)
    else skipped.push({ pos, input, error })
  }
  const firstAction = original.inputs.length - actions.length
  for (const [i, one] of original.inputs.entries()) {
    playOriginal(one.pos)
    if (i >= firstAction) replay(one, original.inputs[i + 1]?.pos.at)
    applyOrSkip(runs.original, one.input)
  }
  recordOwnUpTo(null)
  return { recording: { version: original.version, seed, config, inputs }, skipped }
}

/** Returns a function that runs a simulation's steps up to a position, within a work budget. */
function createStepper(sim: Simulation): (pos: Pos) => void {
  const budget = createLoadBudget()
  return (pos) => {
    for (let at = sim.nextAt(); at !== null; at = sim.nextAt()) {
      if (comparePos({ at, seq: at === sim.pos.at ? sim.pos.seq + 1 : 1 }, pos) > 0) break
      sim.step()
      budget.spend(sim)
    }
    if (pos.at > sim.pos.at) sim.advanceTo(pos.at)
  }
}

function applyOrSkip(sim: Simulation, input: Input): void {
  if (sim.validate(input) === null) sim.apply(input)
  else sim.skip()
}

function isAdding({ clients }: Simulation): boolean {
  return clients.some(({ requests }) =>
    requests.some(({ what, state }) => what.verb === 'member-add' && state === 'waiting'),
  )
}
