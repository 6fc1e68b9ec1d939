import { quorumIn } from '../../../src/model/recording/quorum-in.ts'
import { quorumOf } from '../../../src/base/quorum.ts'
import { ID_NONE } from '../../../src/base/id64.ts'
import type { ClaimOf, Count, EntryStands, Fact } from '../../../src/model/claims/claim.ts'
import type { Name } from '../../../src/model/input/input.ts'
import type { RaftStatus } from '../../../src/etcd/raft/status.ts'
import type { SimMember } from '../../../src/sim/cluster/member.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import { isCovered, nameOf, raftOf, settledTerm, termAt } from './raft-of.ts'
import type { Seen } from './witness.ts'

type FactHolds = { readonly [K in Fact['kind']]: (claim: ClaimOf<K>, seen: Seen) => boolean }

/** What is said beside the events. Each is counted anew from the simulation: nothing here asks a view of the page. */
export const ofFacts: FactHolds = {
  entry: entryHolds,
  calm: (claim, { sim }) => {
    switch (claim.state) {
      case 'no-quorum':
        return halvesOf(sim).some(
          (names) =>
            names.length === claim.voters &&
            quorumIn(sim.config, names.length) === claim.quorum &&
            names.filter((name) => runs(sim, name)).length === claim.running &&
            claim.running < claim.quorum,
        )
      case 'apart':
        return halvesOf(sim).some(
          (names, _, halves) =>
            names.length === claim.voters &&
            quorumIn(sim.config, names.length) === claim.quorum &&
            claim.together < claim.quorum &&
            mostTogether(sim, names, halves.flat()) === claim.together,
        )
      case 'led':
        return (
          sim.leader()?.name === claim.leader &&
          raftOf(sim, claim.leader)?.term === claim.term &&
          halvesOf(sim).every(
            (names) => followersOf(sim, claim.leader, names) >= quorumIn(sim.config, names.length),
          ) &&
          !isStuck(sim.member(claim.leader)) &&
          JSON.stringify(claim.believers) === JSON.stringify(believersOf(sim))
        )
      case 'stuck':
        return (
          sim.leader()?.name === claim.leader &&
          raftOf(sim, claim.leader)?.term === claim.term &&
          isStuck(sim.member(claim.leader))
        )
      case 'lonely':
        return (
          sim.leader()?.name === claim.leader &&
          raftOf(sim, claim.leader)?.term === claim.term &&
          halvesOf(sim).some(
            (names) =>
              names.length === claim.voters &&
              quorumIn(sim.config, names.length) === claim.quorum &&
              followersOf(sim, claim.leader, names) === claim.followers &&
              claim.followers < claim.quorum,
          )
        )
      case 'asked':
        return (
          sim.leader() === null &&
          claim.candidates.length > 0 &&
          claim.candidates.join() === candidatesOf(sim).join()
        )
      case 'waiting':
        return (
          sim.leader() === null &&
          candidatesOf(sim).length === 0 &&
          claim.stuck.join() ===
            sim.members
              .filter((one) => one.status === 'running' && isStuck(one))
              .map(({ name }) => name)
              .join()
        )
    }
  },
  sends: ({ member, peer, state, match, next, paused, inflight, most }, { sim }) => {
    const known = raftOf(sim, member)?.progress.find(({ id }) => nameOf(sim, id) === peer)
    return (
      known?.state === state &&
      known.match === match &&
      known.next === next &&
      known.paused === paused &&
      known.inflight === inflight &&
      sim.config.maxInflightMsgs === most
    )
  },
  count: countHolds,
  reached: ({ leader, logs, place, to }, { sim }) => {
    const raft = raftOf(sim, leader)
    const server = sim.member(leader).server
    if (raft === null || server === null) return false
    const known = raft.voters
      .map((id) =>
        id === raft.id ? server.durable : (raft.progress.find((peer) => peer.id === id)?.match ?? 0),
      )
      .sort((a, b) => b - a)
    return known.join() === logs.join() && known[place - 1] === to && place === raft.quorum
  },
  'timer-restarted': ({ member }, { sim, before }) => {
    const [was, is] = [before(member).raft, raftOf(sim, member)]
    return is?.electionElapsed === 0 && was !== null && was.term < is.term
  },
  'left-open': ({ member, from, to, term }, { sim, committed }) =>
    // All of its last term that nobody has committed.
    from > Math.max(committed.known, raftOf(sim, member)?.committed ?? 0) &&
    (from - 1 === committed.known || termAt(sim, member, from - 1) !== term) &&
    raftOf(sim, member)?.lastIndex === to &&
    termAt(sim, member, from) === term &&
    termAt(sim, member, to) === term,
  waited: ({ request, client, to, micros }, seen) => {
    const sent = seen.asked(request)
    return sent?.client === client && sent.to === to && seen.sim.pos.at - sent.at === micros
  },
  running: ({ running, voters }, { sim }) =>
    halvesOf(sim).some(
      (names) => names.length === voters && names.filter((name) => runs(sim, name)).length === running,
    ),
  handover: ({ to, match, last }, { sim }) => {
    const raft = raftOf(sim, sim.leader()?.name ?? '')
    return (
      raft?.lastIndex === last &&
      nameOf(sim, raft.leadTransferee) === to &&
      raft.progress.find(({ id }) => nameOf(sim, id) === to)?.match === match
    )
  },
  'read-waits': ({ member, applied }, { sim }) => sim.member(member).server?.applied === applied,
  'loop-stuck': ({ member }, { sim }) => isStuck(sim.member(member)),
  replaced: ({ member, by, term }, { sim }) =>
    believersOf(sim).includes(member) && sim.leader()?.name === by && raftOf(sim, by)?.term === term,
  'own-clock': ({ member, percent }, { sim }) => sim.member(member).clock.percent === percent,
  'passed-on': ({ request, member, to, lost }, seen) => {
    const was = seen.passedOn(request)
    return was?.member === member && was.to === to && was.lost === lost
  },
  write: ({ request, stands, index, term, members }, seen) => {
    const { sim, committed } = seen
    const isCommitted = committed.term(index) === term && index > 0
    const has = sim.members
      .filter(({ name }) => index > 0 && !isCommitted && termAt(sim, name, index) === term)
      .map(({ name }) => name)
    const entry = seen.entryOf(request)
    const isOwn = entry === null ? index === 0 : entry.index === index && entry.term === term
    const now = isCommitted ? 'committed' : has.length > 0 ? 'uncommitted' : 'nowhere'
    return isOwn && now === stands && has.join() === members.join()
  },
  'dropped-write': ({ request, member, why, to }, seen) => {
    const was = seen.droppedBy(request)
    return was?.member === member && was.why === why && was.to === to
  },
  /** Of later: held against what the run has committed in the end. */
  came: (claim, { end }) => hasCome(claim, end),
}

/** Whether that had become of a write by the moment of `seen`. Where what is committed can be lost, it may be otherwise later. */
export function hasCome(
  { request, came, index, term, revision, leader, leaderTerm }: ClaimOf<'came'>,
  seen: Seen,
): boolean {
  const entry = seen.entryOf(request)
  const stands = seen.committed.term(index)
  return (
    entry?.index === index &&
    entry.term === term &&
    stands === leaderTerm &&
    (came === 'committed') === (stands === term) &&
    (came !== 'committed' || revisionMadeBy(index, seen) === revision) &&
    seen.leaderOf(leaderTerm) === leader
  )
}

/** 0 for an entry that changed no key. */
export function revisionMadeBy(index: number, seen: Seen): number {
  const [before, after] = [seen.revisionOf(index - 1), seen.revisionOf(index)]
  return before === after ? 0 : (after ?? 0)
}

function entryHolds(claim: EntryStands, seen: Seen): boolean {
  const {
    index,
    term,
    fate,
    other,
    holders,
    buffered,
    applied,
    voters,
    quorum,
    lacks,
    leader,
    leaderTerm,
    counted,
    reach,
    joint,
  } = claim
  const { sim } = seen
  const settled = settledTerm(seen, index)
  const known = leader === null ? null : raftOf(sim, leader)
  const isOpen = settled === 0 && seen.lostTo(index, term) === null
  const halves = (isOpen && known !== null ? ownHalvesOf(sim, known) : null) ?? halvesOf(sim)
  const all = sim.members.map(({ name }) => name).filter((name) => halves.flat().includes(name))
  const having = all.filter((name) => hasIt(sim, name, index, term, settled))
  const stored = having.filter((name) => stores(sim, name, index, term))
  const havingApplied = sim.members
    .map(({ name }) => name)
    .filter(
      (name) => hasIt(sim, name, index, term, settled) && (sim.member(name).server?.applied ?? 0) >= index,
    )
  const heard = (name: Name): boolean =>
    name === leader
      ? (sim.member(name).server?.durable ?? 0) >= index
      : (known?.progress.find(({ id }) => nameOf(sim, id) === name)?.match ?? 0) >= index
  const isSettled = settled !== 0
  return (
    holders.join() === stored.join() &&
    buffered.join() === having.filter((name) => !stored.includes(name)).join() &&
    applied.join() === havingApplied.join() &&
    (joint === null
      ? all.length === voters &&
        quorumIn(sim.config, voters) === quorum &&
        lacks === Math.max(0, quorum - stored.length)
      : jointHolds(joint, stored, halves, sim)) &&
    (leader === null ||
      (known?.role === 'leader' && known.term === leaderTerm && termAt(sim, leader, index) === term)) &&
    counted.join() === (leader === null ? '' : all.filter(heard).join()) &&
    reach === (leader === null ? 0 : all.filter((name) => isReached(sim, leader, name)).length) &&
    fateHolds()
  )

  function fateHolds(): boolean {
    const lostTo = settled === term ? null : seen.lostTo(index, term)
    if (lostTo !== null || fate === 'lost')
      return fate === 'lost' && other?.leader === lostTo?.leader && other?.term === lostTo?.term
    if (fate === 'committed' || fate === 'struck') {
      if (!isSettled || (fate === 'committed') !== (settled === term)) return false
      return (
        fate === 'committed' ||
        (other?.term === settled && seen.isMaker(other.leader, { index, term: settled }))
      )
    }
    if (isSettled) return false
    const top = sim.leader()
    switch (fate) {
      case 'counting':
        return known?.term === term && (joint !== null || Math.max(stored.length, counted.length) < quorum)
      case 'unheard':
        return (
          known?.term === term && (joint !== null || (stored.length >= quorum && counted.length < quorum))
        )
      case 'outrun':
        return (
          known?.term === term &&
          known.progress.some(
            ({ id, match }) =>
              match > known.lastIndex ||
              termAt(sim, sim.nameOf(id), match) !== termAt(sim, sim.nameOf(known.id), match),
          )
        )
      case 'old-term':
        return known !== null && known.term > term
      case 'rivalled':
        return (
          top?.name === other?.leader &&
          raftOf(sim, top?.name ?? '')?.term === other?.term &&
          termAt(sim, top?.name ?? '', index) !== term
        )
      case 'leaderless':
        return leader === null
    }
  }
}

function jointHolds(
  { now, old }: NonNullable<EntryStands['joint']>,
  stored: readonly Name[],
  halves: readonly (readonly Name[])[],
  sim: Simulation,
): boolean {
  return [now, old].every(({ held, voters, quorum }, i) => {
    const names = halves[i] ?? []
    return (
      names.length === voters &&
      quorumIn(sim.config, voters) === quorum &&
      names.filter((name) => stored.includes(name)).length === held
    )
  })
}

function countHolds({ of, by, pips, quorum, index }: Count, { sim }: Seen): boolean {
  const raft = by === null ? null : raftOf(sim, by)
  const acked = (name: Name): boolean => {
    const { status, server } = sim.member(name)
    switch (of) {
      case 'votes':
        return true
      case 'processes':
        return status === 'running'
      case 'connections':
        return name === by || sim.connectedSince(by ?? '', name) !== null
      case 'logs':
      case 'disks':
        if (raft === null) return storedTo(sim, name) >= index
        return name === by
          ? (server?.durable ?? 0) >= index
          : (raft.progress.find(({ id }) => nameOf(sim, id) === name)?.match ?? 0) >= index
    }
  }
  const needed = of === 'connections' ? quorumOf(pips.length) : quorumIn(sim.config, pips.length)
  // Whoever counts goes by the voters that it knows itself.
  const isOwn = (ids: RaftStatus['voters']): boolean =>
    ids.length === pips.length && pips.every(({ name }) => ids.some((id) => nameOf(sim, id) === name))
  if (of !== 'connections' && raft !== null && ![raft.voters, raft.votersOutgoing].some(isOwn)) return false
  return quorum === needed && pips.every(({ name, state }) => state !== 'acked' || acked(name))
}

function candidatesOf(sim: Simulation): readonly Name[] {
  const isAsking = ({ name, status }: SimMember): boolean =>
    status === 'running' && ['candidate', 'pre-candidate'].includes(raftOf(sim, name)?.role ?? '')
  return sim.members.filter(isAsking).map(({ name }) => name)
}

/** Its loop waits for an fsync for longer than from one heartbeat to the next. */
function isStuck({ server, sync, tickMicros }: SimMember): boolean {
  return server?.saving != null && sync !== null && sync.doneAt - sync.startedAt > tickMicros
}

function believersOf(sim: Simulation): readonly Name[] {
  const leader = sim.leader()
  return sim.members
    .filter((member) => member !== leader && member.server?.isLeader === true)
    .map(({ name }) => name)
}

/** Of these, who runs and names the leader in its term as its own, itself included. */
function followersOf(sim: Simulation, leader: Name, names: readonly Name[]): number {
  const term = raftOf(sim, leader)?.term
  return names.filter((name) => {
    const raft = runs(sim, name) ? raftOf(sim, name) : null
    return raft?.term === term && nameOf(sim, raft?.lead ?? ID_NONE) === leader
  }).length
}

/** The most of `names` that one running voter exchanges messages with, itself included. */
function mostTogether(sim: Simulation, names: readonly Name[], voters: readonly Name[]): number {
  const counts = voters
    .filter((by) => runs(sim, by))
    .map((by) => names.filter((name) => name === by || meets(sim, by, name)).length)
  return Math.max(0, ...counts)
}

function meets(sim: Simulation, one: Name, other: Name): boolean {
  return (
    isReached(sim, one, other) && sim.member(one).identity.clusterId === sim.member(other).identity.clusterId
  )
}

function isReached(sim: Simulation, from: Name, to: Name): boolean {
  const isCut = sim.links.isCut(from, to) || sim.links.isCut(to, from)
  return runs(sim, to) && !isCut
}

/** Whose majorities decide, as the leader or whoever runs has it. */
function halvesOf(sim: Simulation): readonly (readonly Name[])[] {
  const knowing = sim.leader() ?? sim.members.find(({ server }) => server !== null)
  const { voters = [], votersOutgoing = [] } = knowing?.server?.node.status() ?? {}
  if (votersOutgoing.length === 0) return [votersOf(sim)]
  return [voters, votersOutgoing].map((ids) => ids.map((id) => sim.nameOf(id)))
}

/** Whose majorities a member goes by; null when one of them has no machine. */
function ownHalvesOf(
  sim: Simulation,
  { voters, votersOutgoing }: RaftStatus,
): readonly (readonly Name[])[] | null {
  const halves = (votersOutgoing.length === 0 ? [voters] : [voters, votersOutgoing]).map((ids) =>
    ids.map((id) => sim.nameOf(id)),
  )
  return halves.flat().every((name) => sim.members.some((one) => one.name === name)) ? halves : null
}

function votersOf(sim: Simulation): readonly Name[] {
  return sim.members.filter(({ standing }) => standing === 'voter').map(({ name }) => name)
}

function hasIt(sim: Simulation, name: Name, index: number, term: number, settled: number): boolean {
  return isCovered(sim, name, index) ? settled === term : termAt(sim, name, index) === term
}

function stores(sim: Simulation, name: Name, index: number, term: number): boolean {
  return (termAt(sim, name, index) === term || isCovered(sim, name, index)) && storedTo(sim, name) >= index
}

function storedTo(sim: Simulation, name: Name): number {
  const { server, kept } = sim.member(name)
  return server?.durable ?? kept?.entries.at(-1)?.index ?? kept?.snapshot.index ?? 0
}

/** False, too, for a voter that has no machine: only a forked history has added it. */
function runs(sim: Simulation, member: Name): boolean {
  return sim.members.some(({ name, status }) => name === member && status === 'running')
}
