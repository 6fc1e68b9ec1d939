import type { Rng } from '../../../src/base/rng.ts'
import { idToHex } from '../../../src/base/id64.ts'
import type { SimMember } from '../../../src/sim/cluster/member.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import type { MembershipRequest } from '../../../src/model/input/client-request.ts'
import type { Name } from '../../../src/model/name.ts'
import type { Input } from '../../../src/model/input/input.ts'
import { findIdleClient } from './chaos.ts'

/** The ways to tamper with a member's disk, while it runs or after it is down. */
const KINDS = ['wipe', 'restore-dir', 'fsync-lies'] as const

/**
 * Tampers with one disk at a time while the cluster is healthy, then follows etcd's documented procedure: remove the
 * member and re-add it with an empty disk before restarting it. No invariant may be violated.
 */
export class DiskTamperer {
  private readonly rng: Rng
  private victim: { readonly name: Name; readonly kind: (typeof KINDS)[number] } | null = null

  constructor(rng: Rng) {
    this.rng = rng
  }

  /** Returns the next input, or null if there is nothing to do yet. */
  next(sim: Simulation): Input | null {
    const replaced = sim.members.find(({ diskTampered }) => diskTampered)
    if (replaced !== undefined) {
      this.victim = null
      return nextReplacementInput(sim, replaced)
    }
    if (this.victim !== null) return this.tamper(sim)
    const voters = sim.members.filter(({ membershipStatus }) => membershipStatus === 'voter')
    const committed = sim.leader()?.server?.node.status().committed ?? Infinity
    // A newly added member runs but has no data yet, so losing another disk would lose the majority's copies.
    const isHealthy =
      voters.length >= 3 &&
      voters.every(({ status, server }) => status === 'running' && (server?.durableIndex ?? 0) >= committed)
    if (!isHealthy || !this.rng.chance(1, 4)) return null
    this.victim = { name: this.rng.pick(voters).name, kind: this.rng.pick(KINDS) }
    const { name, kind } = this.victim
    return kind === 'restore-dir' ? { kind: 'copy-dir', member: name, as: name } : null
  }

  private tamper(sim: Simulation): Input | null {
    if (this.victim === null) return null
    const { name: member, kind } = this.victim
    if (kind === 'fsync-lies') return { kind, member, lies: true }
    if (sim.member(member).status !== 'down') return { kind: 'crash', member }
    return kind === 'wipe' ? { kind, member } : { kind, member, copy: member }
  }
}

/** Returns the next input in replacing a member whose disk was tampered with, or null to wait. */
function nextReplacementInput(
  sim: Simulation,
  { name, id, status, membershipStatus, unstarted, disk }: SimMember,
): Input | null {
  if (status !== 'down') return { kind: 'crash', member: name }
  if (unstarted)
    return disk.paths().length > 0 ? { kind: 'wipe', member: name } : { kind: 'start', member: name }
  const leader = sim.leader()
  const client = findIdleClient(sim)
  const isChangePending = sim.clients.some(({ requests }) =>
    requests.some(({ state, what }) => state === 'waiting' && what.verb.startsWith('member-')),
  )
  if (leader === null || client === null || isChangePending) return null
  const peerURLs = sim.config.initialCluster.find((one) => one.name === name)?.peerURLs ?? []
  const request: MembershipRequest =
    membershipStatus === 'removed'
      ? { verb: 'member-add', name, peerURLs, learner: false }
      : { verb: 'member-remove', id: idToHex(id) }
  return { kind: 'client', client, to: [leader.name], request }
}
