import { quorumSize } from '../../../base/quorum.ts'
import { isUserAction } from '../../../model/events/event-display.ts'
import type { Name } from '../../../model/name.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { SimMember } from '../member.ts'
import type { Simulation } from '../simulation.ts'
import {
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
  hasStoredEntry,
  lastStoredIndex,
  storedEntryTerm,
} from './checker.ts'

const NAME = 'prompt-commit'
const EVENT_KINDS = ['input', 'role', 'received'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]
/**
 * The check is skipped if a disk or link takes longer than this fraction of the election timeout (50 ms by default).
 */
const MAX_DELAY_FRACTION = 1 / 20

/**
 * Liveness invariant provided by a new leader's no-op entry: entries stored on a majority are committed within two
 * election timeouts of an election, without a new write. Checked only while the cluster is healthy and fast.
 */
export const commitLivenessChecker: InvariantDefinition = {
  name: NAME,
  eventKinds: EVENT_KINDS,
  create: () => checker(null, 0),
}

interface Election {
  readonly leader: string
  readonly term: number
  readonly at: SimMicros
  /** Index of the leader's last entry from before its own term. */
  readonly last: number
  /** The quorum's match index at the last check. Catching up can take a while with small messages. */
  readonly reached: number
}

function checker(start: Election | null, disturbed: SimMicros): InvariantChecker<ObservedKind> {
  let election = start
  let disturbedAt = disturbed
  return {
    observe(events, sim) {
      const found: InvariantViolation[] = []
      // The paper's leader commits earlier entries only along with a client's.
      if (sim.config.paper === true) return found
      for (const event of events) {
        if (isUserAction(event) && event.input.kind !== 'client') disturbedAt = event.at
        else if (event.kind === 'role') election = electionAfter(election, event, sim)
        if (election === null || event.kind !== 'received' || event.to !== election.leader) continue
        const since = Math.max(election.at, disturbedAt)
        if (event.at < since + 2 * sim.config.electionMs * 1000) continue
        if (hasSlowWorkLeft(sim)) {
          disturbedAt = event.at
          continue
        }
        const voters = votersOf(election.leader, sim)
        // Skip joint configurations, which need two majorities and are short-lived.
        const healthy = !isJoint(election.leader, sim) && isHealthy(voters, sim)
        const reached = quorumMatchIndex(election.leader, voters, sim)
        if (reached > election.reached) {
          election = { ...election, at: event.at, reached }
          continue
        }
        const index = healthy ? highestUncommittedIndex(election, voters, sim) : 0
        if (index > 0) {
          const { leader, term } = election
          const damage = { kind: 'commit-stalled', member: leader, index } as const
          found.push(createViolation(NAME, event, { members: [leader], index, term, damage }))
        }
        if (healthy) election = null
      }
      return found
    },
    clone: () => checker(election, disturbedAt),
  }
}

function electionAfter(
  election: Election | null,
  event: { member: string; to: string; from: string; term: number; at: SimMicros },
  sim: Simulation,
): Election | null {
  const { member, term, at } = event
  if (event.to === 'leader')
    return { leader: member, term, at, last: lastStoredIndex(sim.member(member)), reached: 0 }
  return event.from === 'leader' && election?.leader === member ? null : election
}

/**
 * Returns true if a majority of voters is running and fully connected, no member is paused, and nothing is slow or
 * lossy.
 */
function isHealthy(voters: readonly SimMember[], sim: Simulation): boolean {
  const { links } = sim
  const maxDelay: SimMicros = sim.config.electionMs * 1000 * MAX_DELAY_FRACTION
  if (links.lossPermille > 0 || links.jitterMicros > maxDelay) return false
  if (sim.members.some(({ status }) => status === 'paused')) return false
  const running = voters.filter(({ status }) => status === 'running')
  if (running.length < quorumSize(voters.length)) return false
  if (running.some(({ fsyncMicros }) => fsyncMicros > maxDelay)) return false
  return running.every(({ name: from }) =>
    running.every(({ name: to }) => {
      return from === to || (!links.isCut(from, to) && links.latencyMicros(from, to) <= maxDelay)
    }),
  )
}

/** Returns true if an fsync or a message is still under way that began while its disk or link was slow. */
function hasSlowWorkLeft({ members, flights, config }: Simulation): boolean {
  const timeout: SimMicros = config.electionMs * 1000
  return (
    members.some(({ sync }) => sync !== null && sync.doneAt - sync.startedAt > timeout) ||
    [...flights.values()].some(({ sentAt, arrivesAt }) => arrivesAt - sentAt > timeout)
  )
}

/** Returns the voters in the leader's configuration. */
function votersOf(leader: Name, sim: Simulation): readonly SimMember[] {
  const voters = sim.member(leader).server?.node.status().voters ?? []
  return sim.members.filter(({ id }) => voters.includes(id))
}

function isJoint(leader: Name, sim: Simulation): boolean {
  return (sim.member(leader).server?.node.status().votersOutgoing.length ?? 0) > 0
}

/** Returns the highest index that the leader knows a majority has replicated. */
function quorumMatchIndex(leader: Name, voters: readonly SimMember[], sim: Simulation): number {
  const progress = sim.member(leader).server?.node.status().progress ?? []
  const matches = progress
    .filter(({ id }) => voters.some((voter) => voter.id === id))
    .map(({ match }) => match)
  return matches.sort((a, b) => b - a)[quorumSize(matches.length) - 1] ?? 0
}

/**
 * Returns the highest pre-election index that matches the leader's log on a majority but is uncommitted, or 0 if none.
 */
function highestUncommittedIndex(
  { leader, term, last }: Election,
  voters: readonly SimMember[],
  sim: Simulation,
): number {
  const { server } = sim.member(leader)
  if (server === null) return 0
  const status = server.node.status()
  if (status.term !== term || status.role !== 'leader') return 0
  for (let index = last; index > status.committed; index--) {
    const own = storedEntryTerm(sim.member(leader), index)
    const holders = voters.filter((member) => isHolder(member, index, own)).length
    if (holders >= quorumSize(voters.length)) return index
  }
  return 0
}

/** Returns true if the member is running and stores the entry with this index and term. */
function isHolder(member: SimMember, index: number, term: number): boolean {
  return member.status === 'running' && term > 0 && hasStoredEntry(member, index, term)
}
