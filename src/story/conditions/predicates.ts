import { logEndHighlights, voteHighlights, type HighlightTarget } from '../highlight-target.ts'
import { type MemberAtMoment, happenedSinceLastStoryStep, type StoryEvalContext } from './moment.ts'
import type { PatternSlotValues } from './syntax.ts'

/**
 * A predicate about a member in a story condition, such as `leads`. Uppercase words in its patterns are slots
 * (`syntax.ts`).
 */
export interface StoryMemberPredicate {
  /** The singular pattern. `plural` is its plural form, and `past` is used to report that it never happened. */
  readonly singular: string
  readonly plural: string
  readonly past?: string
  /** An explanation of when the predicate holds, if its wording is not enough. */
  readonly means?: string
  readonly example: string
  /** Set for an instantaneous event, which stays true until the next story step. */
  readonly instant?: true
  readonly test: (slots: PatternSlotValues) => (context: StoryEvalContext, member: MemberAtMoment) => boolean
  /** Returns what to highlight, besides the matching members, after a story has waited for this predicate. */
  readonly highlights?: (
    slots: PatternSlotValues,
    context: StoryEvalContext,
    member: MemberAtMoment,
  ) => readonly HighlightTarget[]
}

/** Highlights a write's entry in a member's log, if the member has it. */
function highlightEntry(
  write: string | undefined,
  { moment }: StoryEvalContext,
  member: MemberAtMoment,
): readonly HighlightTarget[] {
  const entry = moment.entry(write ?? '')
  return entry !== null && member.has(entry) ? [{ kind: 'entry', member: member.name, ...entry }] : []
}

function highlightDiskEntry(
  slots: PatternSlotValues,
  context: StoryEvalContext,
  member: MemberAtMoment,
): readonly HighlightTarget[] {
  return [{ kind: 'disk', member: member.name }, ...highlightEntry(slots[0], context, member)]
}

/** Highlights a member's vote response to a candidate while it is in flight. */
function highlightVoteResponse(
  { moment }: StoryEvalContext,
  { name }: MemberAtMoment,
  candidate: string | undefined,
): readonly HighlightTarget[] {
  return moment.inFlight
    .filter(({ type, from, to }) => type.endsWith('VoteResp') && from === name && to === candidate)
    .map(({ msg }) => ({ kind: 'message', id: msg }))
}

/** All member predicates for story conditions, in the order in which they are suggested. */
export const STORY_MEMBER_PREDICATES: readonly StoryMemberPredicate[] = [
  {
    singular: 'leads',
    means: 'It considers itself the leader, even if stale',
    plural: 'lead',
    past: 'led',
    example: '2 lead',
    test: () => (_, one) => one.leads && one.status !== 'down',
  },
  {
    singular: 'follows MEMBER',
    means: 'It is running and recognizes that leader',
    plural: 'follow MEMBER',
    past: 'followed MEMBER',
    example: 'everybody follows n1',
    test:
      ([whom]) =>
      ({ moment }, one) =>
        one.status === 'running' &&
        one.lead !== null &&
        one.lead === (whom === 'the leader' ? moment.leader?.name : whom),
  },
  {
    singular: 'asks for votes',
    means: 'It is a candidate or pre-candidate',
    plural: 'ask for votes',
    past: 'asked for votes',
    example: 'somebody asks for votes',
    instant: true,
    test: () => (context, one) =>
      happenedSinceLastStoryStep(context, 'campaign', ({ member }) => member === one.name),
    highlights: (_, __, { name }) => [{ kind: 'votes', member: name }],
  },
  {
    singular: 'votes for MEMBER',
    plural: 'vote for MEMBER',
    past: 'voted for MEMBER',
    example: 'n3 votes for n2',
    instant: true,
    test:
      ([whom]) =>
      (context, one) =>
        happenedSinceLastStoryStep(
          context,
          'vote',
          (vote) => vote.member === one.name && vote.candidate === whom && vote.granted,
        ),
    highlights: ([whom = ''], context, voter) => [
      ...voteHighlights(whom),
      ...highlightVoteResponse(context, voter, whom),
    ],
  },
  {
    singular: 'refuses an older log',
    means: 'The candidate’s log is behind its own',
    plural: 'refuse an older log',
    past: 'refused an older log',
    example: 'n3 refuses an older log',
    instant: true,
    test: () => (context, one) =>
      happenedSinceLastStoryStep(
        context,
        'vote',
        (vote) => vote.member === one.name && vote.reason === 'stale-log',
      ),
    highlights: (_, context, voter) => {
      const vote = context.moment
        .events('vote')
        .findLast((one) => one.member === voter.name && one.reason === 'stale-log')
      const compared = [voter.name, ...(vote === undefined ? [] : [vote.candidate])]
      return [...logEndHighlights(...compared), ...highlightVoteResponse(context, voter, vote?.candidate)]
    },
  },
  {
    singular: 'refuses MEMBER',
    means: 'It rejected the vote for any reason',
    plural: 'refuse MEMBER',
    past: 'refused MEMBER',
    example: 'n3 refuses n2',
    instant: true,
    test:
      ([whom]) =>
      (context, one) =>
        happenedSinceLastStoryStep(
          context,
          'vote',
          (vote) => vote.member === one.name && vote.candidate === whom && !vote.granted,
        ),
    highlights: ([whom = ''], context, voter) => [
      ...voteHighlights(whom),
      ...highlightVoteResponse(context, voter, whom),
    ],
  },
  {
    singular: 'is up',
    means: 'It is running and serving requests',
    plural: 'are up',
    past: 'was up',
    example: 'everybody is up',
    test: () => (_, one) => one.status !== 'down' && one.serves,
  },
  {
    singular: 'is down',
    means: 'Its process is not running',
    plural: 'are down',
    past: 'was down',
    example: '2 are down',
    test: () => (_, one) => one.status === 'down',
  },
  {
    singular: 'stops with TEXT',
    means: 'It exited with an error that contains this text',
    plural: 'stop with TEXT',
    past: 'stopped with TEXT',
    example: 'n3 stops with "out of range"',
    instant: true,
    test:
      ([words = '']) =>
      (context, one) =>
        happenedSinceLastStoryStep(
          context,
          'stopped',
          ({ member, why, text }) => member === one.name && why !== 'clean' && text.includes(words),
        ),
  },
  {
    singular: 'is a voter',
    means: 'The latest member list says so',
    plural: 'are voters',
    past: 'was a voter',
    example: '3 are voters',
    test: () => (_, one) => one.membership === 'voter',
  },
  {
    singular: 'is a learner',
    plural: 'are learners',
    past: 'was a learner',
    example: 'n4 is a learner',
    test: () => (_, one) => one.membership === 'learner',
  },
  {
    singular: 'is removed',
    plural: 'are removed',
    past: 'was removed',
    example: 'n2 is removed',
    test: () => (_, one) => one.membership === 'removed',
  },
  {
    singular: 'is up to date',
    means: 'It is running and has caught up with the leader',
    plural: 'are up to date',
    past: 'was up to date',
    example: 'n4 is up to date',
    test:
      () =>
      ({ moment: { leader } }, one) =>
        one.status === 'running' &&
        leader !== null &&
        one.last.index === leader.last.index &&
        one.last.term === leader.last.term &&
        one.applied >= leader.commit,
  },
  {
    singular: 'refuses a member change',
    means: 'Its strict reconfiguration check failed',
    plural: 'refuse a member change',
    past: 'refused a member change',
    example: 'n1 refuses a member change',
    instant: true,
    test: () => (context, one) =>
      happenedSinceLastStoryStep(context, 'member-change-rejected', ({ member }) => member === one.name),
  },
  {
    singular: 'gets a snapshot',
    means: 'It installed a snapshot from the leader',
    plural: 'get a snapshot',
    past: 'got a snapshot',
    example: 'n3 gets a snapshot',
    instant: true,
    test: () => (context, one) =>
      happenedSinceLastStoryStep(context, 'snapshot-restored', ({ member }) => member === one.name),
  },
  {
    singular: 'has entry NUMBER of term NUMBER',
    plural: 'have entry NUMBER of term NUMBER',
    past: 'had entry NUMBER of term NUMBER',
    example: 'nobody has entry 5 of term 3',
    test:
      ([index, term]) =>
      (_, one) =>
        one.has({ index: Number(index), term: Number(term) }),
    highlights: ([index, term], _, { name }) => [
      { kind: 'entry', member: name, index: Number(index), term: Number(term) },
    ],
  },
  {
    singular: 'has WRITE in the log',
    plural: 'have WRITE in the log',
    past: 'had WRITE in the log',
    example: 'only n1 has city=oslo in the log',
    test:
      ([write = '']) =>
      ({ moment }, one) =>
        one.has(moment.entry(write)),
    highlights: ([write], context, one) => highlightEntry(write, context, one),
  },
  {
    singular: 'has WRITE on disk',
    means: 'The write would survive a power cut',
    plural: 'have WRITE on disk',
    past: 'had WRITE on disk',
    example: '3 have city=oslo on disk',
    test:
      ([write = '']) =>
      ({ moment }, one) =>
        one.stores(moment.entry(write)),
    highlights: highlightDiskEntry,
  },
  {
    singular: 'has WRITE committed',
    means: 'It knows that the write is committed',
    plural: 'have WRITE committed',
    past: 'had WRITE committed',
    example: 'only n1 has city=oslo committed',
    test:
      ([write = '']) =>
      ({ moment }, one) => {
        const entry = moment.entry(write)
        return entry !== null && one.has(entry) && one.commit >= entry.index
      },
    highlights: ([write], context, one) => highlightEntry(write, context, one),
  },
  {
    singular: 'has confirmed WRITE',
    means: 'The leader knows that it persisted the write; the leader counts too',
    plural: 'have confirmed WRITE',
    past: 'had confirmed WRITE',
    example: '3 have confirmed city=oslo',
    test:
      ([write = '']) =>
      ({ moment }, one) => {
        const entry = moment.entry(write)
        return entry !== null && moment.leader !== null && moment.leader.matchIndexOf(one.name) >= entry.index
      },
    highlights: highlightDiskEntry,
  },
  {
    singular: 'has WRITE',
    means: 'A local read would return this',
    plural: 'have WRITE',
    past: 'had WRITE',
    example: 'everybody has city=oslo',
    test: ([write = '']) => {
      const at = write.indexOf('=')
      const [key, value] = [write.slice(0, at), write.slice(at + 1)]
      return (_, one) => one.key(key)?.value === value
    },
    highlights: ([write], context, one) => highlightEntry(write, context, one),
  },
  {
    singular: 'has KEY',
    plural: 'have KEY',
    past: 'had KEY',
    example: 'nobody has city',
    test:
      ([key = '']) =>
      (_, one) =>
        one.key(key) !== null,
  },
]
