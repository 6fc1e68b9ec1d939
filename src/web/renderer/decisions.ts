/** Builds the callouts for the decisions that members make. Each shows the values that its event recorded. */
import { quorumSize } from '../../base/quorum.ts'
import { MEMBER_CHANGE_ERROR_MESSAGES } from '../../model/events/member-change-error.ts'
import type { TraceEventOf } from '../../model/events/trace.ts'
import { termAtIndex } from '../../model/explain/term-at-index.ts'
import type { Name } from '../../model/name.ts'
import type { TermAndIndex } from '../../model/pb/raft-state.ts'
import type { World } from '../../model/protocol/view/world.ts'
import type { Callout, CalloutBlock } from './callout.ts'
import type { FrameContext } from './frame.ts'

/** Explains a rejected vote or pre-vote. For a stale log, compares the two tails (Raft paper, §5.4.1). */
export function voteCallout(event: TraceEventOf<'vote'>, { t, world }: FrameContext): Callout | undefined {
  const { member, candidate, own, theirs, reason, pre } = event
  if (reason === null) return undefined
  const verdict = t(reason === 'in-lease' ? 'requestIgnored' : pre ? 'preVoteRejected' : 'voteRejected')
  const about = { member, others: [candidate], verdict }
  if (reason !== 'stale-log') {
    const leader = world.members.find(({ name }) => name === member)?.lead ?? ''
    const why =
      reason === 'lower-term'
        ? fact(t('term'), comparison(event.term, event.ownTerm))
        : reason === 'already-voted'
          ? fact(t('votedIn', { term: event.ownTerm }), event.votedFor ?? '')
          : fact(t('currentLeader'), leader)
    return { ...about, title: t('canVote', { candidate }), blocks: [why] }
  }
  const indexes = tailIndexes(own.index, theirs.index)
  const tail = (name: Name, last: TermAndIndex) => ({
    member: name,
    terms: termsUpTo(world, name, last, indexes).map((term, i) =>
      (indexes[i] ?? 0) > last.index ? 0 : term,
    ),
    compared: last.index,
  })
  const isTermOlder = theirs.term < own.term
  return {
    ...about,
    title: t('isUpToDate', { candidate }),
    blocks: [
      { kind: 'logs', indexes, rows: [tail(candidate, theirs), tail(member, own)] },
      fact(t('lastTerm'), comparison(theirs.term, own.term), isTermOlder),
      ...(isTermOlder ? [] : [fact(t('lastIndex'), comparison(theirs.index, own.index))]),
    ],
  }
}

/** Explains an append that fails the consistency check (Raft paper, §5.3). */
export function appendCallout(event: TraceEventOf<'append-rejected'>, { t, world }: FrameContext): Callout {
  const { member, leader, prev, ownTerm } = event
  const last = world.members.find(({ name }) => name === member)?.last ?? event.hint
  const indexes = tailIndexes(prev.index, Math.min(prev.index, last.index))
  const own = termsUpTo(world, member, last, indexes).map((term, i) =>
    (indexes[i] ?? 0) > last.index ? 0 : term,
  )
  const rows = [
    { member: leader, terms: termsUpTo(world, leader, prev, indexes), compared: prev.index },
    { member, terms: own, compared: prev.index },
  ]
  return {
    member,
    others: [leader],
    title: t('hasPrevious', { leader, ...prev }),
    blocks: [
      { kind: 'logs', indexes, rows },
      ownTerm === 0
        ? fact(t('lastIndex'), comparison(last.index, prev.index))
        : fact(t('termAt', prev), `${prev.term} ≠ ${ownTerm}`),
    ],
    verdict: t('appendRejected'),
  }
}

/** Explains why a follower deletes a conflicting entry and all that follow it (Raft paper, §5.3). */
export function truncationCallout(event: TraceEventOf<'truncated'>, { t, world }: FrameContext): Callout {
  const { member, from, last, oldTerm, newTerm, entries } = event
  const follower = world.members.find(({ name }) => name === member)
  const leader = follower?.lead ?? t('leader')
  const start = Math.max(1, Math.min(from - 1, last - 4))
  const indexes = Array.from({ length: Math.min(5, last - start + 1) }, (_, i) => start + i)
  // The follower's log now equals the leader's.
  const terms = termsUpTo(world, member, follower?.last ?? { index: from, term: newTerm }, indexes)
  const old = indexes.map((index, i) => {
    if (index < from) return terms[i] ?? null
    return entries.find((entry) => entry.index === index)?.term ?? (index === from ? oldTerm : null)
  })
  const rows = [
    { member: leader, terms, compared: from },
    { member, terms: old, compared: from, truncatedFrom: from },
  ]
  return {
    member,
    others: [leader],
    title: t('matchesLeader', { index: from }),
    blocks: [{ kind: 'logs', indexes, rows }, fact(t('termAt', { index: from }), `${newTerm} ≠ ${oldTerm}`)],
    verdict: t('truncate', { from, to: last }),
  }
}

/** Explains a leader's commit by the acknowledgments that it has. There is none in a joint configuration. */
export function commitCallout(
  event: TraceEventOf<'committed'>,
  { t, events, world }: FrameContext,
): Callout | undefined {
  const { member, stored, voters, to: index } = event
  if (!event.leads || stored.length === 0) return undefined
  // A change of membership matters more than the commit that causes it.
  if (events.some(({ kind, at }) => kind === 'configured' && at === event.at)) return undefined
  // The configured quorum is less than a majority if that safety rule is off.
  const [voterSet] = world.members.find(({ name }) => name === member)?.voterSets ?? []
  const quorum = voterSet?.names.length === voters ? voterSet.quorum : quorumSize(voters)
  const bar = { voters, quorum, filled: stored.length }
  const value = t('haveAndNeed', { n: stored.length, quorum })
  return {
    member,
    others: stored,
    isRoutine: true,
    title: t('isOnQuorum', { index }),
    blocks: [{ kind: 'quorum', label: t('storedOn', { names: stored }), bar, value, decides: true }],
    verdict: t('committed', { index }),
  }
}

/** Explains a refused membership change with the arithmetic of etcd's strict reconfiguration check. */
export function membershipCallout(
  event: TraceEventOf<'member-change-rejected'>,
  { t, world }: FrameContext,
): Callout {
  const { member, subject: name, what, reason, voters, after, connected, missing } = event
  const isAdd = what.verb === 'member-add'
  const row = (
    label: string,
    size: number,
    up: number,
    more: { hasGhost?: boolean; decides?: boolean } = {},
  ) => {
    const quorum = quorumSize(size)
    const bar = {
      kind: 'member',
      voters: size,
      quorum,
      filled: up,
      hasGhost: more.hasGhost === true,
    } as const
    const value = t(up >= quorum ? 'hasQuorum' : 'lacksQuorum', { n: up, quorum })
    return { kind: 'quorum', label, bar, value, decides: up < quorum } as const
  }
  const blocks: CalloutBlock[] = []
  if (reason === 'unhealthy') {
    const up = connected.length
    const dead = world.members.find((one) => missing.includes(one.name) && one.status === 'down')
    blocks.push(row(t('connectedNow'), voters, up))
    if (!isAdd) blocks.push(row(t('without', { name }), after, up - Number(connected.includes(name))))
    else if (up < quorumSize(after)) blocks.push(row(t('withNew', { name }), after, up, { hasGhost: true }))
    else blocks.push(fact(t('connectedNeeded'), comparison(up, event.needs)))
    // Older releases add a member only while all voters are connected.
    const neededAfterRemoval = event.needs === voters ? voters - 1 : quorumSize(voters)
    if (isAdd && dead !== undefined && up >= neededAfterRemoval)
      blocks.push(row(t('removeFirst', dead), after - 1, up, { hasGhost: true }))
  }
  if (reason === 'not-enough-started') blocks.push(row(t('startedAfter'), after, event.started))
  if (reason === 'learner-not-ready') blocks.push(fact(t('caughtUp'), `${event.percent}% < 90%`))
  return {
    member,
    others: null,
    ...(isAdd && world.members.every((one) => one.name !== name) && { ghost: name }),
    title: t('canChange', { verb: what.verb, name }),
    blocks,
    verdict: MEMBER_CHANGE_ERROR_MESSAGES[reason],
  }
}

function fact(label: string, value: string, decides = true): CalloutBlock {
  return { kind: 'fact', label, value, decides }
}

function comparison(a: number, b: number): string {
  return `${a} ${a < b ? '<' : a > b ? '>' : '='} ${b}`
}

/** Returns up to five ascending indexes that include both log ends, with a null for a gap between them. */
function tailIndexes(one: number, other: number): readonly (number | null)[] {
  const [low, high] = [Math.min(one, other), Math.max(one, other)]
  const indexes =
    high - low < 5 ? [4, 3, 2, 1, 0].map((back) => high - back) : [low - 1, low, null, high - 1, high]
  return indexes.filter((index) => index === null || index > 0)
}

/**
 * Returns the terms that a member's log had at the given indexes when it contained `known`. By the Log Matching
 * Property, they are its current ones if it still does. Null where that is unknown, and after `known`.
 */
function termsUpTo(
  { members }: World,
  name: Name,
  known: TermAndIndex,
  indexes: readonly (number | null)[],
): readonly (number | null)[] {
  const member = members.find((one) => one.name === name && termAtIndex(one, known.index) === known.term)
  return indexes.map((index) => {
    if (index === known.index) return known.term
    return index === null || index > known.index || member === undefined
      ? null
      : termAtIndex(member, index) || null
  })
}
