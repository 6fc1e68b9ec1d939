import { b, memberTextPart, p } from '../../text-part.ts'
import type { UserActionTextsByKind } from '../../inputs/input-texts.ts'

export const raftInputTexts = {
  campaign: {
    done: (i) => p`${memberTextPart(i.member)} 参选`,
    caption: (i) => p`${b`${memberTextPart(i.member)} 应要求参选`}：就当它的选举计时器到期了。`,
  },
  'long-timers': {
    done: () => p`这一次计时器都偏长`,
  },
  transfer: {
    done: (i) => p`移交给 ${memberTextPart(i.member)}`,
    caption: (i) =>
      p`${b`领导者要把领导权移交给 ${memberTextPart(i.member)}`}，等 ${memberTextPart(i.member)} 的日志补齐就交。`,
  },
  reconfigure: {
    done: (i) => p`投票成员换成 ${i.voters.join(' ')}`,
  },
  'leave-joint': {
    done: () => p`离开联合配置`,
  },
} satisfies Partial<UserActionTextsByKind>
