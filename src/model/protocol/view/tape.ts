import type { Role } from '../../pb/raft-state.ts'
import type { RuleName } from '../../recording/config.ts'
import type { Input, Name } from '../../input/input.ts'
import type { NewsKind } from '../../events/events.ts'
import type { TraceOf } from '../../events/trace.ts'
import type { SimMicros } from '../../position.ts'

/** What the overview tape of the whole run is drawn from, in trace order. Few and small, whatever the run's length. */
export type TapeMark = { readonly id: number; readonly at: SimMicros; readonly seq: number } & (
  | {
      readonly kind: 'lane'
      readonly member: Name
      readonly role: Role
      readonly term: number
      readonly status: 'running' | 'paused' | 'down'
    }
  | { readonly kind: 'elected'; readonly member: Name; readonly term: number }
  | { readonly kind: 'action'; readonly input: Input }
  | { readonly kind: 'commit'; readonly member: Name; readonly index: number; readonly byReader: boolean }
  /** What happened by itself. */
  | { readonly kind: 'news'; readonly event: TraceOf<NewsKind> }
  | { readonly kind: 'violation'; readonly claim: string }
  /** Of the whole run: rules that it goes without. */
  | { readonly kind: 'rules-off'; readonly rules: readonly RuleName[] }
)
