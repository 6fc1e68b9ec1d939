import type { TraceEvent } from '../../src/model/events/trace.ts'
import type { Input } from '../../src/model/input/input.ts'
import type { Name } from '../../src/model/name.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { DemoGoal, PlanGoal } from '../../src/model/steps/plan.ts'
import type { ClusterConfig } from '../../src/model/recording/config.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import type { DemoId } from '../../src/model/steps/demos.ts'
import type { Step } from '../../src/model/steps/step.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { planDemo } from '../../src/worker/plan/demos/plan-demo.ts'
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

export function demoGoal(id: DemoId, { isWhatIf = false, inside = null as Name | null } = {}): DemoGoal {
  return { kind: 'demo', id, isWhatIf, inside }
}

/** Plans a goal that must be possible, and replays its inputs as part of the recording, up to `after` µs past its end. */
export function performPlan(from: RecordingPlayer, goal: PlanGoal, after = 500_000) {
  const { recording, inputsDone, sim } = from
  const result = goal.kind === 'demo' ? planDemo(sim.clone(), goal) : planGoal(sim.clone(), goal)
  if (!result.ok) throw new Error(result.error.why)
  const { inputs, steps, whatIf, now } = result.value
  const player = from.fork(
    { ...recording, inputs: [...recording.inputs.slice(0, inputsDone), ...inputs] },
    sim.pos,
  )
  player.runTo(posAtEndOfInstant(now + after))
  const events = player.sim.trace.since(sim.trace.length)
  /** Returns the events that happen, or are still held, during a step. */
  const eventsOf = ({ from: start, to }: Step): readonly TraceEvent[] =>
    events.filter(({ at }) => at >= Math.floor(start.at) && at <= to.at)
  return { player, inputs, steps, whatIf, events, eventsOf }
}
