import { leaderIsFollowed } from '../../sim/script/wait-goals.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { READER } from '../../model/input/client-name.ts'
import type { Input } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import type { RecordedInput } from '../../model/recording/recording.ts'
import {
  clusterVersionOf,
  minorNameOf,
  MINORS,
  type Release,
  releaseNamed,
  type ReleaseName,
} from '../../model/releases/releases.ts'

/** A process that ends a second after its start has said all that it had to say. */
const LOOKED_AT: SimMicros = 2_000_000
/** A put is in every log, and the snapshot on every disk. */
const WRITTEN_AFTER: SimMicros = 300_000
/** The leader looks every four seconds whether the cluster's version may rise. */
const PATIENCE: SimMicros = 12_000_000

/**
 * An upgrade as the book has it: one member after the other, whoever leads last, each when the one before is back, one minor after the other. It ends
 * where a member does not come back. `sim` is played on; the answer is what was done to it. `marks`: a key is written before each, so that
 * members which take a snapshot every other entry have one.
 */
export function rollingUpgrade(sim: Simulation, to: ReleaseName, marks: boolean): readonly RecordedInput[] {
  const inputs: RecordedInput[] = []
  const act = (input: Input): void => {
    if (sim.refuses(input) !== null) return
    inputs.push({ pos: sim.pos, input })
    sim.apply(input)
  }
  const mark = (): void => {
    const leader = sim.leader()
    if (leader === null) return
    const request = { verb: 'put', key: 'upgrade', value: 'ready' } as const
    act({ kind: 'client', client: READER, request, to: [leader.name] })
    runUntil(sim, () => false, sim.pos.at + WRITTEN_AFTER)
  }
  const running = sim.members.filter(({ status }) => status === 'running').map(({ name }) => name)
  if (!runUntil(sim, () => isSettled(sim, null), sim.pos.at + PATIENCE)) return inputs
  for (const release of stepsTo(sim.config.release, to)) {
    if (marks) mark()
    const leader = sim.leader()?.name
    for (const member of running.toSorted((a, b) => Number(a === leader) - Number(b === leader))) {
      act({ kind: 'upgrade', member, release })
      runUntil(sim, () => false, sim.pos.at + LOOKED_AT)
      if (sim.member(member).status !== 'running') return inputs
      if (!runUntil(sim, () => isSettled(sim, null), sim.pos.at + PATIENCE)) return inputs
    }
    runUntil(sim, () => isSettled(sim, clusterVersionOf(release)), sim.pos.at + PATIENCE)
  }
  return inputs
}

function stepsTo(from: Release, to: ReleaseName): readonly Release[] {
  const minors = MINORS.slice(MINORS.indexOf(minorNameOf(from)) + 1, MINORS.indexOf(minorNameOf(to)) + 1)
  return minors.map((minor) => releaseNamed(minor === minorNameOf(to) ? to : minor))
}

/** Somebody leads, and who runs has applied all of it; and the cluster is of this version, unless it is null. */
function isSettled(sim: Simulation, version: string | null): boolean {
  if (!leaderIsFollowed(sim)) return false
  const commit = sim.leader()?.server?.node.status().committed ?? Infinity
  return sim.members.every(
    ({ status, server }) =>
      status !== 'running' ||
      server === null ||
      (server.applied >= commit && (version === null || server.clusterVersion === version)),
  )
}

/** False when `goal` was not reached by `deadline`. */
function runUntil(sim: Simulation, goal: () => boolean, deadline: SimMicros): boolean {
  while (!goal()) {
    const next = sim.nextAt()
    if (next === null || next > deadline) {
      sim.advanceTo(deadline)
      return goal()
    }
    sim.step()
  }
  return true
}
