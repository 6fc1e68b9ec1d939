import type { Input } from '../../src/model/input/input.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { PlanGoal } from '../../src/model/steps/plan.ts'
import type { ClusterConfig } from '../../src/model/recording/config.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { planGoal } from '../../src/worker/plan/planner.ts'

/** Returns the default run where the playground opens it or, with `config`, another cluster at that time. */
export function openPlayground(config?: ClusterConfig, inputs: readonly Input[] = []): RecordingPlayer {
  const base = config === undefined ? DEFAULT_RECORDING : { ...DEFAULT_RECORDING, config, inputs: [] }
  const pos = PLAYGROUND_START_POS
  const player = RecordingPlayer.start({
    ...base,
    inputs: [...base.inputs, ...inputs.map((input, seq) => ({ pos: { ...pos, seq }, input }))],
  })
  player.runTo(posAtEndOfInstant(pos.at))
  return player
}

/** Plans a goal that must be possible, and replays its inputs as part of the recording, up to `after` µs past its end. */
export function performPlan(from: RecordingPlayer, goal: PlanGoal, after = 500_000) {
  const { recording, inputsDone, sim } = from
  const result = planGoal(sim.clone(), goal)
  if (!result.ok) throw new Error(result.error.why)
  const { inputs, steps, now } = result.value
  const player = from.fork(
    { ...recording, inputs: [...recording.inputs.slice(0, inputsDone), ...inputs] },
    sim.pos,
  )
  player.runTo(posAtEndOfInstant(now + after))
  const events = player.sim.trace.since(sim.trace.length)
  return { player, inputs, steps, events }
}
