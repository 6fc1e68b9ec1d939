import type { Input } from '../input/input.ts'
import { isRemoteTraffic } from '../input/remote-traffic.ts'
import type { Name } from '../name.ts'
import type { SafetyRule } from '../recording/config.ts'
import type { ViolatingBugName } from '../releases/bugs.ts'
import type { RuleName } from '../rules/rules.ts'
import type { TraceEventSpecTable } from './event-spec.ts'
import type { Damage, InvariantName } from '../invariants.ts'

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
      readonly invariant: InvariantName
      readonly members: readonly Name[]
      readonly index: number
      readonly term: number
      readonly damage: Damage
      readonly allowedBy: ViolationCause
    }

/** Why an invariant could be violated. A `disk` has lied, or its files were changed or replaced. `unexpected` is a bug of ours, or a new one of etcd's. */
export type ViolationCause =
  | { readonly kind: 'rules'; readonly rules: readonly SafetyRule[] }
  /** The run has replaced `rules` with its own, and may have turned `off` others. */
  | { readonly kind: 'own-rules'; readonly rules: readonly RuleName[]; readonly off: readonly SafetyRule[] }
  | { readonly kind: 'bug'; readonly bug: ViolatingBugName; readonly issue: number }
  | { readonly kind: 'disk' | 'unexpected' }

/** Specs of run-level events: inputs, server log lines and invariant violations. */
export const RUN_EVENT_SPECS = {
  input: {
    hashed: null,
    display: 'captioned',
    isNotable: ({ input }) => !isRemoteTraffic(input),
    why: { when: ({ input }) => input.kind === 'transfer', scene: 'leadership-transfer' },
  },
  'log-line': { hashed: null, display: 'drawn', isNotable: () => false },
  violation: { hashed: null, display: 'captioned' },
} satisfies TraceEventSpecTable<RunLevelEvent>

/** The structured fields that follow the message in a log line of newer etcd releases, in order. */
type LogFields = readonly (readonly [name: string, value: LogFieldValue])[]
export type LogFieldValue = string | number | boolean | readonly string[]

/** Formats structured log fields as `cluster-version=3.7 active-remote-members=2`. */
export function formatLogFields(fields: LogFields): string {
  return fields.map(([name, value]) => `${name}=${formatValue(value)}`).join(' ')
}

function formatValue(value: LogFieldValue): string {
  if (typeof value === 'string') return /^[^\s"=]+$/.test(value) ? value : JSON.stringify(value)
  return typeof value === 'object' ? `[${value.join(' ')}]` : String(value)
}
