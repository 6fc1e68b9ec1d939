import { quorumIn } from '../../../src/model/recording/quorum-in.ts'
import { quorumOf } from '../../../src/base/quorum.ts'
import { hexOf, ID_NONE, parseId64, type Id64 } from '../../../src/base/id64.ts'
import type { MemberRequest } from '../../../src/model/input/client-request.ts'
import type { Name } from '../../../src/model/input/input.ts'
import { connectedToAdd } from '../../../src/model/releases/releases.ts'
import type { TraceOf } from '../../../src/model/events/trace.ts'
import type { Membership } from '../../../src/etcd/server/membership/membership.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import type { Holds } from './check.ts'
import { raftOf, stepOf, termAt } from './raft-of.ts'
import type { Seen } from './witness.ts'

const STANDING = {
  added: 'voter',
  'learner-added': 'learner',
  promoted: 'voter',
  removed: 'removed',
  updated: null,
} as const

/** Who belongs to the cluster. */
export const ofMembers = {
  configured: ({ member, index, change, subject, voters, quorum, learners }, seen) => {
    const { sim } = seen
    const [value, changed] = [changeAt(seen, member, index), changedAt(seen, member, index)]
    if (changed !== '' && !changed.split(' ').some((name) => name.replace('−', '') === subject)) return false
    if (!isAppliedNow(seen, member, index)) return false
    // A member of the boot is there without a word.
    if (value !== null && !['', 'joint', 'joint-left', change].includes(value)) return false
    const raft = raftOf(sim, member)
    const standing = STANDING[change]
    return (
      quorum === quorumIn(sim.config, voters) &&
      (raft === null || (raft.voters.length === voters && raft.learners.length === learners)) &&
      (standing === null || sim.member(subject).standing === standing)
    )
  },
  joint: ({ member, index, stage, voters, outgoing, auto }, seen) => {
    const { sim } = seen
    const raft = raftOf(sim, member)
    if (raft === null || !isAppliedNow(seen, member, index)) return false
    if (![null, 'joint', 'joint-left'].includes(changeAt(seen, member, index))) return false
    return (
      isSame(sim, raft.voters, voters) &&
      isSame(sim, raft.votersOutgoing, outgoing) &&
      raft.autoLeave === auto &&
      (stage === 'entered') === outgoing.length > 0
    )
  },
  'member-refused': (claim, seen) => {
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
      match,
      last,
      after,
      quorum,
      percent,
    } = claim
    const { sim } = seen
    const { server } = sim.member(member)
    const raft = raftOf(sim, member)
    const asked = seen.asked(request)?.what
    const learner =
      what.verb === 'member-promote' ? raft?.progress.find(({ id }) => hexOf(id) === what.id)?.match : 0
    return (
      server?.membership.voters.length === voters &&
      new Set([...connected, ...missing]).size === voters &&
      connected.length + missing.length === voters &&
      index === (seen.entryOf(request)?.index ?? 0) &&
      connected.every((name) => !isFresh(sim, member, name)) &&
      missing.every((name) => isFresh(sim, member, name)) &&
      needs === connectedToAdd(server.options.etcd, voters) &&
      started <= voters + 1 &&
      (learner ?? 0) === match &&
      percent === Math.floor((match * 100) / Math.max(1, last)) &&
      quorum === quorumOf(after) &&
      after === votersAfter(what, server.membership) &&
      raft?.lastIndex === last &&
      JSON.stringify(asked) === JSON.stringify(what) &&
      subject ===
        (what.verb === 'member-add' ? what.name : 'id' in what ? nameOfHex(sim, what.id) : subject) &&
      reasonHolds(claim, sim)
    )
  },
} satisfies Partial<Holds>

/** Whether the member applied the entry in the step that was just done. */
function isAppliedNow({ sim }: Seen, member: Name, index: number): boolean {
  return stepOf(sim.pos, sim).some(
    (event) => event.kind === 'applied' && event.member === member && event.index === index,
  )
}

/** What the entry there changes of the members; 'none' for an entry of another kind, null where it was never seen. */
function changeAt(seen: Seen, member: Name, index: number): string | null {
  const entry = seen.written(index, termAt(seen.sim, member, index), member)
  return entry === undefined ? null : entry.kind === 'conf-change' ? entry.value : 'none'
}

/** Whom the entry there changes; '' where it does not say. */
function changedAt(seen: Seen, member: Name, index: number): string {
  return seen.written(index, termAt(seen.sim, member, index), member)?.subject ?? ''
}

function votersAfter(what: MemberRequest, { voters }: Membership): number {
  if (what.verb === 'member-remove') return voters.filter(({ id }) => hexOf(id) !== what.id).length
  return (
    voters.length + (what.verb === 'member-promote' || (what.verb === 'member-add' && !what.learner) ? 1 : 0)
  )
}

function isSame(sim: Simulation, ids: readonly Id64[], names: readonly Name[]): boolean {
  return ids.length === names.length && ids.every((id) => names.includes(sim.memberById(id)?.name ?? ''))
}

type Refused = TraceOf<'member-refused'>

function reasonHolds(
  { member, what, reason, voters, after, started, connected, needs, match, last }: Refused,
  sim: Simulation,
): boolean {
  const known =
    'id' in what ? sim.member(member).server?.membership.member(parseId64(what.id) ?? ID_NONE) : undefined
  const members = sim.member(member).server?.membership.members ?? []
  const urls = 'peerURLs' in what ? what.peerURLs : []
  switch (reason) {
    case 'not-enough-started':
      return after === 0 || started < quorumOf(after)
    case 'unhealthy':
      return what.verb === 'member-remove' ? connected.length - 1 < quorumOf(after) : connected.length < needs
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

/** Not connected, or not for the five seconds of its own clock that etcd wants. */
function isFresh(sim: Simulation, member: Name, other: Name): boolean {
  const since = sim.connectedSince(member, other)
  const { clock } = sim.member(member)
  return member !== other && (since === null || clock.shows(sim.pos.at) - clock.shows(since) <= 5_000_000)
}

function nameOfHex(sim: Simulation, hex: string): Name {
  return sim.memberById(parseId64(hex) ?? ID_NONE)?.name ?? hex
}
