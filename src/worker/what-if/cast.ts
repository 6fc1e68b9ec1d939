/** Translates the inputs of one run for another, in which other members may have the same roles. */
import { idToHex } from '../../base/id64.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import { resolveInputMembers } from '../../model/input/input-line.ts'
import type { Input, SimInputOfKind } from '../../model/input/input.ts'
import type { Name } from '../../model/name.ts'
import { newMemberPeerUrl, nextMemberName } from '../../model/recording/default-members.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'

/** The two runs at the time of an input. */
export interface RunPair {
  readonly original: Simulation
  readonly changed: Simulation
}

/**
 * An action on the original's leader goes to whoever leads the changed run, and any other goes by name. A member that
 * was hit in place of the leader is also the one that is repaired.
 */
export class Cast {
  /** The members that stand in for a former leader, until that one runs and is connected again. */
  private readonly standIns = new Map<Name, Name>()
  /** The new names of added members whose own were taken. */
  private readonly renamed = new Map<Name, Name>()
  private readonly requestNumbers = new Map<number, number>()

  /** Returns an input for the changed run, or null if it is for the leader and there is none. */
  translate(input: Input, runs: RunPair): Input | null {
    const { original, changed } = runs
    if (input.kind === 'client') return this.translateRequest(input, runs)
    if (input.kind === 'interrupt') return { ...input, request: this.requestNumbers.get(input.request) ?? 0 }
    if (input.kind === 'partition') return this.translatePartition(input, runs)
    const [leader, successor] = [original.leader()?.name, changed.leader()?.name]
    const named: Name[] = []
    const translated = resolveInputMembers(input, (name) => {
      named.push(name)
      return this.findMember(name, runs)
    })
    if (leader === undefined || !named.includes(leader)) return translated
    if (successor === undefined) return null
    // A link keeps two ends if its other member leads now.
    const swapped = named.includes(successor) ? leader : successor
    if (!this.standIns.has(leader) || !isImpaired(leader, original)) this.standIns.set(leader, successor)
    return resolveInputMembers(input, (name) => (name === successor ? swapped : this.findMember(name, runs)))
  }

  private findMember(name: Name, { original, changed }: RunPair): Name {
    const standIn = isImpaired(name, original) ? this.standIns.get(name) : undefined
    const successor = name === original.leader()?.name ? changed.leader()?.name : undefined
    return standIn ?? successor ?? this.renamed.get(name) ?? name
  }

  private translateRequest(input: SimInputOfKind<'client'>, runs: RunPair): Input {
    const { original, changed } = runs
    this.requestNumbers.set(original.requestCount + 1, changed.requestCount + 1)
    const leader = original.leader()?.name
    // A client that wants the leader asks any member while there is none.
    const contact = changed.leader() ?? changed.members.find(({ status }) => status === 'running')
    const to = input.to.map(
      (name) => (name === leader ? contact?.name : undefined) ?? this.findMember(name, runs),
    )
    const present = [...new Set(to)].filter((name) => changed.findMember(name) !== undefined)
    return {
      ...input,
      to: present.length > 0 ? present : to,
      request: this.translateChange(input.request, runs),
    }
  }

  /** A membership request names its member by an ID, which depends on the cluster. */
  private translateChange(request: ClientRequest, runs: RunPair): ClientRequest {
    const { original, changed } = runs
    if (request.verb === 'member-add') {
      if (original.findMember(request.name) !== undefined || changed.findMember(request.name) === undefined)
        return request
      const name = nextMemberName(changed.members.map((member) => member.name))
      this.renamed.set(request.name, name)
      const taken = changed.members.flatMap(({ listenPeerUrls }) => listenPeerUrls)
      return { ...request, name, peerURLs: [newMemberPeerUrl(name, taken)] }
    }
    if (
      request.verb !== 'member-remove' &&
      request.verb !== 'member-promote' &&
      request.verb !== 'member-update'
    )
      return request
    const subject = original.members.find(({ id }) => id === request.id || idToHex(id) === request.id)
    const id = subject && changed.findMember(this.findMember(subject.name, runs))?.id
    return id === undefined ? request : { ...request, id }
  }

  /** A leader that is cut off trades places with its successor. Members that the original lacks join the largest side. */
  private translatePartition({ groups }: SimInputOfKind<'partition'>, { original, changed }: RunPair): Input {
    const [leader, successor] = [original.leader()?.name, changed.leader()?.name]
    const largest = groups.reduce((best, group) => (group.length > best.length ? group : best))
    const isOnLeader = leader !== undefined && successor !== undefined && !largest.includes(leader)
    if (isOnLeader) this.standIns.set(leader, successor)
    const swap = (name: Name): Name =>
      isOnLeader && (name === leader || name === successor) ? (name === leader ? successor : leader) : name
    const sides = groups.map((group) => group.map((name) => swap(this.renamed.get(name) ?? name)))
    const names = changed.members.flatMap(({ name, membershipStatus }) =>
      membershipStatus === 'removed' ? [] : name,
    )
    const others = names.filter((name) => !sides.flat().includes(name))
    const kept = sides
      .map((side, i) => [
        ...side.filter((name) => names.includes(name)),
        ...(groups[i] === largest ? others : []),
      ])
      .filter((side) => side.length > 0)
    // With one side left, the members that it names make it invalid.
    return { kind: 'partition', groups: kept.length > 1 ? kept : groups }
  }
}

/** Returns whether a member is out of service or has lost a link. */
function isImpaired(name: Name, sim: Simulation): boolean {
  const isCutOff = sim.members.some(
    ({ name: peer }) => sim.links.isCut(name, peer) || sim.links.isCut(peer, name),
  )
  return sim.findMember(name)?.status !== 'running' || (isCutOff && sim.leader()?.name !== name)
}
