import { hasStableLeader } from '../../../sim/script/wait-goals.ts'
import type { Simulation } from '../../../sim/cluster/simulation.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { Input } from '../../../model/input/input.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { RecordedInput } from '../../../model/recording/recording.ts'
import {
  clusterVersionOf,
  minorVersionOf,
  MINOR_VERSIONS,
  type EtcdRelease,
  resolveRelease,
  type ReleaseName,
} from '../../../model/releases/releases.ts'

/** Time to watch an upgraded member, enough for it to restart and exit if it is going to fail. */
const RESTART_WAIT: SimMicros = 2_000_000
/** Time for a put to reach every log and its snapshot every disk. */
const WRITE_WAIT: SimMicros = 300_000
/**
 * Time to wait for the cluster to settle. The leader checks every four seconds whether the cluster version can rise.
 */
const SETTLE_TIMEOUT: SimMicros = 12_000_000

/**
 * Performs a rolling upgrade as etcd documents it: one minor release and one member at a time, leader last, stopping if
 * a member does not come back. Mutates `sim` and returns the inputs applied. `writeFirst` writes a key before each
 * release, so that members that snapshot every other entry have a snapshot.
 */
export function simulateRollingUpgrade(
  sim: Simulation,
  to: ReleaseName,
  writeFirst: boolean,
): readonly RecordedInput[] {
  const inputs: RecordedInput[] = []
  const act = (input: Input): void => {
    if (sim.validate(input) !== null) return
    inputs.push({ pos: sim.pos, input })
    sim.apply(input)
  }
  const writeKey = (): void => {
    const leader = sim.leader()
    if (leader === null) return
    const request = { verb: 'put', key: 'upgrade', value: 'ready' } as const
    act({ kind: 'client', client: USER_CLIENT_NAME, request, to: [leader.name] })
    runUntil(sim, () => false, sim.pos.at + WRITE_WAIT)
  }
  const running = sim.members.filter(({ status }) => status === 'running').map(({ name }) => name)
  if (!runUntil(sim, () => isSettled(sim, null), sim.pos.at + SETTLE_TIMEOUT)) return inputs
  for (const release of upgradePath(sim.config.release, to)) {
    if (writeFirst) writeKey()
    const leader = sim.leader()?.name
    for (const member of running.toSorted((a, b) => Number(a === leader) - Number(b === leader))) {
      act({ kind: 'upgrade', member, release })
      runUntil(sim, () => false, sim.pos.at + RESTART_WAIT)
      if (sim.member(member).status !== 'running') return inputs
      if (!runUntil(sim, () => isSettled(sim, null), sim.pos.at + SETTLE_TIMEOUT)) return inputs
    }
    runUntil(sim, () => isSettled(sim, clusterVersionOf(release)), sim.pos.at + SETTLE_TIMEOUT)
  }
  return inputs
}

function upgradePath(from: EtcdRelease, to: ReleaseName): readonly EtcdRelease[] {
  const minors = MINOR_VERSIONS.slice(
    MINOR_VERSIONS.indexOf(minorVersionOf(from)) + 1,
    MINOR_VERSIONS.indexOf(minorVersionOf(to)) + 1,
  )
  return minors.map((minor) => resolveRelease(minor === minorVersionOf(to) ? to : minor))
}

/**
 * Returns true if there is a leader, all running members have applied its commit index, and the cluster is at `version`
 * (unless null).
 */
function isSettled(sim: Simulation, version: string | null): boolean {
  if (!hasStableLeader(sim)) return false
  const commit = sim.leader()?.server?.node.status().committed ?? Infinity
  return sim.members.every(
    ({ status, server }) =>
      status !== 'running' ||
      server === null ||
      (server.applied >= commit && (version === null || server.clusterVersion === version)),
  )
}

/** Steps until `goal` holds. Returns false if it does not by `deadline`. */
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
