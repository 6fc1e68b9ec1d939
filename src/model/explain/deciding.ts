import type { Card } from '../claims/card.ts'
import type { ClaimOf } from '../claims/claim.ts'
import type { CodeValue, Deciding } from '../claims/deciding.ts'
import type { Name } from '../name.ts'
import type { Around } from './around.ts'
import { sameStep } from './around.ts'

/** The line of the engine behind a card, with this run's values; null where no single line decided. */
export function decidingOf({ of, counts }: Card, around: Around): Deciding | null {
  switch (of.kind) {
    case 'vote':
      return ofVote(of, around)
    case 'election': {
      const { result, grants: granted, quorum } = of
      if (counts.length !== 1 || of.joint) return null
      const missing = counts[0]?.pips.filter(({ state }) => state === 'missing').length ?? 0
      return result === 'won'
        ? { place: 'won', values: { granted, quorum }, gives: true }
        : { place: 'lost', values: { granted, missing, quorum }, gives: 'VoteLost' }
    }
    case 'quorum-lost':
      return { place: 'won', values: { granted: of.active, quorum: of.quorum }, gives: false }
    case 'role':
      return ofStepDown(of, around)
    case 'committed':
      return committable(of.to, of.term, of.runs.at(-1)?.term === of.term, true, of.member, around)
    case 'entry':
      return of.fate === 'old-term' && of.leader !== null
        ? committable(of.index, of.leaderTerm, of.term === of.leaderTerm, false, of.leader, around)
        : null
    case 'append-refused':
      return terms(of.ownTerm === 0 ? 'ErrUnavailable' : of.ownTerm, of.prev.term)
    case 'truncated':
      return terms(of.oldTerm, of.newTerm)
    case 'sends':
    case 'progress':
      return of.state === 'StateSnapshot'
        ? { place: 'snapshot', values: { prevTerm: 'ErrCompacted' }, gives: true }
        : null
    case 'input':
      return ofHandover(of, around)
    case 'member-refused':
      return ofRefusal(of)
    default:
      return null
  }
}

function ofVote(vote: ClaimOf<'vote'>, { config, world }: Around): Deciding | null {
  const { own, theirs, votedFor } = vote
  const voter = world.members.find(({ name }) => name === vote.member)
  const ticks = Math.floor(config.electionMs / config.heartbeatMs)
  const lead = voter?.lead ?? null
  const logs = {
    'theirs.term': theirs.term,
    'theirs.index': theirs.index,
    'own.term': own.term,
    'own.index': own.index,
  }
  switch (vote.reason) {
    case null:
      return config.rulesOff.includes('stale-log-vote-check')
        ? { place: 'vote-check-off', values: { 'r.settings.off.staleLogVoteCheck': true }, gives: true }
        : { place: 'up-to-date', values: logs, gives: vote.granted }
    case 'stale-log':
      return { place: 'up-to-date', values: logs, gives: vote.granted }
    case 'already-voted':
      return { place: 'already-voted', values: { 'r.vote': votedFor, ID_NONE: null }, gives: true }
    case 'has-leader':
      return { place: 'has-leader', values: { 'r.lead': lead, ID_NONE: null }, gives: true }
    case 'lower-term':
      return {
        place: 'lower-term',
        values: { 'm.term': vote.term, 'r.term': voter?.term ?? 0 },
        gives: true,
      }
    case 'in-lease':
      return {
        place: 'in-lease',
        values: {
          checkQuorum: config.checkQuorum,
          'r.lead': lead,
          ID_NONE: null,
          'r.electionElapsed': ticks - vote.leaseTicksLeft,
          electionTimeout: ticks,
        },
        gives: false,
      }
  }
}

/** A leader that heard of a later term. */
function ofStepDown(role: ClaimOf<'role'>, around: Around): Deciding | null {
  const rose = sameStep(around, role).find((event) => event.kind === 'term' && event.member === role.member)
  return rose?.kind === 'term'
    ? { place: 'later-term', values: { 'm.term': rose.to, 'r.term': rose.from }, gives: true }
    : null
}

function committable(
  index: number,
  term: number,
  isOfTerm: boolean,
  gives: boolean,
  leader: Name,
  { config, world }: Around,
): Deciding {
  const last = world.members.find(({ name }) => name === leader)?.last.index ?? index
  return {
    place: 'commit',
    values: {
      ofThisTermOnly: !config.rulesOff.includes('commit-own-term'),
      'this.matchTerm(at)': isOfTerm,
      'at.term': term,
      'at.index': index,
      'this.lastIndex()': last,
    },
    gives,
  }
}

/** Whether two logs have the same entry. */
function terms(own: CodeValue, theirs: number): Deciding {
  return { place: 'match', values: { 'this.term(point.index)': own, 'point.term': theirs }, gives: false }
}

function ofHandover(input: ClaimOf<'input'>, around: Around): Deciding | null {
  if (input.input.kind !== 'transfer') return null
  const to = input.input.member
  const leader = around.world.members.find(({ name }) => name === around.world.cluster.leader)
  const match = leader?.progress?.find(({ peer }) => peer === to)?.match
  if (leader === undefined || match === undefined || leader.transferee !== to) return null
  const told = sameStep(around, input).some(
    (event) => event.kind === 'sent' && event.type === 'MsgTimeoutNow',
  )
  return {
    place: 'handover',
    values: { 'pr.match': match, 'r.log.lastIndex()': leader.last.index },
    gives: told,
  }
}

function ofRefusal(refused: ClaimOf<'member-refused'>): Deciding | null {
  const { reason, what, started, quorum, connected, needs, voters } = refused
  const removes = what.verb === 'member-remove'
  if (reason === 'learner-not-ready') {
    const values = { learnerMatch: refused.match, leaderMatch: refused.last, READY_PERCENT: 90 }
    return { place: 'caught-up', values, gives: false }
  }
  if (reason === 'not-enough-started') {
    // The last member is kept by another line.
    if (started >= quorum) return null
    return removes
      ? {
          place: 'started-to-remove',
          values: { 'started(rest)': started, 'quorumOf(rest.length)': quorum },
          gives: true,
        }
      : { place: 'started-to-add', values: { up: started, 'quorumOf(members)': quorum }, gives: reason }
  }
  if (reason !== 'unhealthy') return null
  return removes
    ? {
        place: 'connected-to-remove',
        values: { active: connected.length, 'voters.length': voters },
        gives: reason,
      }
    : {
        place: 'connected-to-add',
        values: {
          refusal: null,
          'connected(voters, connections)': connected.length,
          'connectedToAdd(etcd, voters.length)': needs,
        },
        gives: reason,
      }
}
