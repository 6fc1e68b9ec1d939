import { quorumOf } from '../../base/quorum.ts'
import type { LogPoint } from '../pb/raft-state.ts'
import {
  code,
  count,
  entryFact,
  kilobytes,
  memberFact,
  number,
  seconds,
  termFact,
  type RunFact,
} from './fact.ts'
import type { GuideMoment, MemberNow } from './moment.ts'
import type { StoryNow } from './now.ts'
import type { Slots } from './pattern.ts'

/** What only the run knows: one line of the table. It stands in sentences, `{term of n3}`, and in conditions, `term of n3 > 2`. */
export interface Figure {
  readonly words: string
  /** What it is called in a goal; absent: nothing that could be compared. */
  readonly zh?: string
  readonly example: string
  /** null where the run has nothing to tell. */
  readonly read: (now: StoryNow, slots: Slots) => RunFact | null
}

function whole(n: number | null | undefined): RunFact | null {
  return number(n ?? undefined)
}

function memberOf({ m }: StoryNow, name = ''): MemberNow | null {
  return name === 'the leader' ? m.leader : m.member(name)
}

function logEntry({ m }: StoryNow, write = ''): LogPoint | null {
  return m.entry(write)
}

function wins(m: GuideMoment): readonly { readonly id: number; readonly at: number }[] {
  return m.told('election').filter(({ result, pre }) => result === 'won' && !pre)
}

function voteSeconds({ m }: StoryNow): RunFact | null {
  const [before, won] = [wins(m).at(-2), wins(m).at(-1)]
  const asked = m.told('campaign').find(({ id }) => id > (before?.id ?? -1))
  return won === undefined || asked === undefined ? null : seconds(won.at - asked.at)
}

function newestSnapshot({ m }: StoryNow, name: string | undefined): number | undefined {
  return m.told('snapshot-saved').findLast(({ member }) => member === name)?.index
}

/** `0000000000000001-000000000000000a.wal` says which entry comes first. */
function firstOfFile(path: string | undefined): number | undefined {
  const [, hex] = /-([\da-f]{16})\.wal$/.exec(path ?? '') ?? []
  return hex === undefined ? undefined : parseInt(hex, 16)
}

const KEYS = {
  version: { zh: 'KEY 的版本号', of: 'version' },
  revision: { zh: 'KEY 的修订号', of: 'modified' },
  'first revision': { zh: 'KEY 的创建修订号', of: 'created' },
} as const

export const FIGURES: readonly Figure[] = [
  { words: 'leader', example: 'leader', read: ({ m }) => memberFact(m.leader?.name) },
  {
    words: 'candidate',
    example: 'candidate',
    read: ({ m }) => memberFact(m.told('campaign').at(-1)?.member),
  },
  {
    words: 'voters',
    zh: '投票成员数',
    example: 'voters',
    read: ({ m }) => count(m.members.filter(({ standing }) => standing === 'voter').length),
  },
  {
    words: 'quorum',
    zh: '法定人数',
    example: 'quorum',
    read: ({ m }) => count(quorumOf(m.members.filter(({ standing }) => standing === 'voter').length)),
  },
  {
    words: 'votes of MEMBER',
    zh: 'MEMBER 的票数',
    example: 'votes of n4',
    read: (now, [name]) =>
      count(now.m.told('tally').findLast(({ member }) => member === memberOf(now, name)?.name)?.grants),
  },
  {
    words: 'leaders so far',
    zh: '至今的领导者数',
    example: 'leaders so far',
    read: ({ m }) => count(wins(m).length),
  },
  {
    words: 'elections in vain',
    zh: '没有结果的选举数',
    example: 'elections in vain',
    read: ({ m }) =>
      count(Math.max(0, m.told('campaign').filter(({ type }) => type !== 'pre').length - wins(m).length)),
  },
  { words: 'term', zh: '任期', example: 'term', read: ({ m }) => termFact(m.leader?.term) },
  {
    words: 'term of MEMBER',
    zh: 'MEMBER 的任期',
    example: 'term of n3',
    read: (now, [name]) => termFact(memberOf(now, name)?.term),
  },
  {
    words: 'term of WRITE',
    zh: 'WRITE 的任期',
    example: 'term of color=red',
    read: (now, [write]) => termFact(logEntry(now, write)?.term),
  },
  { words: 'seconds of the vote', zh: '投票用时（秒）', example: 'seconds of the vote', read: voteSeconds },
  {
    words: 'seconds without a leader',
    zh: '没有领导者的时间（秒）',
    example: 'seconds without a leader',
    read: ({ leaderless }) => seconds(leaderless ?? undefined),
  },
  { words: 'revision', zh: '修订号', example: 'revision', read: ({ m }) => whole(m.leader?.revision) },
  ...(['first revision', 'revision', 'version'] as const).map((what): Figure => ({
    words: `${what} of KEY`,
    zh: KEYS[what].zh,
    example: `${what} of color`,
    read: ({ m }, [key = '']) => whole(m.leader?.key(key)?.[KEYS[what].of]),
  })),
  {
    words: 'entry of WRITE',
    zh: 'WRITE 的索引',
    example: 'entry of color=red',
    read: (now, [write]) => entryFact(logEntry(now, write)),
  },
  {
    words: 'first entry of MEMBER',
    zh: 'MEMBER 的第一条日志',
    example: 'first entry of n1',
    read: (now, [name]) => whole(memberOf(now, name)?.first),
  },
  {
    words: 'last entry of MEMBER',
    zh: 'MEMBER 的最后一条日志',
    example: 'last entry of n1',
    read: (now, [name]) => entryFact(memberOf(now, name)?.last),
  },
  { words: 'end of MEMBER', example: 'end of n1', read: (now, [name]) => endFact(memberOf(now, name)) },
  {
    words: 'size of MEMBER',
    zh: 'MEMBER 的数据文件大小（kB）',
    example: 'size of n1',
    read: (now, [name]) => dbFact(memberOf(now, name), 'bytes'),
  },
  {
    words: 'free space of MEMBER',
    zh: 'MEMBER 的空闲空间（kB）',
    example: 'free space of n1',
    read: (now, [name]) => dbFact(memberOf(now, name), 'free'),
  },
  {
    words: 'log files of MEMBER',
    zh: 'MEMBER 的日志文件数',
    example: 'log files of n1',
    read: (now, [name]) => count(memberOf(now, name)?.logFiles.length),
  },
  {
    words: 'newest log file of MEMBER',
    example: 'newest log file of n1',
    read: (now, [name]) => code(memberOf(now, name)?.logFiles.at(-1)?.split('/').at(-1)),
  },
  {
    words: 'first entry of the newest log file of MEMBER',
    zh: 'MEMBER 最新日志文件的第一条日志',
    example: 'first entry of the newest log file of n1',
    read: (now, [name]) => whole(firstOfFile(memberOf(now, name)?.logFiles.at(-1))),
  },
  {
    words: 'snapshots of MEMBER',
    zh: 'MEMBER 写过的快照数',
    example: 'snapshots of n1',
    read: ({ m }, [name]) => count(m.told('snapshot-saved').filter(({ member }) => member === name).length),
  },
  {
    words: 'last entry in the snapshot of MEMBER',
    zh: 'MEMBER 的快照里最后一条日志',
    example: 'last entry in the snapshot of n1',
    read: (now, [name]) => whole(newestSnapshot(now, name)),
  },
  {
    words: 'cluster version',
    zh: '集群版本',
    example: 'cluster version',
    read: ({ m }) => number(m.leader?.clusterVersion == null ? undefined : Number(m.leader.clusterVersion)),
  },
]

function endFact(member: MemberNow | null): RunFact | null {
  return member === null ? null : { kind: 'end', ...member.last }
}

/** Of a process: files that nobody has open tell nothing here. */
function dbFact(member: MemberNow | null, what: 'bytes' | 'free'): RunFact | null {
  return member === null || member.status === 'down' ? null : kilobytes(member.db[what])
}
