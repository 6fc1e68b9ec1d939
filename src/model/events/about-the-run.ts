import type { Input } from '../input/input.ts'
import type { Name } from '../name.ts'
import type { EventTable } from './event-spec.ts'
import type { LogFields } from './log-fields.ts'

export type AboutTheRunFacts =
  | { readonly kind: 'input'; readonly input: Input }
  | {
      readonly kind: 'log-line'
      readonly member: Name
      readonly level: 'INFO' | 'WARN' | 'ERROR'
      readonly text: string
      readonly fields?: LogFields
    }
  | {
      readonly kind: 'violation'
      readonly claim: string
      readonly members: readonly Name[]
      readonly index: number
      readonly term: number
      readonly detail: string
    }

/** What was done to the cluster, what its servers log, and promises that broke. */
export const ABOUT_THE_RUN = {
  input: {
    hashed: null,
    learnt: 'said',
    rank: 'action',
    why: { when: ({ input }) => input.kind === 'transfer', scene: 'handover' },
  },
  'log-line': { hashed: null, learnt: 'drawn', isListed: () => false },
  violation: { hashed: null, learnt: 'said', rank: 'violation' },
} satisfies EventTable<AboutTheRunFacts>
