import { RecordingPlayer } from '../../sim/cluster/player.ts'
import type { StillFrame } from '../../model/protocol/view/guide.ts'
import { comparePos, type Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { WriteOutcomeIndex } from '../../model/explain/write-outcomes.ts'
import { LogEntryCatalog } from '../views/entry-catalog.ts'
import { buildRecentFlightViews } from '../views/flight.ts'
import { buildWorldFromSim } from '../views/world.ts'

interface Moments {
  readonly runs: readonly { readonly recording: Recording }[]
  readonly steps: readonly { readonly run: number; readonly pos: Pos }[]
}

/** Returns a still frame for each story step, in order. Plays each run only once. */
export function buildStoryStillFrames({ runs, steps }: Moments): readonly StillFrame[] {
  const stills = new Map<number, StillFrame>()
  for (const [runIndex, { recording }] of runs.entries()) {
    const own = steps
      .flatMap(({ run, pos }, step) => (run === runIndex ? [{ step, pos }] : []))
      .sort((a, b) => comparePos(a.pos, b.pos))
    const player = RecordingPlayer.start(recording)
    const outcomes = new WriteOutcomeIndex()
    const entries = new LogEntryCatalog()
    let traced = 0
    for (const { step, pos } of own) {
      player.runTo(pos, (sim) => {
        for (const event of sim.trace.since(traced)) {
          outcomes.observe(event)
          entries.observe(event, sim)
        }
        traced = sim.trace.length
      })
      const { sim } = player
      const world = buildWorldFromSim(sim, { violations: [], checkers: 0, outcomes })
      stills.set(step, {
        world,
        flights: buildRecentFlightViews(sim),
        entries: [...entries.all],
        at: pos.at,
        electionMs: recording.config.electionMs,
      })
    }
  }
  return steps.flatMap((_, step) => stills.get(step) ?? [])
}
