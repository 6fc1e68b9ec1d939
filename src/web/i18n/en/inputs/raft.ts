import { b, memberPart, p } from '../../text-part.ts'
import type { InputTextsByKind } from '../../inputs/input-texts.ts'

export const raftInputTexts = {
  campaign: {
    label: (i) => `campaign ${i.member}`,
    done: (i) => p`${memberPart(i.member)} told to campaign`,
    caption: (i) =>
      p`${b`${memberPart(i.member)} is told to campaign`}: its election timer is taken as fired.`,
  },
  'long-timers': {
    label: () => 'long timers',
    done: () => p`the timers are long this time`,
  },
  transfer: {
    label: (i) => `transfer to ${i.member}`,
    done: (i) => p`transfer to ${memberPart(i.member)}`,
    caption: (i) =>
      p`${b`The leader is to hand over to ${memberPart(i.member)}`}, once that has its whole log.`,
  },
  reconfigure: {
    label: (i) => `voters ${i.voters.join(' ')}`,
    done: (i) => p`voters to be ${i.voters.join(' ')}`,
  },
  'leave-joint': {
    label: () => 'leave joint',
    done: () => p`leave joint`,
  },
} satisfies Partial<InputTextsByKind>
