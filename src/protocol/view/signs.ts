/**
 * What can be drawn of a cluster, in the order in which a newcomer meets it. A server is a disc from the first moment on; each sign adds
 * its part to the same disc, at the place where it stays.
 *
 * - `list`: the words that it has applied, and words on their way
 * - `value`: the words are keys, and stand with their values
 * - `client`: who wrote a word, and what was answered
 * - `name`, `timer`, `votes`, `crown`, `heartbeat`
 * - `log`: the list as a ring of entries round its server
 * - `disk`: an entry is hatched until it is on disk; `commit`: and filled once it is committed
 * - `brace`: how many are on each side of a broken cable, and who of them goes on; `time`: a line of who led when
 * - `term`: colours, and the number that they stand for
 * - `instrument`: all the rest: links, disks, ticks, plates, every message
 */
export const SIGNS = [
  'list',
  'value',
  'client',
  'name',
  'timer',
  'votes',
  'crown',
  'heartbeat',
  'log',
  'disk',
  'commit',
  'brace',
  'time',
  'term',
  'instrument',
] as const
export type Sign = (typeof SIGNS)[number]

/** What a picture shows. `named`: the newest sign, which has its word beside it; null for none. */
export interface Shown {
  readonly signs: readonly Sign[]
  readonly named: Sign | null
  /** In a story: the sign that has a line to it, and words that say what it means. */
  readonly explains?: Sign
  /** How a lesson sets its discs. Without it they are as large as they go. */
  readonly stand?: Stand
}

/** `abreast`: up to three stand in one line, so that braces can count them. `apart`: there is room between them for what they send. */
export type Stand = 'abreast' | 'apart'

/** The whole dial, as whoever knows it wants it. */
export const EVERYTHING: Shown = { signs: SIGNS, named: null }

/** Servers with their lists, and who wrote: for whoever sees a cluster for the first time. */
export const LISTS: Shown = { signs: ['list', 'client'], named: null }

/** Whether nothing is left out. */
export function isWhole({ signs }: Pick<Shown, 'signs'>): boolean {
  return signs.includes('instrument')
}
