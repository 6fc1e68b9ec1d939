import { quorumSize } from '../../base/quorum.ts'
import type { TermAndIndex } from '../../model/raft-state.ts'
import {
  codeCaptionValue,
  countCaptionValue,
  entryIndexCaptionValue,
  kilobytesCaptionValue,
  memberCaptionValue,
  numberCaptionValue,
  secondsCaptionValue,
  termCaptionValue,
  type CaptionValue,
} from '../caption-value.ts'
import { wonElections, type MemberAtMoment, type RunMoment, type StoryEvalContext } from './moment.ts'
import type { PatternSlotValues } from './syntax.ts'
import { toObjectRequest } from '../../model/application.ts'

/** A value that a story can read from its run, in captions (`{term of n3}`) and in conditions (`term of n3 > 2`). */
export interface StoryMetric {
  readonly pattern: string
  /** False if the value is not a number, and so cannot be compared in a condition. */
  readonly isNumeric?: false
  readonly example: string
  /** Evaluates the metric, or returns null if it has no value at this moment. */
  readonly read: (context: StoryEvalContext, slots: PatternSlotValues) => CaptionValue | null
}

function integerValue(n: number | null | undefined): CaptionValue | null {
  return numberCaptionValue(n ?? undefined)
}

function memberOf({ moment }: StoryEvalContext, name = ''): MemberAtMoment | null {
  return name === 'the leader' ? moment.leader : moment.member(name)
}

function logEntry({ moment }: StoryEvalContext, write = ''): TermAndIndex | null {
  return moment.entry(write)
}

/** Counts the elections that have started, whether won or lost, without pre-votes. */
function countElections(moment: RunMoment): number {
  return moment.events('campaign').filter(({ type }) => type !== 'pre').length
}

function voteSeconds({ moment }: StoryEvalContext): CaptionValue | null {
  const [before, won] = [wonElections(moment).at(-2), wonElections(moment).at(-1)]
  const campaign = moment.events('campaign').find(({ id }) => id > (before?.id ?? -1))
  return won === undefined || campaign === undefined ? null : secondsCaptionValue(won.at - campaign.at)
}

function newestSnapshot({ moment }: StoryEvalContext, name: string | undefined): number | undefined {
  return moment.events('snapshot-saved').findLast(({ member }) => member === name)?.index
}

/** Returns the first entry index encoded in a WAL file name such as `0000000000000001-000000000000000a.wal`. */
function firstIndexOfWalFile(path: string | undefined): number | undefined {
  const [, hex] = /-([\da-f]{16})\.wal$/.exec(path ?? '') ?? []
  return hex === undefined ? undefined : parseInt(hex, 16)
}

const KEY_FIELDS = { version: 'version', revision: 'modified', 'first revision': 'created' } as const

export const STORY_METRICS: readonly StoryMetric[] = [
  {
    pattern: 'leader',
    isNumeric: false,
    example: 'leader',
    read: ({ moment }) => memberCaptionValue(moment.leader?.name),
  },
  {
    pattern: 'candidate',
    isNumeric: false,
    example: 'candidate',
    read: ({ moment }) => memberCaptionValue(moment.events('campaign').at(-1)?.member),
  },
  {
    pattern: 'voters',
    example: 'voters',
    read: ({ moment }) =>
      countCaptionValue(moment.members.filter(({ membership }) => membership === 'voter').length),
  },
  {
    pattern: 'quorum',
    example: 'quorum',
    read: ({ moment }) =>
      countCaptionValue(quorumSize(moment.members.filter(({ membership }) => membership === 'voter').length)),
  },
  {
    pattern: 'votes of MEMBER',
    example: 'votes of n4',
    read: (context, [name]) =>
      countCaptionValue(
        context.moment.events('tally').findLast(({ member }) => member === memberOf(context, name)?.name)
          ?.grants,
      ),
  },
  {
    pattern: 'leaders so far',
    example: 'leaders so far',
    read: ({ moment }) => countCaptionValue(wonElections(moment).length),
  },
  {
    pattern: 'elections so far',
    example: 'elections so far',
    read: ({ moment }) => countCaptionValue(countElections(moment)),
  },
  {
    pattern: 'elections in vain',
    example: 'elections in vain',
    read: ({ moment }) =>
      countCaptionValue(Math.max(0, countElections(moment) - wonElections(moment).length)),
  },
  { pattern: 'term', example: 'term', read: ({ moment }) => termCaptionValue(moment.leader?.term) },
  {
    pattern: 'term of MEMBER',
    example: 'term of n3',
    read: (context, [name]) => termCaptionValue(memberOf(context, name)?.term),
  },
  {
    pattern: 'term of WRITE',
    example: 'term of city=oslo',
    read: (context, [write]) => termCaptionValue(logEntry(context, write)?.term),
  },
  { pattern: 'seconds of the vote', example: 'seconds of the vote', read: voteSeconds },
  {
    pattern: 'seconds without a leader',
    example: 'seconds without a leader',
    read: ({ leaderless }) => secondsCaptionValue(leaderless ?? undefined),
  },
  {
    pattern: 'revision',
    example: 'revision',
    read: ({ moment }) => integerValue(moment.leader?.revision),
  },
  ...(['first revision', 'revision', 'version'] as const).map((what): StoryMetric => ({
    pattern: `${what} of KEY`,
    example: `${what} of city`,
    read: ({ moment }, [key = '']) => integerValue(moment.leader?.key(key)?.[KEY_FIELDS[what]]),
  })),
  ...(['keys', 'writes', 'revision'] as const).map((what): StoryMetric => ({
    pattern: `${what} under KEY`,
    example: `${what} under /app/`,
    read: ({ moment }, [prefix = '']) =>
      (what === 'revision' ? integerValue : countCaptionValue)(moment.leader?.keysUnder(prefix)?.[what]),
  })),
  {
    pattern: 'compaction revision',
    example: 'compaction revision',
    read: ({ moment }) => integerValue(moment.leader?.compacted),
  },
  {
    pattern: 'failed compares',
    example: 'failed compares',
    read: ({ moment }) =>
      countCaptionValue(
        moment.events('client-done').filter((event) => toObjectRequest(event)?.state === 'conflict').length,
      ),
  },
  {
    pattern: 'entry of WRITE',
    example: 'entry of city=oslo',
    read: (context, [write]) => entryIndexCaptionValue(logEntry(context, write)),
  },
  {
    pattern: 'first entry of MEMBER',
    example: 'first entry of n1',
    read: (context, [name]) => integerValue(memberOf(context, name)?.first),
  },
  {
    pattern: 'last entry of MEMBER',
    example: 'last entry of n1',
    read: (context, [name]) => entryIndexCaptionValue(memberOf(context, name)?.last),
  },
  {
    pattern: 'end of MEMBER',
    isNumeric: false,
    example: 'end of n1',
    read: (context, [name]) => logEndValue(memberOf(context, name)),
  },
  {
    pattern: 'size of MEMBER',
    example: 'size of n1',
    read: (context, [name]) => dbSizeValue(memberOf(context, name), 'bytes'),
  },
  {
    pattern: 'free space of MEMBER',
    example: 'free space of n1',
    read: (context, [name]) => dbSizeValue(memberOf(context, name), 'free'),
  },
  {
    pattern: 'log files of MEMBER',
    example: 'log files of n1',
    read: (context, [name]) => countCaptionValue(memberOf(context, name)?.logFiles.length),
  },
  {
    pattern: 'newest log file of MEMBER',
    isNumeric: false,
    example: 'newest log file of n1',
    read: (context, [name]) => codeCaptionValue(memberOf(context, name)?.logFiles.at(-1)?.split('/').at(-1)),
  },
  {
    pattern: 'first entry of the newest log file of MEMBER',
    example: 'first entry of the newest log file of n1',
    read: (context, [name]) => integerValue(firstIndexOfWalFile(memberOf(context, name)?.logFiles.at(-1))),
  },
  {
    pattern: 'snapshots of MEMBER',
    example: 'snapshots of n1',
    read: ({ moment }, [name]) =>
      countCaptionValue(moment.events('snapshot-saved').filter(({ member }) => member === name).length),
  },
  {
    pattern: 'last entry in the snapshot of MEMBER',
    example: 'last entry in the snapshot of n1',
    read: (context, [name]) => integerValue(newestSnapshot(context, name)),
  },
]

function logEndValue(member: MemberAtMoment | null): CaptionValue | null {
  return member === null ? null : { kind: 'end', ...member.last }
}

/** Returns a member's db size or free space in kB, or null if the member is down. */
function dbSizeValue(member: MemberAtMoment | null, what: 'bytes' | 'free'): CaptionValue | null {
  return member === null || member.status === 'down' ? null : kilobytesCaptionValue(member.db[what])
}
