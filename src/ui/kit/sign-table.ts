import { EVERYTHING, SIGNS, type Shown, type Sign, type Stand } from '../../protocol/view/signs.ts'
import type { ClientFormFields } from '../../session/store/app-state.ts'
import type { PlayedSaid } from '../../story/story.ts'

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
    { stop: 2, draws: LOGS, brings: 'log' },
    { stop: 3, draws: LOGS, brings: 'disk' },
    { stop: 5, draws: COMMITS, brings: 'commit' },
  ],
  'exercise-three-disks': [{ stop: 1, draws: COMMITS, asks: [WRITE] }],
  'lesson-the-leader-dies': [
    { stop: 1, draws: COMMITS },
    { stop: 5, draws: [...COMMITS, 'time'], brings: 'time' },
  ],
  'exercise-three-leaders': [{ stop: 1, draws: COMMITS, asks: [READ] }],
  'lesson-who-may-lead': [
    { stop: 1, draws: ['name', 'timer'], brings: 'timer' },
    { stop: 2, draws: VOTES, brings: 'votes' },
    { stop: 3, draws: [...VOTES, 'term'], brings: 'term' },
    { stop: 8, draws: [...COMMITS, 'votes', 'term'] },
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
 * What any other story draws at each stop: the whole dial, and for a reader who does not know a sign its meaning, where it first matters.
 * On a phone that is never where `show` has taken the picture's place.
 */
export function wholeAt(
  stops: readonly PlayedSaid[],
  known: readonly string[],
  isPhone = false,
): readonly Shown[] {
  const met = new Set(known)
  return stops.map(({ lit, checks, facts, shown }) => {
    if (isPhone && shown.unasked !== true && shown.what !== 'nothing') return EVERYTHING
    const words = [...lit.map(({ kind }) => kind), ...checks, ...Object.keys(facts)]
    const [explains] =
      MATTERS.find(([sign, said]) => !met.has(sign) && words.some((one) => said.test(one))) ?? []
    if (explains === undefined) return EVERYTHING
    met.add(explains)
    return { ...EVERYTHING, explains }
  })
}
