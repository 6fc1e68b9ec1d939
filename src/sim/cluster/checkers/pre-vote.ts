import { quorumSize } from '../../../base/quorum.ts'
import type { Id64 } from '../../../base/id64.ts'
import type { Name } from '../../../model/name.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { SimMember } from '../member.ts'
import type { Simulation } from '../simulation.ts'
import {
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
} from './checker.ts'

const NAME = 'pre-vote'
const EVENT_KINDS = ['input', 'started', 'resumed', 'vote', 'received', 'campaign'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]
/**
 * Tolerance in ticks. A voter rejects candidates for one election timeout of its own ticks, the first of which may be
 * partial.
 */
const TOLERANCE_TICKS = 2
/** Number of election timeouts for which a majority must have been in contact with the leader. */
const STEADY_TIMEOUTS = 3

/**
 * PreVote invariant (with CheckQuorum's leader lease): while a majority is in steady contact with a leader, no other
 * member increases its term, so a rejoining member cannot disrupt the leader. Leadership transfers are exempt.
 */
export const preVoteChecker: InvariantDefinition = {
  name: NAME,
  eventKinds: EVENT_KINDS,
  create: () => checker(new Map(), new Map(), new Map(), new Map()),
}

/** A voter's uninterrupted contact with a leader, from `since` to the latest message at `last`. */
interface LeaderContact {
  readonly leader: Name
  readonly term: number
  readonly since: SimMicros
  readonly last: SimMicros
}

/** The first pre-vote granted to a member for `term`. The response counts even if it arrives seconds later. */
interface FirstGrant {
  readonly term: number
  readonly at: SimMicros
}

function checker(
  start: ReadonlyMap<Name, LeaderContact>,
  paused: ReadonlyMap<Name, SimMicros>,
  granted: ReadonlyMap<Name, FirstGrant>,
  received: ReadonlyMap<Name, SimMicros>,
): InvariantChecker<ObservedKind> {
  const contacts = new Map(start)
  const grants = new Map(granted)
  /** When the oldest grant was sent that a member has received in its latest round. Raft also counts those of earlier rounds. */
  const oldestGrantAt = new Map(received)
  const resumedAt = new Map(paused)
  return {
    observe(events, sim) {
      const found: InvariantViolation[] = []
      if (!sim.config.preVote || !sim.config.checkQuorum) return found
      // Election timeouts and heartbeats follow each member's own clock, so nothing is checked while a clock is skewed.
      if (sim.members.some(({ tickMicros }) => tickMicros !== sim.config.heartbeatMs * 1000)) contacts.clear()
      for (const event of events) {
        if (event.kind === 'started') contacts.delete(event.member)
        else if (event.kind === 'resumed') resumedAt.set(event.member, event.at)
        else if (event.kind === 'vote' && event.pre && event.granted) {
          const { candidate, term, at } = event
          if (grants.get(candidate)?.term !== term) grants.set(candidate, { term, at })
        } else if (event.kind === 'campaign' && event.type === 'pre') oldestGrantAt.delete(event.member)
        else if (event.kind === 'received' && event.type === 'MsgPreVoteResp') {
          const sent = sim.trace.get(event.sent)
          if (sent?.kind === 'sent' && !sent.reject)
            oldestGrantAt.set(event.to, Math.min(sent.at, oldestGrantAt.get(event.to) ?? sent.at))
        } else if (event.kind === 'received' && isLeaderMessage(event.type)) {
          recordContact(
            contacts,
            event.to,
            event.from,
            messageTerm(event.sent, sim),
            event.at,
            leaderLeaseMicros(sim),
          )
        } else if (event.kind === 'campaign' && event.type === 'election') {
          if (sim.member(event.member).server?.options.config.preVote === false) continue
          const timeout = sim.config.electionMs * 1000
          const grant = grants.get(event.member)
          // A granted pre-vote stays valid however late it arrives, so the leader must have been heard when it was granted.
          const grantedAt = grant?.term === event.term ? grant.at : Infinity
          const grantWindowStart = Math.min(grantedAt, oldestGrantAt.get(event.member) ?? Infinity) - timeout
          const steadySince = Math.min(event.at - STEADY_TIMEOUTS * timeout, grantWindowStart)
          if ((resumedAt.get(event.member) ?? 0) > steadySince) continue
          const leader = findStableLeader(event.member, event.at, steadySince, contacts, sim)
          if (leader === null) continue
          const damage = { kind: 'leader-disrupted', member: event.member, term: event.term, leader } as const
          found.push(
            createViolation(NAME, event, { members: [event.member, leader], term: event.term, damage }),
          )
        }
      }
      return found
    },
    clone: () => checker(contacts, resumedAt, grants, oldestGrantAt),
  }
}

function isLeaderMessage(type: string): boolean {
  return type === 'MsgApp' || type === 'MsgHeartbeat' || type === 'MsgSnap'
}

/** Returns the term of a message, given the trace ID of its `sent` event, or 0 if that event was evicted. */
function messageTerm(id: number, sim: Simulation): number {
  const sent = sim.trace.get(id)
  return sent?.kind === 'sent' ? sent.term : 0
}

function leaderLeaseMicros({ config }: Simulation): SimMicros {
  return (config.electionMs - TOLERANCE_TICKS * config.heartbeatMs) * 1000
}

function recordContact(
  contacts: Map<Name, LeaderContact>,
  by: Name,
  leader: Name,
  term: number,
  at: SimMicros,
  lease: SimMicros,
): void {
  const before = contacts.get(by)
  if (before !== undefined && term < before.term) return
  const continues = before?.leader === leader && before.term === term && at - before.last <= lease
  contacts.set(by, { leader, term, since: continues ? before.since : at, last: at })
}

/**
 * Returns the leader that a majority of voters, not counting `except`, has been in contact with since `since`, or null.
 */
function findStableLeader(
  except: Name,
  now: SimMicros,
  since: SimMicros,
  contacts: ReadonlyMap<Name, LeaderContact>,
  sim: Simulation,
): Name | null {
  const own = sim.member(except).server?.node.status().voters ?? []
  for (const leader of sim.members) {
    if (leader.name === except || leader.status !== 'running' || leader.server === null) continue
    const { role, term, voters, votersOutgoing } = leader.server.node.status()
    // Members ignore a leader that has been removed.
    if (role !== 'leader' || !voters.includes(leader.id) || !sameIds(voters, own)) continue
    const isInContact = (member: SimMember): boolean => {
      if (member.name === except || member.status !== 'running') return false
      if (member.name === leader.name) return true
      const contact = contacts.get(member.name)
      return (
        contact?.leader === leader.name &&
        contact.term === term &&
        contact.since <= since &&
        now - contact.last <= leaderLeaseMicros(sim) &&
        member.server?.node.status().term === term
      )
    }
    const heard = sim.members.filter((member) => voters.includes(member.id) && isInContact(member)).length
    const old = sim.members.filter(
      (member) => votersOutgoing.includes(member.id) && isInContact(member),
    ).length
    const hasQuorum = heard >= quorumSize(voters.length)
    if (hasQuorum && (votersOutgoing.length === 0 || old >= quorumSize(votersOutgoing.length)))
      return leader.name
  }
  return null
}

function sameIds(a: readonly Id64[], b: readonly Id64[]): boolean {
  return a.length === b.length && a.every((id, i) => id === b[i])
}
