import type { ReplyStatus } from '../events/trace.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'

/** What happened in a run and matters to whoever uses the cluster, or explains what does. */
export type Turn = { readonly at: SimMicros } & (
  | { readonly kind: 'stands'; readonly member: Name; readonly term: number }
  | { readonly kind: 'leads'; readonly member: Name; readonly term: number }
  /** The first time that anybody knew it. */
  | { readonly kind: 'committed'; readonly index: number; readonly term: number }
  /** `text`: as the client would type it. */
  | { readonly kind: 'answered'; readonly client: Name; readonly text: string; readonly status: ReplyStatus }
)

/** What a run cost, up to one moment. */
export interface RunFigures {
  /** Elections won. */
  readonly leaders: number
  readonly leaderlessMicros: SimMicros
  /** Writes by their outcome: done, refused, and those of which their client never heard. */
  readonly answered: number
  readonly refused: number
  readonly unknown: number
  /** Bytes that all members together wrote to their logs. */
  readonly writtenBytes: number
}

/** The first turn that the two runs have otherwise, or much later; null on the side where it never came. */
export interface Parting {
  readonly at: SimMicros
  readonly a: Turn | null
  readonly b: Turn | null
}

/** Two runs side by side, both up to the same moment. */
export interface TwoRuns {
  readonly until: SimMicros
  /** null: so far they differ by milliseconds only. */
  readonly parting: Parting | null
  readonly a: RunFigures
  readonly b: RunFigures
}
