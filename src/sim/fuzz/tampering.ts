import type { Rng } from '../../base/rng.ts'
import { hexOf } from '../../base/id64.ts'
import type { SimMember } from '../cluster/member.ts'
import type { Simulation } from '../cluster/simulation.ts'
import type { MemberRequest } from '../../model/input/client-request.ts'
import type { Input, Name } from '../../model/input/input.ts'
import { idleClient } from './chaos.ts'

/** What somebody does to the disk of a member, while it runs or once it is down. */
const KINDS = ['wipe', 'put-back', 'fsync-lies'] as const

/**
 * Somebody tampers with a disk, and does what the book says: the member is removed, and added anew on an empty disk, before a process
 * runs there again. One at a time, and while everybody else is well: then no promise may break.
 */
export class Tampering {
  private victim: { readonly name: Name; readonly kind: (typeof KINDS)[number] } | null = null

  constructor(private readonly rng: Rng) {}

  /** The next step, when it is time for one. */
  next(sim: Simulation): Input | null {
    const replaced = sim.members.find(({ untrue }) => untrue)
    if (replaced !== undefined) {
      this.victim = null
      return replace(sim, replaced)
    }
    if (this.victim !== null) return this.harm(sim)
    const voters = sim.members.filter(({ standing }) => standing === 'voter')
    const committed = sim.leader()?.server?.node.status().committed ?? Infinity
    // Who was just added runs, and has nothing yet: with another disk the majority's copies would be gone.
    const isWell =
      voters.length >= 3 &&
      voters.every(({ status, server }) => status === 'running' && (server?.durable ?? 0) >= committed)
    if (!isWell || !this.rng.chance(1, 4)) return null
    this.victim = { name: this.rng.pick(voters).name, kind: this.rng.pick(KINDS) }
    const { name, kind } = this.victim
    return kind === 'put-back' ? { kind: 'copy-dir', member: name, as: name } : null
  }

  private harm(sim: Simulation): Input | null {
    if (this.victim === null) return null
    const { name: member, kind } = this.victim
    if (kind === 'fsync-lies') return { kind, member, lies: true }
    if (sim.member(member).status !== 'down') return { kind: 'crash', member }
    return kind === 'wipe' ? { kind, member } : { kind, member, copy: member }
  }
}

/** What brings a member back whose disk cannot be trusted any more. */
function replace(sim: Simulation, { name, id, status, standing, unstarted, disk }: SimMember): Input | null {
  if (status !== 'down') return { kind: 'crash', member: name }
  if (unstarted)
    return disk.paths().length > 0 ? { kind: 'wipe', member: name } : { kind: 'start', member: name }
  const leader = sim.leader()
  const client = idleClient(sim)
  const isAsked = sim.clients.some(({ requests }) =>
    requests.some(({ state, what }) => state === 'waiting' && what.verb.startsWith('member-')),
  )
  if (leader === null || client === null || isAsked) return null
  const peerURLs = sim.config.initialCluster.find((one) => one.name === name)?.peerURLs ?? []
  const request: MemberRequest =
    standing === 'removed'
      ? { verb: 'member-add', name, peerURLs, learner: false }
      : { verb: 'member-remove', id: hexOf(id) }
  return { kind: 'client', client, to: [leader.name], request }
}
