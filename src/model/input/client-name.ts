import type { Name } from '../name.ts'
import { defined } from '../../base/assert.ts'

/** The client name for the user's own requests, sent from a form or typed in the console. */
export const USER_CLIENT_NAME: Name = 'you'
/** The default client for lab script lines that do not name one (as in `as c2 etcdctl …`). */
export const SCRIPT_CLIENT_NAME: Name = 'c1'
/** The client that sends the background writes of the `workload` setting. */
export const WORKLOAD_CLIENT_NAME: Name = 'app'

/**
 * Returns whether a name is that of a **remote client**: a real program that is connected through `etcdscope serve`, such
 * as `@grpc-go`. It has its own client library, so the simulator never retries, renews or times out a request for it.
 */
export function isRemoteClientName(name: Name): boolean {
  return /^@[\w.-]{1,31}$/.test(name)
}

export function isClientName(name: Name): boolean {
  return (
    name === USER_CLIENT_NAME ||
    name === WORKLOAD_CLIENT_NAME ||
    /^c\d$/.test(name) ||
    isRemoteClientName(name)
  )
}

/** The file that the UI's buttons save a backup to and restore it from. */
export const BACKUP_FILE = 'backup.db'

/**
 * Ctrl-C. Interrupts the command whose number follows, or else the foreground command, or else the newest running one.
 */
export const CTRL_C = '\u0003'
/** Ctrl-D. Ends the standard input of the foreground command. */
export const CTRL_D = '\u0004'
/** Ctrl-Z. Moves the foreground command to the background, as with `&`. */
export const CTRL_Z = '\u001a'
/**
 * The maximum length of a command line. Recordings with longer lines are rejected, so the terminal does not create
 * them.
 */
export const MAX_COMMAND_LENGTH = 65_536

/** Keys and their values. Every `key=value` has at most 10 characters, so that it fits a log row on the stage. */
const SAMPLES = [
  ['city', 'oslo', 'lima', 'rome', 'cairo', 'tokyo'],
  ['pet', 'cat', 'dog', 'fish', 'frog'],
  ['size', 'M', 'XL', 'S', 'L'],
] as const

/** Indexes into `SAMPLES`. The order is irregular, so that the keys' histories differ, but any six writes change all three. */
const KEY_ORDER = [0, 1, 0, 2, 2, 1, 0, 1, 2, 0, 0, 1, 2]

/** Returns the n-th sample write, counting from 0. Each one changes the value of its key. */
export function samplePair(n: number): { readonly key: string; readonly value: string } {
  const position = n % KEY_ORDER.length
  const sample = KEY_ORDER[position] ?? 0
  const count = (order: readonly number[]): number => order.filter((one) => one === sample).length
  const earlier = Math.floor(n / KEY_ORDER.length) * count(KEY_ORDER) + count(KEY_ORDER.slice(0, position))
  const [key, ...values] = defined(SAMPLES[sample], 'n is a natural number')
  return { key, value: defined(values[earlier % values.length], 'n is a natural number') }
}
