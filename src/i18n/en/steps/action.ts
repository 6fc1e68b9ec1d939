import type { ActionCaptionFacts, RepairKind } from '../../../model/steps/captions.ts'
import { b, p, type StepCaptionTable } from '../../text-part.ts'
import { formatList } from '../phrases.ts'

const REPAIRS: Readonly<Record<RepairKind, string>> = {
  network: 'restoring the network',
  disks: 'fixing the disks',
  clocks: 'correcting the clocks',
  alarms: 'clearing the alarms',
  client: 'resuming your client',
}

export const actionStepCaptions: StepCaptionTable<ActionCaptionFacts> = {
  'wait-leader': () => p`${b`The request waits for the election.`} A membership change needs a leader.`,
  'wait-connections': () => p`${b`The request waits.`} A member counts as healthy after 5 seconds online.`,
  'wait-expiry': () => p`${b`Fast-forwarding until the lease expires.`} No client is renewing it.`,
  repair: ({ members, others }) => {
    const revived = members.length === 0 ? [] : [`bringing back ${members.join(', ')}`]
    return p`${b`Repairing the cluster first:`} ${formatList([...revived, ...others.map((kind) => REPAIRS[kind])])}.`
  },
}
