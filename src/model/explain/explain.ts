import type { MemberView } from '../protocol/view/world.ts'
import type { Card, Rule } from '../claims/card.ts'
import type { Fact, Sends } from '../claims/claim.ts'
import { deathOf } from '../events/death.ts'
import { hasCard } from '../events/telling.ts'
import type { TraceEvent, TraceOf } from '../events/trace.ts'
import { isMemberRequest } from '../input/client-request.ts'
import { card, findBack, sameStep, type Around, type PastEvents } from './around.ts'
import { isStuck } from './calm.ts'
import { ofClient } from './of-client.ts'
import { ballots, connections, holders, matches, processes } from './counts.ts'
import { entryStands } from './entry-stands.ts'

/** The answer to *why?* about an event: a function of the run and of what became of it; null where there is nothing to explain. */
export function explain(event: TraceEvent, around: Around): Card | null {
  if (!hasCard(event)) return null
  switch (event.kind) {
    case 'vote':
      return ofVote(event, around)
    case 'election':
      return card(
        event,
        event.result === 'lost' ? 'cannot-win' : event.pre ? 'pre-vote' : 'majority-wins',
        [],
        ballots(event, around),
      )
    case 'append-refused':
      return card(event, 'log-matching')
    case 'truncated':
      return card(event, 'leaders-log', cameOf(event, around))
    case 'committed':
      return ofCommit(event, around)
    case 'quorum-lost':
      return card(event, 'check-quorum', [leftOpen(event.member, around)])
    case 'role':
      return ofStepDown(event, around)
    case 'crashed':
      return card(event, 'fsync-first')
    case 'stopped':
      return card(event, event.why === 'removed' ? 'removed' : (deathOf(event.text) ?? 'torn-end'))
    case 'read-index':
      return card(event, 'read-index', [readWaits(event, around)])
    case 'lease-expired':
      return card(event, 'lease', [replaced(event.member, around), ownClock(event.member, around)])
    case 'leases-restarted':
      return card(event, 'leases-anew')
    case 'compacted':
      return card(event, 'compaction')
    case 'defragmented':
      return card(event, 'defragmentation')
    case 'alarm':
      return card(event, 'quota')
    case 'snapshot-restored':
      return card(event, 'snapshot-stands')
    case 'configured':
      return ofChange(event, around)
    case 'member-refused':
      return ofRefusal(event, around)
    case 'joint':
      return card(event, 'joint', [], processes(around.world))
    case 'input':
      return card(event, 'handover', [handover(event, around)])
    case 'campaign':
      return card(event, 'told-to-campaign')
    case 'progress':
      return explainProgress(event.member, event.peer, around)
    case 'proposed':
      return card(event, 'leader-appends')
    case 'client-done':
      return ofClient(event, around)
  }
}

/** How an entry stands at the moment of `around`; null when nobody has it. */
export function explainEntry(index: number, term: number, { world }: Pick<Around, 'world'>): Card | null {
  const stands = entryStands(world, index, term)
  if (stands === null) return null
  return card(stands, stands.fate === 'old-term' ? 'own-term' : 'commit', [], holders(stands, world))
}

/** How a leader sends to a member at the moment of `around`; null when it leads no more. */
export function explainProgress(
  member: string,
  peer: string,
  { world, config }: Pick<Around, 'world' | 'config'>,
): Card | null {
  const leader = world.members.find(({ name }) => name === member)
  const known = leader?.progress?.find((one) => one.peer === peer)
  if (known === undefined) return null
  const { state, match, next, paused, inflight } = known
  return ofProgress({
    kind: 'sends',
    member,
    peer,
    state,
    match,
    next,
    paused,
    inflight,
    most: config.maxInflightMsgs,
  })
}

const SENDING = { StateProbe: 'probe', StateReplicate: 'replicate', StateSnapshot: 'snapshot' } as const

function ofProgress({ kind, member, peer, state, match, next, paused, inflight, most }: Sends): Card {
  return card({ kind, member, peer, state, match, next, paused, inflight, most }, SENDING[state])
}

const REFUSED_VOTES = {
  'stale-log': 'up-to-date',
  'already-voted': 'one-vote',
  'has-leader': 'known-leader',
  'lower-term': 'old-term',
  'in-lease': 'leaders-lease',
} as const

function ofVote(event: TraceOf<'vote'>, around: Around): Card {
  if (event.reason === null) return card(event, event.pre ? 'pre-vote' : 'one-vote')
  const rose = sameStep(around, event).some((other) => other.kind === 'term' && other.member === event.member)
  const voter = livesOn(event.member, around)
  const restarted = event.reason === 'stale-log' && rose && voter !== undefined
  const waits = event.reason === 'in-lease' && !event.leads && voter !== undefined && isStuck(voter)
  return card(event, REFUSED_VOTES[event.reason], [
    restarted ? { kind: 'timer-restarted', member: event.member } : null,
    waits ? { kind: 'loop-stuck', member: event.member } : null,
  ])
}

/** Its clients may have gone to the new leader long ago. */
function replaced(member: string, around: Around): Fact | null {
  const { members, cluster } = around.world
  const [own, leader] = [livesOn(member, around), members.find(({ name }) => name === cluster.leader)]
  if (own?.believesItLeads !== true || leader === undefined || leader === own) return null
  return { kind: 'replaced', member, by: leader.name, term: leader.term }
}

function ownClock(member: string, { past }: Around): Fact | null {
  const set = findBack(past, 'input', ({ input }) => input.kind === 'clock' && input.member === member)?.input
  return set?.kind === 'clock' && set.percent !== 100
    ? { kind: 'own-clock', member, percent: set.percent }
    : null
}

/** Of a process that ended in the step that is explained there is nothing more to say: it has no timer, and waits for nothing. */
function livesOn(member: string, { world }: Around): MemberView | undefined {
  return world.members.find(({ name, status }) => name === member && status !== 'down')
}

function ofCommit(event: TraceOf<'committed'>, around: Around): Card {
  const counts = matches(event, around)
  const [count, half] = counts
  const leader = around.world.members.find(({ name }) => name === event.member)
  if (count === undefined || half !== undefined || leader === undefined)
    return card(event, 'commit', [], counts)
  const known = new Map((leader.progress ?? []).map(({ peer, match }) => [peer, match]))
  const logs = count.pips
    .map(({ name }) => (name === event.member ? leader.durable : (known.get(name) ?? 0)))
    .sort((a, b) => b - a)
  const to = logs[count.quorum - 1] ?? 0
  const reached: Fact = { kind: 'reached', leader: event.member, logs, place: count.quorum, to }
  return card(event, 'commit', [to >= event.to ? reached : null], counts)
}

/** A leader that lost its quorum steps down in the same step: that is the reason. */
function ofStepDown(event: TraceOf<'role'>, around: Around): Card {
  const lost = sameStep(around, event).find(
    (other) => other.kind === 'quorum-lost' && other.member === event.member,
  )
  return lost?.kind === 'quorum-lost'
    ? card(lost, 'check-quorum', [leftOpen(event.member, around)])
    : card(event, 'later-term', [leftOpen(event.member, around)])
}

/** What it appended in its last term as the leader, and nobody has committed. */
function leftOpen(member: string, { world }: Around): Fact | null {
  const own = world.members.find(({ name }) => name === member)
  if (own === undefined) return null
  const { last, runs, commit } = own
  const from = Math.max(world.cluster.committed.last + 1, runs.at(-1)?.index ?? 1)
  // Where two leaders commit side by side, it may have committed some of them itself.
  if (last.index < from || commit >= from) return null
  return { kind: 'left-open', member, from, to: last.index, term: last.term }
}

/** What became of the clients' writes among the entries that were struck. */
function cameOf({ entries }: TraceOf<'truncated'>, around: Around): readonly (Fact | null)[] {
  const asked = entries.flatMap((entry) => (entry.asked === undefined ? [] : [entry.asked.request]))
  return asked.slice(0, 2).map((request) => around.came(request))
}

function readWaits({ member, index }: TraceOf<'read-index'>, around: Around): Fact | null {
  const applied = livesOn(member, around)?.applied ?? index
  return applied >= index ? null : { kind: 'read-waits', member, applied }
}

function handover({ input }: TraceOf<'input'>, { world }: Around): Fact | null {
  if (input.kind !== 'transfer') return null
  const leader = world.members.find(({ name }) => name === world.cluster.leader)
  const match = leader?.progress?.find(({ peer }) => peer === input.member)?.match
  return leader === undefined || match === undefined
    ? null
    : { kind: 'handover', to: input.member, match, last: leader.last.index }
}

/** What is really asked about: who got a no to a change of the members wants to know what the rule said. */
export function askedOf(event: TraceEvent, past: PastEvents): TraceEvent {
  if (event.kind !== 'client-done' || event.status !== 'error' || !isMemberRequest(event.what)) return event
  return findBack(past, 'member-refused', ({ request }) => request === event.request) ?? event
}

const CHANGES: Readonly<Record<TraceOf<'configured'>['change'], Rule>> = {
  added: 'through-the-log',
  'learner-added': 'learner',
  removed: 'removed',
  promoted: 'through-the-log',
  updated: 'through-the-log',
}

function ofChange(event: TraceOf<'configured'>, { world }: Around): Card {
  const { running, voters } = world.cluster
  return card(event, CHANGES[event.change], [{ kind: 'running', running, voters }], processes(world))
}

function ofRefusal(event: TraceOf<'member-refused'>, around: Around): Card {
  switch (event.reason) {
    case 'not-enough-started':
    case 'unhealthy':
      return card(event, 'strict-check', [], connections(event, around))
    case 'learner-not-ready':
      return card(event, 'ready-learner')
    default:
      return card(event, 'valid-change')
  }
}
