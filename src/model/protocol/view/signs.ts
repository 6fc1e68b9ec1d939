/**
 * What can be drawn of a cluster, in the order in which a newcomer meets it. A server is a disc from the first moment on; each sign adds
 * its part to the same disc, at the place where it stays.
 *
 * - `list`: the words that it has applied, and words on their way
 * - `value`: the words are keys, and stand with their values
 * - `client`: who wrote a word, and what was answered
 * - `ballot`: who asks for a vote, and the answer; `votes`: these, and a ring that counts them
 * - `name`, `timer`, `crown`, `heartbeat`
 * - `log`: the list as a ring of entries round its server
 * - `memory`: an entry is hatched; `disk`: until it is on disk; `commit`: and filled once it is committed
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
  'ballot',
  'votes',
  'crown',
  'heartbeat',
  'log',
  'memory',
  'disk',
  'commit',
  'brace',
  'time',
  'term',
  'instrument',
] as const
export type Sign = (typeof SIGNS)[number]

/**
 * Parts of the whole dial that only some moments have, and that no sentence asks for: a story explains each where it is first seen.
 * `snapshot`: the grey band in the place of dropped entries; `check`: the arc of a leader that hears no majority; `founding`: the entries of term 1.
 */
export const DETAILS = ['snapshot', 'check', 'founding'] as const

/** What can have a line to it, and words that say what it means. */
export type Explained = Sign | (typeof DETAILS)[number]

/** What a picture shows. `named`: the newest sign, which has its word beside it; null for none. */
export interface Shown {
  readonly signs: readonly Sign[]
  readonly named: Sign | null
  /** In a story: the sign that has a line to it, and words that say what it means. */
  readonly explains?: Explained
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
