import {
  SIGNS,
  type Explained,
  type Shown,
  type Sign,
  type Stand,
} from '../../../model/protocol/view/signs.ts'
import type { ClientFormFields } from '../../session/store/app-state.ts'
import type { PlayedStop } from '../../../model/story/story.ts'

/** From this stop on, counted from 1, a lesson draws these signs. `brings`: the one that is new, and is explained there. */
interface Row {
  readonly stop: number
  readonly draws: readonly Sign[]
  readonly brings?: Sign
  /** Of an exercise: all that it needs beside a press on a server, which crashes it or starts it again. */
  readonly asks?: readonly Request[]
}

type Request = Pick<ClientFormFields, 'verb' | 'key' | 'value'>

const WRITE: Request = { verb: 'put', key: 'color', value: 'red' }
const READ: Request = { verb: 'get', key: 'color', value: '' }

const LISTS: readonly Sign[] = ['list', 'value', 'client', 'name']
const LED: readonly Sign[] = [...LISTS, 'crown']
const LOGS: readonly Sign[] = [...LED, 'log', 'disk']
const COMMITS: readonly Sign[] = [...LOGS, 'commit']
const VOTES: readonly Sign[] = ['name', 'timer', 'votes', 'crown']

/**
 * Which story brings which sign. These stories are calm: they draw nothing else, and their page has no tabs, tools or time. A client's
 * card, a broken cable and a server that is down have their words on them. After each lesson stands its exercise.
 */
export const SIGN_TABLE: Readonly<Record<string, readonly Row[]>> = {
  'lesson-why-a-majority': [
    { stop: 1, draws: ['list', 'value', 'name'], brings: 'list' },
    { stop: 2, draws: LISTS },
    { stop: 5, draws: [...LISTS, 'brace'], brings: 'brace' },
    // A brace would answer the question.
    { stop: 6, draws: LISTS },
    { stop: 7, draws: [...LISTS, 'brace'] },
  ],
  'exercise-as-many-as-you-can': [{ stop: 1, draws: LISTS, asks: [WRITE] }],
  'lesson-the-life-of-a-write': [
    { stop: 1, draws: LED, brings: 'crown' },
    { stop: 2, draws: [...LED, 'log'], brings: 'log' },
    // Stop 3 has the first message, and its sentence says so.
    { stop: 4, draws: [...LED, 'log', 'memory'], brings: 'memory' },
    { stop: 5, draws: LOGS, brings: 'disk' },
    { stop: 7, draws: COMMITS, brings: 'commit' },
  ],
  'exercise-three-disks': [{ stop: 1, draws: COMMITS, asks: [WRITE] }],
  'lesson-the-leader-dies': [
    { stop: 1, draws: COMMITS },
    { stop: 5, draws: [...COMMITS, 'time'], brings: 'time' },
  ],
  'exercise-three-leaders': [{ stop: 1, draws: COMMITS, asks: [READ] }],
  'lesson-who-may-lead': [
    { stop: 1, draws: ['name', 'timer'], brings: 'timer' },
    { stop: 2, draws: ['name', 'timer', 'ballot'], brings: 'ballot' },
    { stop: 3, draws: VOTES, brings: 'votes' },
    { stop: 4, draws: [...VOTES, 'term'], brings: 'term' },
    { stop: 9, draws: [...COMMITS, 'votes', 'term'] },
  ],
  'exercise-refused': [{ stop: 1, draws: [...COMMITS, ...VOTES, 'term'], asks: [WRITE] }],
  // A lecture begins with these, and a class has not done the lessons.
  'one-server': [{ stop: 1, draws: LISTS, brings: 'list' }],
  'two-copies': [
    { stop: 1, draws: LISTS },
    { stop: 4, draws: [...LISTS, 'brace'], brings: 'brace' },
  ],
  'two-majorities': [
    { stop: 1, draws: LED, brings: 'crown' },
    { stop: 2, draws: ['list', 'value', 'name', 'crown'] },
    { stop: 3, draws: ['list', 'value', 'name', 'crown', 'votes'], brings: 'votes' },
  ],
  'first-election': [
    { stop: 1, draws: ['name', 'timer'], brings: 'timer' },
    { stop: 2, draws: [...VOTES, 'term'], brings: 'term' },
    { stop: 5, draws: [...VOTES, 'term', 'heartbeat'], brings: 'heartbeat' },
  ],
  'split-vote': [{ stop: 1, draws: [...VOTES, 'term'] }],
}

function rowAt(page: string, step: number): Row | undefined {
  return Object.hasOwn(SIGN_TABLE, page)
    ? SIGN_TABLE[page]?.findLast(({ stop }) => stop <= step + 1)
    : undefined
}

/** What the reader of a calm exercise may ask of the cluster. */
export function requestsOf(page: string): readonly Request[] {
  return rowAt(page, 0)?.asks ?? []
}

/** What a calm lesson draws at a step, counted from 0; null for any other page. */
export function calmAt(page: string, step: number): Shown | null {
  const row = rowAt(page, step)
  if (row === undefined) return null
  const signs = SIGNS.filter((sign) => row.draws.includes(sign))
  const stand: Stand = signs.includes('crown') || signs.includes('timer') ? 'apart' : 'abreast'
  return {
    signs,
    // A heartbeat flies, so it has its word with it.
    named: row.brings === 'heartbeat' ? row.brings : null,
    stand,
    ...(row.brings !== undefined && row.stop === step + 1 && { explains: row.brings }),
  }
}

/** A sign matters where a stop lights, checks or counts something that is called so; of several the first one. A crown has its word on its plate. */
const MATTERS: readonly (readonly [Sign, RegExp])[] = [
  ['timer', /^timer$/],
  ['votes', /^votes$|^MsgVoteResp is/],
  ['log', /^(entry|log-end)$|in the log/],
  ['commit', /\bcommitted\b/],
  ['disk', /\bon disk\b/],
  ['term', /^term\b/],
]

/**
 * What any other story explains at a stop, beside the whole dial: the first sign that the reader has not `met`, of the `details`
 * that the picture has and of those that matter there. A question is not disturbed by details. A snapshot that arrives is always named.
 */
export function explainedAt(
  { lit, checks, facts, answers }: PlayedStop,
  details: readonly Explained[],
  met: readonly string[],
): Explained | undefined {
  if (checks.some((one) => /^(?!not |nobody ).* gets? a snapshot/.test(one))) return 'snapshot'
  const words = [...lit.map(({ kind }) => kind), ...checks, ...Object.keys(facts)]
  const matter = MATTERS.flatMap(([sign, said]) => (words.some((one) => said.test(one)) ? [sign] : []))
  const seen = answers.length > 0 ? [] : details
  // The log comes before its parts.
  const first: readonly Explained[] = seen.some((one) => one !== 'check') ? ['log'] : []
  return [...first, ...seen.filter((one) => one === 'snapshot'), ...matter, ...seen].find(
    (sign) => !met.includes(sign),
  )
}
