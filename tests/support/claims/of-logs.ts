import { ID_NONE, type Id64 } from '../../../src/base/id64.ts'
import type { Name } from '../../../src/model/input/input.ts'
import type { EntryFacts, TraceOf } from '../../../src/model/events/trace.ts'
import { entryFacts } from '../../../src/etcd/server/payload.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import type { Holds } from './check.ts'
import type { Seen } from './witness.ts'
import { earlierOf, messageBehind, nameOf, raftOf, termAt } from './raft-of.ts'

/** What is appended, struck, refused and committed. */
export const ofLogs = {
  appended: ({ member, first, last, term, own, entries }, seen) =>
    own === (raftOf(seen.sim, member)?.role === 'leader') &&
    first + entries.length - 1 === last &&
    entries.every(
      ({ asked, ...entry }) =>
        entry.term === term &&
        isSame(entry, entryAt(seen.sim, member, entry.index)) &&
        asked?.client === (asked === undefined ? undefined : seen.asked(asked.request)?.client),
    ),
  truncated: ({ member, from, last, oldTerm, newTerm, entries }, seen) => {
    const { sim, committed } = seen
    const wasThere = seen.written(from, oldTerm) !== undefined && seen.before(member).raft?.lastIndex === last
    const areTold = entries.every((entry) =>
      isSame({ ...entry, committed: undefined }, seen.written(entry.index, entry.term, member) ?? null),
    )
    return (
      wasThere &&
      areTold &&
      entries.length === last - from + 1 &&
      termAt(sim, member, from) === newTerm &&
      entries.every(
        ({ index, term, committed: was }) =>
          (committed.term(index) === term || seen.lostTo(index, term) !== null) === (was === true) ||
          // If two leaders of one term each wrote this index, index and term do not say which entry was committed.
          (was !== true && seen.hasTwin({ index, term })),
      )
    )
  },
  'append-refused': ({ member, leader, prev, ownTerm, hint, ...event }, { sim }) => {
    const [raft, asked] = [raftOf(sim, member), messageBehind(event, sim)]
    const from = Math.min(prev.index, raft?.lastIndex ?? 0)
    return (
      asked?.to === member &&
      asked.index === prev.index &&
      asked.logTerm === prev.term &&
      termAt(sim, member, prev.index) === ownTerm &&
      ownTerm !== prev.term &&
      termAt(sim, member, hint.index) === hint.term &&
      // The last entry that the leader may have too: of no later term than the one that it asked about.
      hint.term <= prev.term &&
      (hint.index === from || (hint.index < from && termAt(sim, member, hint.index + 1) > prev.term)) &&
      nameOf(sim, raft?.lead ?? ID_NONE) === leader
    )
  },
  progress: (claim, { sim, before }) => {
    const { member, peer, state, match, next } = claim
    const known = raftOf(sim, member)?.progress.find(({ id }) => nameOf(sim, id) === peer)
    if (known === undefined) return sim.member(peer).standing === 'removed'
    const was = before(member).raft
    const old = was?.role === 'leader' ? was.progress.find(({ id }) => nameOf(sim, id) === peer)?.state : null
    return (
      claim.before === (earlierOf(claim, sim)?.state ?? old ?? null) &&
      known.state === state &&
      known.match === match &&
      known.next === next
    )
  },
  committed: (claim, seen) => {
    const { member, from, to, term, leads } = claim
    const raft = raftOf(seen.sim, member)
    const isLeader = raft?.role === 'leader'
    return (
      (!isLeader || areStored(seen, claim)) &&
      leads === isLeader &&
      raft?.committed === to &&
      raft.term === term &&
      from - 1 === (earlierOf(claim, seen.sim)?.to ?? seen.before(member).raft?.committed)
    )
  },
} satisfies Partial<Holds>

/** Voters that the leader knows to have the entry. The step may also have changed them, before it or behind it. */
function areStored({ sim, before }: Seen, claim: TraceOf<'committed'>): boolean {
  const { member: leader, to, stored, voters: count } = claim
  const now = raftOf(sim, leader)
  const isCounted = (id: Id64): boolean => {
    const [name, known] = [sim.nameOf(id), now?.progress.find((peer) => peer.id === id)]
    if (name === leader) return (sim.member(leader).server?.durable ?? 0) >= to
    return known === undefined ? stored.includes(name) : known.match >= to
  }
  return [before(leader).raft, now].some((raft) => {
    if (raft === null) return false
    const voters = raft.votersOutgoing.length > 0 ? [] : raft.voters
    const counted = voters.filter(isCounted).map((id) => sim.nameOf(id))
    return voters.length === count && stored.join() === counted.sort().join()
  })
}

/** What a member's log has at an index, on disk or not. */
function entryAt(sim: Simulation, member: Name, index: number): EntryFacts | null {
  const entry = sim.member(member).server?.node.entry(index)
  return entry === undefined ? null : entryFacts(entry, (id) => sim.nameOf(id))
}

function isSame(one: object, other: EntryFacts | null): boolean {
  return JSON.stringify(one) === JSON.stringify(other)
}
