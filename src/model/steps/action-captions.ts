import type { Name } from '../name.ts'

export type RepairKind = 'network' | 'disks' | 'clocks' | 'alarms' | 'client'

/** The captions of waits and repairs, which any plan may need. */
export interface ActionCaptionFacts {
  'wait-leader': object
  'wait-connections': object
  'wait-expiry': object
  /** `members` are restarted or resumed, and `others` lists the remaining kinds of repair. */
  repair: { readonly members: readonly Name[]; readonly others: readonly RepairKind[] }
}
