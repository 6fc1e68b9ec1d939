import { minorNameOf } from '../releases/release-name.ts'
import { logEnds, votes, type Lit } from './lit.ts'
import type { MemberNow } from './moment.ts'
import { happened, type StoryNow } from './now.ts'
import type { Slots } from './pattern.ts'

/** What a member does, or is: one line of the table of conditions. Words in capitals are slots (`pattern.ts`). */
export interface Does {
  /** Of one, of several, and as it is told when it did not happen. */
  readonly one: string
  readonly many: string
  readonly past?: string
  /** When it is true, where the words do not say it. */
  readonly means?: string
  /** Behind the member's name. */
  readonly zh: string
  readonly example: string
  /** It is over at once, and counts until the next stop. */
  readonly instant?: true
  readonly test: (slots: Slots) => (now: StoryNow, member: MemberNow) => boolean
  /** What is lit where a story has waited for it, beside the members who do it. */
  readonly lit?: (slots: Slots, now: StoryNow, member: MemberNow) => readonly Lit[]
}

/** A write in a log, on everybody who has it there. */
function entryOn(write: string | undefined, { m }: StoryNow, member: MemberNow): readonly Lit[] {
  const entry = m.entry(write ?? '')
  return entry !== null && member.has(entry) ? [{ kind: 'entry', member: member.name, ...entry }] : []
}

function diskOf(slots: Slots, now: StoryNow, member: MemberNow): readonly Lit[] {
  return [{ kind: 'disk', member: member.name }, ...entryOn(slots[0], now, member)]
}

/** A member's answer to whoever has asked for its vote, while that is on its way. */
function answerOf({ m }: StoryNow, { name }: MemberNow, candidate: string | undefined): readonly Lit[] {
  return m.underway
    .filter(({ type, from, to }) => type.endsWith('VoteResp') && from === name && to === candidate)
    .map(({ msg }) => ({ kind: 'message', id: msg }))
}

/** What members do, in the order in which it is offered. */
export const DOES: readonly Does[] = [
  {
    one: 'leads',
    means: 'it takes itself for the leader: there may be two',
    many: 'lead',
    past: 'led',
    zh: '是领导者',
    example: '2 lead',
    test: () => (_, one) => one.leads && one.status !== 'down',
  },
  {
    one: 'follows MEMBER',
    means: 'it runs, and knows that one as its leader',
    many: 'follow MEMBER',
    past: 'followed MEMBER',
    zh: '跟随 MEMBER',
    example: 'everybody follows n1',
    test:
      ([whom]) =>
      ({ m }, one) =>
        one.status === 'running' &&
        one.lead !== null &&
        one.lead === (whom === 'the leader' ? m.leader?.name : whom),
  },
  {
    one: 'asks for votes',
    means: 'it stands for election, or first asks whether it would win',
    many: 'ask for votes',
    past: 'asked for votes',
    zh: '参选',
    example: 'somebody asks for votes',
    instant: true,
    test: () => (now, one) => happened(now, 'campaign', ({ member }) => member === one.name),
    lit: (_, __, { name }) => [{ kind: 'votes', member: name }],
  },
  {
    one: 'votes for MEMBER',
    many: 'vote for MEMBER',
    past: 'voted for MEMBER',
    zh: '投票给 MEMBER',
    example: 'n3 votes for n2',
    instant: true,
    test:
      ([whom]) =>
      (now, one) =>
        happened(now, 'vote', (vote) => vote.member === one.name && vote.candidate === whom && vote.granted),
    lit: ([whom = ''], now, voter) => [...votes(whom), ...answerOf(now, voter, whom)],
  },
  {
    one: 'refuses an older log',
    means: 'the candidate’s log is behind its own',
    many: 'refuse an older log',
    past: 'refused an older log',
    zh: '拒绝日志较旧的候选者',
    example: 'n3 refuses an older log',
    instant: true,
    test: () => (now, one) =>
      happened(now, 'vote', (vote) => vote.member === one.name && vote.reason === 'stale-log'),
    lit: (_, now, voter) => {
      const vote = now.m
        .told('vote')
        .findLast((one) => one.member === voter.name && one.reason === 'stale-log')
      const compared = [voter.name, ...(vote === undefined ? [] : [vote.candidate])]
      return [...logEnds(...compared), ...answerOf(now, voter, vote?.candidate)]
    },
  },
  {
    one: 'refuses MEMBER',
    means: 'for whatever reason',
    many: 'refuse MEMBER',
    past: 'refused MEMBER',
    zh: '不投票给 MEMBER',
    example: 'n3 refuses n2',
    instant: true,
    test:
      ([whom]) =>
      (now, one) =>
        happened(now, 'vote', (vote) => vote.member === one.name && vote.candidate === whom && !vote.granted),
    lit: ([whom = ''], now, voter) => [...votes(whom), ...answerOf(now, voter, whom)],
  },
  {
    one: 'is up',
    means: 'it runs, and takes requests',
    many: 'are up',
    past: 'was up',
    zh: '在工作',
    example: 'everybody is up',
    test: () => (_, one) => one.status !== 'down' && one.serves,
  },
  {
    one: 'is down',
    means: 'it has no process',
    many: 'are down',
    past: 'was down',
    zh: '已宕机',
    example: '2 are down',
    test: () => (_, one) => one.status === 'down',
  },
  {
    one: 'stops with TEXT',
    means: 'it ended by itself, and these were among its last words',
    many: 'stop with TEXT',
    past: 'stopped with TEXT',
    zh: '自己停止，并报告“TEXT”',
    example: 'n3 stops with "out of range"',
    instant: true,
    test:
      ([words = '']) =>
      (now, one) =>
        happened(
          now,
          'stopped',
          ({ member, why, text }) => member === one.name && why !== 'clean' && text.includes(words),
        ),
  },
  {
    one: 'runs RELEASE',
    many: 'run RELEASE',
    past: 'ran RELEASE',
    zh: '运行 RELEASE',
    example: 'only n3 runs 3.7',
    test:
      ([release]) =>
      (_, one) =>
        one.status !== 'down' && (one.release === release || minorNameOf(one.release) === release),
  },
  {
    one: 'is a voter',
    means: 'by the newest list of members',
    many: 'are voters',
    past: 'was a voter',
    zh: '是投票成员',
    example: '3 are voters',
    test: () => (_, one) => one.standing === 'voter',
  },
  {
    one: 'is a learner',
    many: 'are learners',
    past: 'was a learner',
    zh: '是学习者',
    example: 'n4 is a learner',
    test: () => (_, one) => one.standing === 'learner',
  },
  {
    one: 'is removed',
    many: 'are removed',
    past: 'was removed',
    zh: '已移除',
    example: 'n2 is removed',
    test: () => (_, one) => one.standing === 'removed',
  },
  {
    one: 'is up to date',
    means: 'it runs, and has all that the leader has',
    many: 'are up to date',
    past: 'was up to date',
    zh: '已跟上',
    example: 'n4 is up to date',
    test:
      () =>
      ({ m: { leader } }, one) =>
        one.status === 'running' &&
        leader !== null &&
        one.last.index === leader.last.index &&
        one.last.term === leader.last.term &&
        one.applied >= leader.commit,
  },
  {
    one: 'gets a snapshot',
    means: 'it has taken one over from the leader',
    many: 'get a snapshot',
    past: 'got a snapshot',
    zh: '收到快照',
    example: 'n3 gets a snapshot',
    instant: true,
    test: () => (now, one) => happened(now, 'snapshot-restored', ({ member }) => member === one.name),
  },
  {
    one: 'has WRITE in the log',
    many: 'have WRITE in the log',
    past: 'had WRITE in the log',
    zh: '的日志里有 WRITE',
    example: 'only n1 has color=red in the log',
    test:
      ([write = '']) =>
      ({ m }, one) =>
        one.has(m.entry(write)),
    lit: ([write], now, one) => entryOn(write, now, one),
  },
  {
    one: 'has WRITE on disk',
    means: 'it would survive a power cut',
    many: 'have WRITE on disk',
    past: 'had WRITE on disk',
    zh: '的磁盘上有 WRITE',
    example: '3 have color=red on disk',
    test:
      ([write = '']) =>
      ({ m }, one) =>
        one.stores(m.entry(write)),
    lit: diskOf,
  },
  {
    one: 'has WRITE committed',
    means: 'it knows that the write is committed',
    many: 'have WRITE committed',
    past: 'had WRITE committed',
    zh: '知道 WRITE 已提交',
    example: 'only n1 has color=red committed',
    test:
      ([write = '']) =>
      ({ m }, one) => {
        const entry = m.entry(write)
        return entry !== null && one.has(entry) && one.commit >= entry.index
      },
    lit: ([write], now, one) => entryOn(write, now, one),
  },
  {
    one: 'has confirmed WRITE',
    means: 'the leader knows that it is on its disk; the leader’s own counts',
    many: 'have confirmed WRITE',
    past: 'had confirmed WRITE',
    zh: '已确认 WRITE',
    example: '3 have confirmed color=red',
    test:
      ([write = '']) =>
      ({ m }, one) => {
        const entry = m.entry(write)
        return entry !== null && m.leader !== null && m.leader.heardFrom(one.name) >= entry.index
      },
    lit: diskOf,
  },
  {
    one: 'has WRITE',
    means: 'a read from its own keys would say so',
    many: 'have WRITE',
    past: 'had WRITE',
    zh: '有 WRITE',
    example: 'everybody has color=red',
    test: ([write = '']) => {
      const at = write.indexOf('=')
      const [key, value] = [write.slice(0, at), write.slice(at + 1)]
      return (_, one) => one.key(key)?.value === value
    },
    lit: ([write], now, one) => entryOn(write, now, one),
  },
  {
    one: 'has KEY',
    many: 'have KEY',
    past: 'had KEY',
    zh: '有 KEY',
    example: 'nobody has color',
    test:
      ([key = '']) =>
      (_, one) =>
        one.key(key) !== null,
  },
]
