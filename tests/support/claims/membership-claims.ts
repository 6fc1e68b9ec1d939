import { configuredQuorum } from '../../../src/model/recording/config.ts'
import { quorumSize } from '../../../src/base/quorum.ts'
import { idToHex, ID_NONE, parseId64, type Id64 } from '../../../src/base/id64.ts'
import type { MembershipRequest } from '../../../src/model/input/client-request.ts'
import type { Name } from '../../../src/model/name.ts'
import { connectionsNeededToAddMember } from '../../../src/model/releases/releases.ts'
import type { TraceEventOf } from '../../../src/model/events/trace.ts'
import type { Membership } from '../../../src/etcd/server/membership/membership.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import type { ClaimCheckers } from './check.ts'
import { raftStatusOf, eventsOfStep, memberTermAtIndex } from './sim-queries.ts'
import type { ClaimCheckEvidence } from './run-observer.ts'

const STATUS_AFTER_CHANGE = {
  added: 'voter',
  'learner-added': 'learner',
  promoted: 'voter',
  removed: 'removed',
  updated: null,
} as const

/** Claim checkers for membership changes. */
export const membershipClaimCheckers = {
  configured: ({ member, index, change, subject, voters, quorum, learners, running }, seen) => {
    const { sim } = seen
    const [value, changed] = [changeAt(seen, member, index), changeSubjectAt(seen, member, index)]
    if (changed !== '' && !changed.split(' ').some((name) => name.replace('−', '') === subject)) return false
    if (!isAppliedNow(seen, member, index)) return false
    // The entry of a bootstrap member has an empty change description.
    if (value !== null && !['', 'joint', 'joint-left', change].includes(value)) return false
    const raft = raftStatusOf(sim, member)
    const standing = STATUS_AFTER_CHANGE[change]
    return (
      quorum === configuredQuorum(sim.config, voters) &&
      (raft === null || (raft.voters.length === voters && raft.learners.length === learners)) &&
      (raft === null ||
        raft.voters.filter((id) => sim.memberById(id)?.status === 'running').length === running) &&
      (standing === null || sim.member(subject).membershipStatus === standing)
    )
  },
  joint: ({ member, index, stage, voters, outgoing, auto }, seen) => {
    const { sim } = seen
    const raft = raftStatusOf(sim, member)
    if (raft === null || !isAppliedNow(seen, member, index)) return false
    if (![null, 'joint', 'joint-left'].includes(changeAt(seen, member, index))) return false
    return (
      isSame(sim, raft.voters, voters) &&
      isSame(sim, raft.votersOutgoing, outgoing) &&
      raft.autoLeave === auto &&
      (stage === 'entered') === outgoing.length > 0
    )
  },
  'member-change-rejected': (claim, seen) => {
    const {
      member,
      request,
      what,
      subject,
      voters,
      started,
      connected,
      missing,
      index,
      needs,
      needsAll = false,
      match,
      last,
      after,
      quorum,
      percent,
    } = claim
    const { sim } = seen
    const { server } = sim.member(member)
    const raft = raftStatusOf(sim, member)
    const asked = seen.requestSent(request)?.what
    const learner =
      what.verb === 'member-promote' ? raft?.progress.find(({ id }) => idToHex(id) === what.id)?.match : 0
    return (
      server?.membership.voters.length === voters &&
      new Set([...connected, ...missing]).size === voters &&
      connected.length + missing.length === voters &&
      index === (seen.entryOf(request)?.index ?? 0) &&
      connected.every((name) => !isNotConnectedLongEnough(sim, member, name)) &&
      missing.every((name) => isNotConnectedLongEnough(sim, member, name)) &&
      needs === connectionsNeededToAddMember(server.options.etcd, voters) &&
      needsAll === (connectionsNeededToAddMember(server.options.etcd, 5) === 5) &&
      started <= voters + 1 &&
      (learner ?? 0) === match &&
      percent === Math.floor((match * 100) / Math.max(1, last)) &&
      quorum === quorumSize(after) &&
      after === votersAfter(what, server.membership) &&
      raft?.lastIndex === last &&
      JSON.stringify(asked) === JSON.stringify(what) &&
      subject ===
        (what.verb === 'member-add' ? what.name : 'id' in what ? nameOfHex(sim, what.id) : subject) &&
      verifyReason(claim, sim)
    )
  },
} satisfies Partial<ClaimCheckers>

/** Returns whether the member applied the entry in the step that just ran. */
function isAppliedNow({ sim }: ClaimCheckEvidence, member: Name, index: number): boolean {
  return eventsOfStep(sim.pos, sim).some(
    (event) => event.kind === 'applied' && event.member === member && event.index === index,
  )
}

/**
 * Returns the kind of membership change in the entry at an index: 'none' for another kind of entry, or null if it was
 * never observed.
 */
function changeAt(seen: ClaimCheckEvidence, member: Name, index: number): string | null {
  const entry = seen.entryWritten(index, memberTermAtIndex(seen.sim, member, index), member)
  return entry === undefined ? null : entry.kind === 'conf-change' ? entry.value : 'none'
}

/** Returns the members that the entry at an index changes, or '' if it does not name any. */
function changeSubjectAt(seen: ClaimCheckEvidence, member: Name, index: number): string {
  return seen.entryWritten(index, memberTermAtIndex(seen.sim, member, index), member)?.subject ?? ''
}

function votersAfter(what: MembershipRequest, { voters }: Membership): number {
  if (what.verb === 'member-remove') return voters.filter(({ id }) => idToHex(id) !== what.id).length
  return (
    voters.length + (what.verb === 'member-promote' || (what.verb === 'member-add' && !what.learner) ? 1 : 0)
  )
}

function isSame(sim: Simulation, ids: readonly Id64[], names: readonly Name[]): boolean {
  return ids.length === names.length && ids.every((id) => names.includes(sim.memberById(id)?.name ?? ''))
}

type RejectionEvent = TraceEventOf<'member-change-rejected'>

function verifyReason(
  { member, what, reason, voters, after, started, connected, needs, match, last }: RejectionEvent,
  sim: Simulation,
): boolean {
  const known =
    'id' in what ? sim.member(member).server?.membership.member(parseId64(what.id) ?? ID_NONE) : undefined
  const members = sim.member(member).server?.membership.members ?? []
  const urls = 'peerURLs' in what ? what.peerURLs : []
  switch (reason) {
    case 'not-enough-started':
      return after === 0 || started < quorumSize(after)
    case 'unhealthy':
      return what.verb === 'member-remove'
        ? connected.length - 1 < quorumSize(after)
        : connected.length < needs
    case 'learner-not-ready':
      return what.verb === 'member-promote' && match * 100 < last * 90
    case 'not-a-learner':
      return known?.isLearner === false
    case 'not-found':
      return 'id' in what && known === undefined
    case 'id-exists':
      return members.length > 0
    case 'peer-url-exists':
      return members.some((one) => one !== known && one.peerURLs.some((url) => urls.includes(url)))
    case 'too-many-learners':
      return members.some(({ isLearner }) => isLearner)
    case 'removed-all':
      return voters === 1
  }
}

/**
 * Returns whether a peer is disconnected, or has been connected for less than the 5 s that etcd requires on the
 * member's own clock.
 */
function isNotConnectedLongEnough(sim: Simulation, member: Name, other: Name): boolean {
  const since = sim.connectedSince(member, other)
  const { clock } = sim.member(member)
  return (
    member !== other &&
    (since === null || clock.toLocalTime(sim.pos.at) - clock.toLocalTime(since) <= 5_000_000)
  )
}

function nameOfHex(sim: Simulation, hex: string): Name {
  return sim.memberById(parseId64(hex) ?? ID_NONE)?.name ?? hex
}
