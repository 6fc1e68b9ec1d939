import type { ReplyStatus } from '../model/events/clients.ts'
import type { Name } from '../model/name.ts'
import type { Recording } from '../model/recording/recording.ts'
import type { InvariantName } from '../model/invariants.ts'

/** A pair of values: one from the story's main run and one from its comparison run. */
export type ComparedValuePair<T> = readonly [own: T, beside: T]

/** A comparison run at one story step: the same actions at the same times, in a cluster with different settings. */
export interface SideBySideRun {
  readonly recording: Recording
  /** The names of the settings that differ. */
  readonly keys: readonly string[]
  /** The resulting differences so far, most significant first. */
  readonly differences: readonly RunDifference[]
  /** The first invariant that each run has violated so far, if any. */
  readonly violated: ComparedValuePair<InvariantName | null>
}

export type RunDifference =
  | {
      readonly kind: 'client-outcome'
      readonly client: Name
      readonly command: string
      readonly is: ComparedValuePair<ClientOutput>
    }
  /** A key's value differs, considering only the members that are up in both runs. */
  | {
      readonly kind: 'key'
      readonly key: string
      readonly is: ComparedValuePair<readonly MembersWithValue[]>
    }
  | { readonly kind: 'down'; readonly is: ComparedValuePair<readonly Name[]> }
  | {
      readonly kind: 'leads'
      readonly is: ComparedValuePair<readonly { readonly name: Name; readonly term: number }[]>
    }

/** The response that a client has received so far. */
export interface ClientOutput {
  readonly status: 'waiting' | ReplyStatus
  /** The response or error text. For a watch, each event so far, as its value or `DELETE`. */
  readonly lines: readonly string[]
  /** Whether the client is waiting for watch events rather than for a response. */
  readonly listens: boolean
}

/** The members that hold a given value for a key. A null value means that they lack the key. */
export interface MembersWithValue {
  readonly members: readonly Name[]
  readonly value: string | null
}
