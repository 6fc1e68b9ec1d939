import type { Input } from '../input/input.ts'
import { isRemoteTraffic } from '../input/remote-traffic.ts'
import type { Name } from '../name.ts'
import type { TraceEventSpecTable } from './event-spec.ts'
import type { LogFields } from './log-fields.ts'

export type RunLevelEvent =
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
      readonly invariant: string
      readonly members: readonly Name[]
      readonly index: number
      readonly term: number
      readonly detail: string
    }

/** Specs of run-level events: inputs, server log lines and invariant violations. */
export const RUN_EVENT_SPECS = {
  input: {
    hashed: null,
    display: 'captioned',
    // The `client-sent` or `client-done` event of the same step describes a remote client's input.
    priority: ({ input }) => (isRemoteTraffic(input) ? null : 'action'),
    isListed: ({ input }) => !isRemoteTraffic(input),
    why: { when: ({ input }) => input.kind === 'transfer', scene: 'leadership-transfer' },
  },
  'log-line': { hashed: null, display: 'drawn', isListed: () => false },
  violation: { hashed: null, display: 'captioned', priority: 'violation' },
} satisfies TraceEventSpecTable<RunLevelEvent>
