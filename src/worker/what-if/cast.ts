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
 * An action on the original's leader goes to whoever leads the changed run, and any other goes by name. A fault on the leader
 * makes the two trade places until all is repaired, so that its repair follows it, and no other fault hits the same member.
 */
export class Cast {
  /** A permutation of the changed run's names. */
  private readonly places = new Map<Name, Name>()
  /** The new names of added members whose own were taken. */
  private readonly renamed = new Map<Name, Name>()
  private readonly requestNumbers = new Map<number, number>()

  /** Returns an input for the changed run, or null if it is for the leader and there is none. */
  translate(input: Input, runs: RunPair): Input | null {
    const { original } = runs
    if (!original.members.some((one) => one.membershipStatus !== 'removed' && isImpaired(one.name, original)))
      this.places.clear()
    if (input.kind === 'client') return this.translateRequest(input, runs)
    if (input.kind === 'interrupt') return { ...input, request: this.requestNumbers.get(input.request) ?? 0 }
    if (input.kind === 'partition') return this.translatePartition(input, runs)
    const named: Name[] = []
    resolveInputMembers(input, (name) => {
      named.push(name)
      return name
    })
    const leader = original.leader()?.name
    if (leader !== undefined && named.includes(leader) && !this.followLeader(leader, runs)) return null
    return resolveInputMembers(input, (name) => this.findMember(name))
  }

  /** Gives the original's leader the place of the changed run's, unless a fault has fixed its place. False if nobody leads there. */
  private followLeader(leader: Name, { original, changed }: RunPair): boolean {
    const [place, successor] = [this.findMember(leader), changed.leader()?.name]
    if (this.places.has(place) && isImpaired(leader, original)) return true
    if (successor === undefined) return false
    const other = [...this.places].find(([, to]) => to === successor)?.[0] ?? successor
    this.places.set(other, place).set(this.renamed.get(leader) ?? leader, successor)
    return true
  }

  private findMember(name: Name): Name {
    const own = this.renamed.get(name) ?? name
    return this.places.get(own) ?? own
  }

  private translateRequest(input: SimInputOfKind<'client'>, runs: RunPair): Input {
    const { original, changed } = runs
    this.requestNumbers.set(original.requestCount + 1, changed.requestCount + 1)
    const leader = original.leader()?.name
    // A client that wants the leader asks any member while there is none.
    const contact = changed.leader() ?? changed.members.find(({ status }) => status === 'running')
    const to = input.to.map((name) => (name === leader ? contact?.name : undefined) ?? this.findMember(name))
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
    const successor = subject === original.leader() ? changed.leader() : null
    const id = subject && (successor ?? changed.findMember(this.findMember(subject.name)))?.id
    return id === undefined ? request : { ...request, id }
  }

  /** A leader that is cut off trades places with its successor. Members that the original lacks join the largest side. */
  private translatePartition({ groups }: SimInputOfKind<'partition'>, runs: RunPair): Input {
    const { original, changed } = runs
    const leader = original.leader()?.name
    const largest = groups.reduce((best, group) => (group.length > best.length ? group : best))
    if (leader !== undefined && !largest.includes(leader)) this.followLeader(leader, runs)
    const sides = groups.map((group) => group.map((name) => this.findMember(name)))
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
  return sim.findMember(name)?.status !== 'running' || isCutOff
}
