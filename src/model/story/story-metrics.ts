import { quorumSize } from '../../base/quorum.ts'
import type { LogPoint } from '../pb/raft-state.ts'
import {
  codeValue,
  countValue,
  entryIndexValue,
  kilobytesValue,
  memberValue,
  numberValue,
  secondsValue,
  termValue,
  type CaptionValue,
} from './caption-value.ts'
import type { RunMoment, MemberAtMoment } from './moment.ts'
import type { EvalContext } from './eval-context.ts'
import type { SlotValues } from './pattern.ts'

/** A value that a story can read from its run, in captions (`{term of n3}`) and in conditions (`term of n3 > 2`). */
export interface StoryMetric {
  readonly pattern: string
  /** The metric's Chinese name in a goal. Absent if the metric is not numeric and so cannot be compared. */
  readonly zh?: string
  readonly example: string
  /** Evaluates the metric, or returns null if it has no value at this moment. */
  readonly read: (context: EvalContext, slots: SlotValues) => CaptionValue | null
}

function integerValue(n: number | null | undefined): CaptionValue | null {
  return numberValue(n ?? undefined)
}

function memberOf({ moment }: EvalContext, name = ''): MemberAtMoment | null {
  return name === 'the leader' ? moment.leader : moment.member(name)
}

function logEntry({ moment }: EvalContext, write = ''): LogPoint | null {
  return moment.entry(write)
}

function wins(m: RunMoment): readonly { readonly id: number; readonly at: number }[] {
  return m.events('election').filter(({ result, pre }) => result === 'won' && !pre)
}

function voteSeconds({ moment }: EvalContext): CaptionValue | null {
  const [before, won] = [wins(moment).at(-2), wins(moment).at(-1)]
  const campaign = moment.events('campaign').find(({ id }) => id > (before?.id ?? -1))
  return won === undefined || campaign === undefined ? null : secondsValue(won.at - campaign.at)
}

function newestSnapshot({ moment }: EvalContext, name: string | undefined): number | undefined {
  return moment.events('snapshot-saved').findLast(({ member }) => member === name)?.index
}

/** Returns the first entry index encoded in a WAL file name such as `0000000000000001-000000000000000a.wal`. */
function firstIndexOfWalFile(path: string | undefined): number | undefined {
  const [, hex] = /-([\da-f]{16})\.wal$/.exec(path ?? '') ?? []
  return hex === undefined ? undefined : parseInt(hex, 16)
}

const KEYS = {
  version: { zh: 'KEY 的版本号', of: 'version' },
  revision: { zh: 'KEY 的修订号', of: 'modified' },
  'first revision': { zh: 'KEY 的创建修订号', of: 'created' },
} as const

export const STORY_METRICS: readonly StoryMetric[] = [
  { pattern: 'leader', example: 'leader', read: ({ moment }) => memberValue(moment.leader?.name) },
  {
    pattern: 'candidate',
    example: 'candidate',
    read: ({ moment }) => memberValue(moment.events('campaign').at(-1)?.member),
  },
  {
    pattern: 'voters',
    zh: '投票成员数',
    example: 'voters',
    read: ({ moment }) =>
      countValue(moment.members.filter(({ membership }) => membership === 'voter').length),
  },
  {
    pattern: 'quorum',
    zh: '法定人数',
    example: 'quorum',
    read: ({ moment }) =>
      countValue(quorumSize(moment.members.filter(({ membership }) => membership === 'voter').length)),
  },
  {
    pattern: 'votes of MEMBER',
    zh: 'MEMBER 的票数',
    example: 'votes of n4',
    read: (context, [name]) =>
      countValue(
        context.moment.events('tally').findLast(({ member }) => member === memberOf(context, name)?.name)
          ?.grants,
      ),
  },
  {
    pattern: 'leaders so far',
    zh: '至今的领导者数',
    example: 'leaders so far',
    read: ({ moment }) => countValue(wins(moment).length),
  },
  {
    pattern: 'elections in vain',
    zh: '没有结果的选举数',
    example: 'elections in vain',
    read: ({ moment }) =>
      countValue(
        Math.max(
          0,
          moment.events('campaign').filter(({ type }) => type !== 'pre').length - wins(moment).length,
        ),
      ),
  },
  { pattern: 'term', zh: '任期', example: 'term', read: ({ moment }) => termValue(moment.leader?.term) },
  {
    pattern: 'term of MEMBER',
    zh: 'MEMBER 的任期',
    example: 'term of n3',
    read: (context, [name]) => termValue(memberOf(context, name)?.term),
  },
  {
    pattern: 'term of WRITE',
    zh: 'WRITE 的任期',
    example: 'term of color=red',
    read: (context, [write]) => termValue(logEntry(context, write)?.term),
  },
  { pattern: 'seconds of the vote', zh: '投票用时（秒）', example: 'seconds of the vote', read: voteSeconds },
  {
    pattern: 'seconds without a leader',
    zh: '没有领导者的时间（秒）',
    example: 'seconds without a leader',
    read: ({ leaderless }) => secondsValue(leaderless ?? undefined),
  },
  {
    pattern: 'revision',
    zh: '修订号',
    example: 'revision',
    read: ({ moment }) => integerValue(moment.leader?.revision),
  },
  ...(['first revision', 'revision', 'version'] as const).map((what): StoryMetric => ({
    pattern: `${what} of KEY`,
    zh: KEYS[what].zh,
    example: `${what} of color`,
    read: ({ moment }, [key = '']) => integerValue(moment.leader?.key(key)?.[KEYS[what].of]),
  })),
  {
    pattern: 'entry of WRITE',
    zh: 'WRITE 的索引',
    example: 'entry of color=red',
    read: (context, [write]) => entryIndexValue(logEntry(context, write)),
  },
  {
    pattern: 'first entry of MEMBER',
    zh: 'MEMBER 的第一条日志',
    example: 'first entry of n1',
    read: (context, [name]) => integerValue(memberOf(context, name)?.first),
  },
  {
    pattern: 'last entry of MEMBER',
    zh: 'MEMBER 的最后一条日志',
    example: 'last entry of n1',
    read: (context, [name]) => entryIndexValue(memberOf(context, name)?.last),
  },
  {
    pattern: 'end of MEMBER',
    example: 'end of n1',
    read: (context, [name]) => logEndValue(memberOf(context, name)),
  },
  {
    pattern: 'size of MEMBER',
    zh: 'MEMBER 的数据文件大小（kB）',
    example: 'size of n1',
    read: (context, [name]) => dbSizeValue(memberOf(context, name), 'bytes'),
  },
  {
    pattern: 'free space of MEMBER',
    zh: 'MEMBER 的空闲空间（kB）',
    example: 'free space of n1',
    read: (context, [name]) => dbSizeValue(memberOf(context, name), 'free'),
  },
  {
    pattern: 'log files of MEMBER',
    zh: 'MEMBER 的日志文件数',
    example: 'log files of n1',
    read: (context, [name]) => countValue(memberOf(context, name)?.logFiles.length),
  },
  {
    pattern: 'newest log file of MEMBER',
    example: 'newest log file of n1',
    read: (context, [name]) => codeValue(memberOf(context, name)?.logFiles.at(-1)?.split('/').at(-1)),
  },
  {
    pattern: 'first entry of the newest log file of MEMBER',
    zh: 'MEMBER 最新日志文件的第一条日志',
    example: 'first entry of the newest log file of n1',
    read: (context, [name]) => integerValue(firstIndexOfWalFile(memberOf(context, name)?.logFiles.at(-1))),
  },
  {
    pattern: 'snapshots of MEMBER',
    zh: 'MEMBER 写过的快照数',
    example: 'snapshots of n1',
    read: ({ moment }, [name]) =>
      countValue(moment.events('snapshot-saved').filter(({ member }) => member === name).length),
  },
  {
    pattern: 'last entry in the snapshot of MEMBER',
    zh: 'MEMBER 的快照里最后一条日志',
    example: 'last entry in the snapshot of n1',
    read: (context, [name]) => integerValue(newestSnapshot(context, name)),
  },
  {
    pattern: 'cluster version',
    zh: '集群版本',
    example: 'cluster version',
    read: ({ moment }) =>
      numberValue(moment.leader?.clusterVersion == null ? undefined : Number(moment.leader.clusterVersion)),
  },
]

function logEndValue(member: MemberAtMoment | null): CaptionValue | null {
  return member === null ? null : { kind: 'end', ...member.last }
}

/** Returns a member's db size or free space in kB, or null if the member is down. */
function dbSizeValue(member: MemberAtMoment | null, what: 'bytes' | 'free'): CaptionValue | null {
  return member === null || member.status === 'down' ? null : kilobytesValue(member.db[what])
}
