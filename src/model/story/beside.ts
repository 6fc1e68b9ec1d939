import type { ReplyStatus } from '../events/trace.ts'
import type { Name } from '../input/input.ts'
import type { Recording } from '../recording/recording.ts'

/** Of the story's own run, and of the one beside it. */
export type Both<T> = readonly [own: T, beside: T]

/** The same actions at the same times in another cluster, at one stop. */
export interface Beside {
  readonly recording: Recording
  /** The settings in which it differs. */
  readonly keys: readonly string[]
  /** What has come of that by now, the most telling first. */
  readonly differences: readonly Difference[]
  /** Whether a promise was broken so far. */
  readonly broken: Both<boolean>
}

export type Difference =
  | { readonly kind: 'told'; readonly client: Name; readonly command: string; readonly is: Both<ClientHeard> }
  /** Among the members that are up in both runs. */
  | { readonly kind: 'key'; readonly key: string; readonly is: Both<readonly Holding[]> }
  | { readonly kind: 'down'; readonly is: Both<readonly Name[]> }
  | { readonly kind: 'leads'; readonly is: Both<readonly { readonly name: Name; readonly term: number }[]> }

/** What a client has heard. */
export interface ClientHeard {
  readonly status: 'waiting' | ReplyStatus
  /** One answer, or an error; of a watch all changes so far, each as its value or `DELETE`. */
  readonly words: readonly string[]
  /** It waits for changes, not for an answer. */
  readonly listens: boolean
}

/** Who has this value under a key; null: they have no such key. */
export interface Holding {
  readonly members: readonly Name[]
  readonly value: string | null
}
