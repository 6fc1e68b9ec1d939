import type { TraceEventOf } from '../../model/events/trace.ts'
import { voteHighlights, type HighlightTarget } from '../highlight-target.ts'
import {
  type MemberAtMoment,
  type PutAtMoment,
  type RequestAtMoment,
  type RunMoment,
  happenedSinceLastStoryStep,
  wonElections,
  type StoryEvalContext,
  type TypedCommandResult,
} from './moment.ts'
import type { PatternSlotValues } from './syntax.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import { getGivenLogs } from '../../model/raft-logs/config.ts'
import type { TermAndIndex } from '../../model/raft-state.ts'
import type { SimMicros } from '../../model/position.ts'

/** A story condition about commands, messages or the whole cluster, rather than about particular members. */
export interface StoryClusterCondition {
  readonly pattern: string
  /** An explanation of when the condition holds, if its wording is not enough. */
  readonly means?: string
  readonly example: string
  readonly instant?: true
  readonly test: (context: StoryEvalContext, slots: PatternSlotValues) => boolean
  /** Describes the actual state when the condition is false. */
  readonly describeActual?: (context: StoryEvalContext, slots: PatternSlotValues) => string
  readonly highlights?: (context: StoryEvalContext, slots: PatternSlotValues) => readonly HighlightTarget[]
}

type CommandOutcome = Pick<RequestAtMoment, 'text' | 'value' | 'watchOutput'> & {
  readonly status: RequestAtMoment['status']
}

/**
 * Returns the outcome of the latest command with the given prefix, including errors that etcdctl reports without a
 * request.
 */
function outcomeOf({ moment, typed }: StoryEvalContext, command = ''): CommandOutcome | null {
  const own = (one: TypedCommandResult): CommandOutcome => ({ ...one, value: null, watchOutput: [] })
  const request = moment.latestRequest(command)
  const line = typed(command)
  return request ?? (line === null ? null : own(line))
}

const NO_RESPONSE_STATUSES: readonly RequestAtMoment['status'][] = ['timeout', 'lost', 'unavailable']

function describeOutcome(context: StoryEvalContext, [command = '']: PatternSlotValues): string {
  const outcome = outcomeOf(context, command)
  if (outcome === null) return `no client has sent "${command}"`
  if (outcome.status === 'waiting') return 'it is still pending'
  if (NO_RESPONSE_STATUSES.includes(outcome.status)) return 'it got no answer'
  const output = outcome.value ?? outcome.text.trim()
  if (outcome.status === 'error') return `it fails with "${output}"`
  return output === '' ? 'it succeeded with no output' : `it is answered: ${output.slice(0, 80)}`
}

/** Returns whether a command's output contains `words`, as a whole word or as an exact phrase. */
function outputContains({ value, text, watchOutput }: CommandOutcome, words: string): boolean {
  if (value === words) return true
  return [text, ...watchOutput].some(
    (chunk) => chunk.split(/\s+/).includes(words) || (words.includes(' ') && chunk.includes(words)),
  )
}

const COMMANDS: readonly StoryClusterCondition[] = [
  {
    pattern: 'TEXT is answered',
    means: 'The request succeeded',
    example: '"put city oslo" is answered',
    test: (context, [command]) => outcomeOf(context, command)?.status === 'ok',
  },
  {
    pattern: 'TEXT waits',
    means: 'No response has arrived yet',
    example: '"put city oslo" waits',
    test: (context, [command]) => outcomeOf(context, command)?.status === 'waiting',
  },
  {
    pattern: 'TEXT got no answer',
    means: 'The client timed out',
    example: '"put city oslo" got no answer',
    test: (context, [command]) => NO_RESPONSE_STATUSES.includes(outcomeOf(context, command)?.status ?? 'ok'),
  },
  {
    pattern: 'TEXT fails with TEXT',
    means: 'It failed with this error text',
    example: '"put city oslo" fails with "space exceeded"',
    test: (context, [command, words = '']) => {
      const outcome = outcomeOf(context, command)
      return outcome?.status === 'error' && outcome.text.includes(words)
    },
  },
  {
    pattern: 'TEXT says nothing',
    means: 'The result was empty',
    example: '"get city" says nothing',
    test: (context, [command]) => {
      const outcome = outcomeOf(context, command)
      if (outcome?.status !== 'ok' || outcome.value !== null) return false
      return outcome.watchOutput.length === 0 && outcome.text.trim() === ''
    },
  },
  ...(['WORD', 'TEXT'] as const).map((what): StoryClusterCondition => ({
    pattern: `TEXT says ${what}`,
    means: 'The output contains this text, including watch output',
    example: what === 'WORD' ? '"get city" says oslo' : '"watch city" says "has been compacted"',
    test: (context, [command, words = '']) => {
      const outcome = outcomeOf(context, command)
      return outcome !== null && outputContains(outcome, words)
    },
  })),
]

/** Returns whether a member has a put's entry, or has compacted its log past that index. */
function keeps(member: MemberAtMoment, { entry }: PutAtMoment): boolean {
  return entry !== null && (member.has(entry) || entry.index < member.first)
}

function isCommitted(put: PutAtMoment, { leader }: RunMoment): boolean {
  return leader !== null && keeps(leader, put) && (put.entry?.index ?? Infinity) <= leader.commit
}

/** Creates a condition that holds if any recent put has this fate, so that a goal need not dictate a key and a value. */
function anyWrite(
  pattern: string,
  means: string,
  hasFate: (put: PutAtMoment, moment: RunMoment) => boolean,
): StoryClusterCondition {
  const test = ({ moment }: StoryEvalContext): boolean =>
    moment.recentPuts.some((put) => hasFate(put, moment))
  return { pattern, means, example: pattern, test }
}

const WRITE_FATES: readonly StoryClusterCondition[] = [
  anyWrite(
    'a write is stuck',
    'It has waited for longer than a heartbeat interval',
    ({ status, sentAt }, { at, config }) => status === 'waiting' && at - sentAt > 1000 * config.heartbeatMs,
  ),
  anyWrite(
    'a write succeeds under a new leader',
    'The latest leader, which is not the first, appended it',
    ({ status, entry }, moment) =>
      status === 'ok' &&
      entry !== null &&
      entry.term === moment.leader?.term &&
      wonElections(moment).length > 1,
  ),
  anyWrite(
    'a write that timed out is committed',
    'The latest leader has committed it',
    (put, moment) => NO_RESPONSE_STATUSES.includes(put.status) && isCommitted(put, moment),
  ),
  anyWrite(
    'a write that timed out is in no log',
    'It never arrived, or it was overwritten',
    (put, { members }) =>
      NO_RESPONSE_STATUSES.includes(put.status) && !members.some((one) => keeps(one, put)),
  ),
  anyWrite(
    'an acknowledged write is lost',
    'The latest leader lacks its entry',
    (put, { leader }) =>
      put.status === 'ok' &&
      leader !== null &&
      leader.term > (put.entry?.term ?? Infinity) &&
      !keeps(leader, put),
  ),
]

const FLIGHTS: Readonly<Record<string, string>> = { request: 'ClientRequest', answer: 'ClientReply' }

/** Conditions on messages of a type, optionally restricted by sender and receiver. */
const MESSAGES: readonly StoryClusterCondition[] = [
  [' from NODE to NODE', (slots: PatternSlotValues) => slots],
  [' from NODE', ([from]: PatternSlotValues) => [from]],
  [' to NODE', ([to]: PatternSlotValues) => [undefined, to]],
  ['', () => []],
].flatMap(([ends, who]): readonly StoryClusterCondition[] => {
  const between = ends as string
  const is = (
    message: Pick<TraceEventOf<'sent'>, 'type' | 'from' | 'to'>,
    [type = '', ...names]: PatternSlotValues,
  ): boolean => {
    const [from, to] = (who as (slots: PatternSlotValues) => readonly (string | undefined)[])(names)
    return (
      message.type === (FLIGHTS[type] ?? type) &&
      message.from === (from ?? message.from) &&
      message.to === (to ?? message.to)
    )
  }
  const example = `MsgVote${between.replace('NODE', 'n2').replace('NODE', 'n3')}`
  return [
    {
      pattern: `MESSAGE${between} is on its way`,
      example: `${example} is on its way`,
      test: ({ moment }, slots) => moment.inFlight.some((message) => is(message, slots)),
      highlights: ({ moment }, slots) =>
        moment.inFlight
          .filter((message) => is(message, slots))
          .map(({ msg, type, from, to }) => ({
            kind: 'message',
            id: msg,
            ...(type === 'MsgApp' && { append: { from, to } }),
          })),
    },
    {
      pattern: `MESSAGE${between} is lost`,
      example: `${example} is lost`,
      instant: true,
      test: (context, slots) =>
        happenedSinceLastStoryStep(context, 'dropped', (message) => is(message, slots)),
    },
  ]
})

function isTied(m: RunMoment): boolean {
  if (m.leader !== null) return false
  const campaigns = m.events('campaign').filter(({ type }) => type !== 'pre')
  const term = campaigns.at(-1)?.term
  const rivals = new Set(campaigns.filter((one) => one.term === term).map(({ member }) => member))
  const up = m.members.filter(
    ({ status, membership }) => status === 'running' && membership === 'voter',
  ).length
  const answered = (name: string): number => {
    const tally = m.events('tally').findLast((one) => one.member === name && one.term === term && !one.pre)
    return tally === undefined ? 0 : tally.grants + tally.rejections
  }
  return rivals.size > 1 && [...rivals].every((name) => answered(name) >= up)
}

/** Returns whether every member that had an entry has truncated it at a conflict. Wiping a disk does not overwrite it. */
function isOverwritten(moment: RunMoment, { index, term }: TermAndIndex): boolean {
  if (moment.members.some((member) => member.has({ index, term }))) return false
  const { config } = moment
  const given = (getGivenLogs(config) ?? []).flatMap(({ terms }, row) =>
    terms[index - 1] === term ? [config.initialCluster[row]?.name] : [],
  )
  const appended = moment
    .events('appended')
    .flatMap((one) => (one.term === term && one.first <= index && index <= one.last ? [one.member] : []))
  const truncations = moment.events('truncated').filter(({ from, last }) => from <= index && index <= last)
  const holders = [...given, ...appended]
  return holders.length > 0 && holders.every((name) => truncations.some(({ member }) => member === name))
}

const REST: readonly StoryClusterCondition[] = [
  {
    pattern: 'entry NUMBER of term NUMBER is overwritten',
    means: 'Every member that had it has truncated it',
    example: 'entry 5 of term 3 is overwritten',
    test: ({ moment }, [index, term]) => isOverwritten(moment, { index: Number(index), term: Number(term) }),
  },
  {
    pattern: 'nothing is on its way',
    means: 'Only heartbeats are in flight',
    example: 'nothing is on its way',
    test: ({ moment }) => moment.inFlight.length === 0,
  },
  {
    pattern: 'heartbeats go out',
    means: 'A heartbeat is in flight',
    example: 'heartbeats go out',
    test: ({ moment }) => moment.heartbeatInFlight,
  },
  {
    pattern: 'the vote is tied',
    means: 'All running members responded, and no candidate won',
    example: 'the vote is tied',
    test: ({ moment }) => isTied(moment),
    highlights: ({ moment }) =>
      voteHighlights(...moment.members.filter(({ status }) => status === 'running').map(({ name }) => name)),
  },
  {
    pattern: 'writes are answered',
    means: 'The latest write from any client succeeded',
    example: 'writes are answered',
    test: ({ moment }) => areWritesSucceeding(moment),
  },
  {
    pattern: 'an invariant is violated',
    means: 'An invariant is violated',
    example: 'an invariant is violated',
    test: ({ moment }) => moment.violations.length > 0,
  },
  {
    pattern: 'no disk is tampered with',
    means:
      'No fsync has reported success without writing, and no member’s files were imported, corrupted or replaced',
    example: 'no disk is tampered with',
    test: ({ moment }) => !moment.hasTamperedDisk,
  },
]

/** All story conditions that are not member predicates, in the order in which they are suggested. */
export const STORY_CLUSTER_CONDITIONS: readonly StoryClusterCondition[] = [
  ...COMMANDS.map((one) => ({ ...one, describeActual: describeOutcome })),
  ...WRITE_FATES,
  ...MESSAGES,
  ...REST,
]

/** How long a write may be pending before it counts as unanswered. */
const PENDING_GRACE_MICROS: SimMicros = 900_000

export function isWriteRequest({ verb }: ClientRequest): boolean {
  return verb === 'put' || verb === 'del' || verb === 'txn'
}

/**
 * Returns whether the latest write from any client succeeded, ignoring writes that were only just sent. False if there
 * is none.
 */
export function areWritesSucceeding(m: RunMoment): boolean {
  const [sent, done] = [m.events('client-sent'), m.events('client-done')]
  for (let i = sent.length - 1; i >= 0; i--) {
    const write = sent[i]
    if (write === undefined || !isWriteRequest(write.what)) continue
    const end = done.findLast(({ request, id }) => request === write.request || id < write.id)
    if (end?.request === write.request) return end.status === 'ok'
    if (m.at - write.at >= PENDING_GRACE_MICROS) return false
  }
  return false
}
