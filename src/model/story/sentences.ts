import { BACKGROUND_CLIENT } from '../input/client-name.ts'
import type { SimMicros } from '../position.ts'
import type { TraceOf } from '../events/trace.ts'
import { votes, type Lit } from './lit.ts'
import type { AskedRequest, GuideMoment } from './moment.ts'
import { happened, type StoryNow, type TypedCommand } from './now.ts'
import type { Slots } from './pattern.ts'
import { areWritesAnswered } from './writes.ts'

/** A condition that has no member for its subject: one line of the table. */
export interface Sentence {
  readonly words: string
  readonly zh: string
  /** When it is true, where the words do not say it. */
  readonly means?: string
  readonly example: string
  readonly instant?: true
  readonly test: (now: StoryNow, slots: Slots) => boolean
  /** What is true instead, where the words do not say it. */
  readonly instead?: (now: StoryNow, slots: Slots) => string
  readonly lit?: (now: StoryNow, slots: Slots) => readonly Lit[]
}

type Answer = Pick<AskedRequest, 'text' | 'value' | 'heard'> & { readonly status: AskedRequest['status'] }

/** What became of the newest command that begins so; what etcdctl said without asking anybody counts, too. */
function answerTo({ m, typed }: StoryNow, command = ''): Answer | null {
  const own = (one: TypedCommand): Answer => ({ ...one, value: null, heard: [] })
  const asked = m.newest(command)
  const line = typed(command)
  return asked ?? (line === null ? null : own(line))
}

const NO_ANSWER: readonly AskedRequest['status'][] = ['timeout', 'lost', 'unavailable']

function insteadOf(now: StoryNow, [command = '']: Slots): string {
  const answer = answerTo(now, command)
  if (answer === null) return `nobody has asked "${command}"`
  if (answer.status === 'waiting') return 'it still waits'
  if (NO_ANSWER.includes(answer.status)) return 'it got no answer'
  const said = answer.value ?? answer.text.trim()
  if (answer.status === 'error') return `it fails with "${said}"`
  return said === '' ? 'it is answered, and says nothing' : `it is answered: ${said.slice(0, 80)}`
}

/** Whole words, or several of them as they stand. */
function says({ value, text, heard }: Answer, words: string): boolean {
  if (value === words) return true
  return [text, ...heard].some(
    (told) => told.split(/\s+/).includes(words) || (words.includes(' ') && told.includes(words)),
  )
}

const COMMANDS: readonly Sentence[] = [
  {
    words: 'TEXT is answered',
    means: 'it was done',
    zh: '“TEXT”成功',
    example: '"put color red" is answered',
    test: (now, [command]) => answerTo(now, command)?.status === 'ok',
  },
  {
    words: 'TEXT waits',
    means: 'no answer yet',
    zh: '“TEXT”还在等待',
    example: '"put color red" waits',
    test: (now, [command]) => answerTo(now, command)?.status === 'waiting',
  },
  {
    words: 'TEXT got no answer',
    means: 'the client has given up',
    zh: '“TEXT”没有响应',
    example: '"put color red" got no answer',
    test: (now, [command]) => NO_ANSWER.includes(answerTo(now, command)?.status ?? 'ok'),
  },
  {
    words: 'TEXT fails with TEXT',
    means: 'it was refused in these words',
    zh: '“TEXT”被拒绝：“TEXT”',
    example: '"put color red" fails with "space exceeded"',
    test: (now, [command, words = '']) => {
      const answer = answerTo(now, command)
      return answer?.status === 'error' && answer.text.includes(words)
    },
  },
  {
    words: 'TEXT says nothing',
    means: 'it was answered, and there is nothing',
    zh: '“TEXT”的结果是空的',
    example: '"get color" says nothing',
    test: (now, [command]) => {
      const answer = answerTo(now, command)
      if (answer?.status !== 'ok' || answer.value !== null) return false
      return answer.heard.length === 0 && answer.text.trim() === ''
    },
  },
  ...(['WORD', 'TEXT'] as const).map((what): Sentence => ({
    words: `TEXT says ${what}`,
    means: 'this was printed; by a watch, too',
    zh: `“TEXT”的结果里有 ${what}`,
    example: what === 'WORD' ? '"get color" says red' : '"watch color" says "has been compacted"',
    test: (now, [command, words = '']) => {
      const answer = answerTo(now, command)
      return answer !== null && says(answer, words)
    },
  })),
]

const FLIGHTS: Readonly<Record<string, string>> = { request: 'ClientRequest', answer: 'ClientReply' }

/** Messages of a type, between whom is named. */
const MESSAGES: readonly Sentence[] = [
  [' from NODE to NODE', (slots: Slots) => slots],
  [' from NODE', ([from]: Slots) => [from]],
  [' to NODE', ([to]: Slots) => [undefined, to]],
  ['', () => []],
].flatMap(([ends, who]): readonly Sentence[] => {
  const between = ends as string
  const is = (
    message: Pick<TraceOf<'sent'>, 'type' | 'from' | 'to'>,
    [type = '', ...names]: Slots,
  ): boolean => {
    const [from, to] = (who as (slots: Slots) => readonly (string | undefined)[])(names)
    return (
      message.type === (FLIGHTS[type] ?? type) &&
      message.from === (from ?? message.from) &&
      message.to === (to ?? message.to)
    )
  }
  const example = `MsgVote${between.replace('NODE', 'n2').replace('NODE', 'n3')}`
  const zh = between
    .replace(' from NODE to NODE', '（从 NODE 到 NODE）')
    .replace(' from NODE', '（从 NODE 发出）')
    .replace(' to NODE', '（发给 NODE）')
  return [
    {
      words: `MESSAGE${between} is on its way`,
      zh: `MESSAGE${zh} 在路上`,
      example: `${example} is on its way`,
      test: ({ m }, slots) => m.underway.some((message) => is(message, slots)),
      lit: ({ m }, slots) =>
        m.underway.filter((message) => is(message, slots)).map(({ msg }) => ({ kind: 'message', id: msg })),
    },
    {
      words: `MESSAGE${between} is lost`,
      zh: `MESSAGE${zh} 丢失`,
      example: `${example} is lost`,
      instant: true,
      test: (now, slots) => happened(now, 'dropped', (message) => is(message, slots)),
    },
  ]
})

/** So many of the app's writes are looked at. */
const LAST_WRITES = 10
/** A write that takes longer is one that etcd's own alert counts as slow. */
const QUICK: SimMicros = 150_000

function appIsAnswered(m: GuideMoment, within: SimMicros): boolean {
  const done = m.told('client-done')
  const sent = m.told('client-sent')
  let seen = 0
  for (let i = done.length - 1; i >= 0 && seen < LAST_WRITES; i--) {
    const { client, status, request, at } = done[i] as TraceOf<'client-done'>
    if (client !== BACKGROUND_CLIENT) continue
    seen++
    if (status !== 'ok') return false
    if (within < Infinity && at - (sent.findLast((one) => one.request === request)?.at ?? 0) > within)
      return false
  }
  return seen === LAST_WRITES
}

function isTied(m: GuideMoment): boolean {
  if (m.leader !== null) return false
  const asked = m.told('campaign').filter(({ type }) => type !== 'pre')
  const term = asked.at(-1)?.term
  const rivals = new Set(asked.filter((one) => one.term === term).map(({ member }) => member))
  const up = m.members.filter(({ status, standing }) => status === 'running' && standing === 'voter').length
  const answered = (name: string): number => {
    const tally = m.told('tally').findLast((one) => one.member === name && one.term === term && !one.pre)
    return tally === undefined ? 0 : tally.grants + tally.refusals
  }
  return rivals.size > 1 && [...rivals].every((name) => answered(name) >= up)
}

const REST: readonly Sentence[] = [
  {
    words: 'nothing is on its way',
    means: 'no message but heartbeats',
    zh: '网络里没有消息',
    example: 'nothing is on its way',
    test: ({ m }) => m.underway.length === 0,
  },
  {
    words: 'heartbeats go out',
    means: 'one is on its way',
    zh: '心跳在路上',
    example: 'heartbeats go out',
    test: ({ m }) => m.beats,
  },
  {
    words: 'the vote is tied',
    means: 'all who run have answered, and nobody has won',
    zh: '票数相同，无人当选',
    example: 'the vote is tied',
    test: ({ m }) => isTied(m),
    lit: ({ m }) => votes(...m.members.filter(({ status }) => status === 'running').map(({ name }) => name)),
  },
  {
    words: 'writes are answered',
    means: 'the newest write was done, whoever sent it',
    zh: '写入能成功',
    example: 'writes are answered',
    test: ({ m }) => areWritesAnswered(m),
  },
  {
    words: 'the app is answered',
    means: 'the last ten writes of the workload were',
    zh: '应用的写入都成功',
    example: 'the app is answered',
    test: ({ m }) => appIsAnswered(m, Infinity),
  },
  {
    words: 'the app is answered quickly',
    means: 'each of them within 150 ms',
    zh: '应用的写入都很快成功',
    example: 'the app is answered quickly',
    test: ({ m }) => appIsAnswered(m, QUICK),
  },
  {
    words: 'a promise is broken',
    means: 'one of the checkers of the rules says so',
    zh: '有承诺被打破',
    example: 'a promise is broken',
    test: ({ m }) => m.broken.length > 0,
  },
]

/** Every condition that is not about what members do, in the order in which it is offered. */
export const SENTENCES: readonly Sentence[] = [
  ...COMMANDS.map((one) => ({ ...one, instead: insteadOf })),
  ...MESSAGES,
  ...REST,
]
