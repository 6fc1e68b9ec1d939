import { b, memberTextPart, p } from '../../text-part.ts'
import type { UserActionTextsByKind } from '../../inputs/input-texts.ts'

export const raftInputTexts = {
  campaign: {
    done: (i) => p`${memberTextPart(i.member)} told to campaign`,
    caption: (i) =>
      p`${b`${memberTextPart(i.member)} is told to campaign`}: it acts as if its election timer had fired.`,
  },
  'long-timers': {
    done: () => p`the timers are long this time`,
  },
  transfer: {
    done: (i) => p`transfer to ${memberTextPart(i.member)}`,
    caption: (i) =>
      p`${b`Leadership will transfer to ${memberTextPart(i.member)}`}, once it has the leader’s entire log.`,
  },
  reconfigure: {
    done: (i) => p`new voters ${i.voters.join(' ')}`,
  },
  'leave-joint': {
    done: () => p`leave joint`,
  },
} satisfies Partial<UserActionTextsByKind>
