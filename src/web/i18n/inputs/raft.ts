import { b, memberPart, p } from '../text-part.ts'
import type { InputTextsByKind } from './input-texts.ts'

export const raftInputTexts = {
  campaign: {
    icon: 'M1.5-5.5L-3 1H0L-1.5 5.5L3-1H0Z',
    label: { en: (i) => `campaign ${i.member}`, zh: (i) => `${i.member} 参选` },
    done: {
      en: (i) => p`${memberPart(i.member)} told to campaign`,
      zh: (i) => p`${memberPart(i.member)} 参选`,
    },
    caption: {
      en: (i) => p`${b`${memberPart(i.member)} is told to campaign`}: its election timer is taken as fired.`,
      zh: (i) => p`${b`${memberPart(i.member)} 应要求参选`}：就当它的选举定时器到期了。`,
    },
  },
  'long-timers': {
    icon: 'M-3.5-5H3.5L-3.5 5H3.5Z',
    label: { en: () => 'long timers', zh: () => '定时器偏长' },
    done: { en: () => p`the timers are long this time`, zh: () => p`这一次定时器都偏长` },
  },
  transfer: {
    icon: 'M-5 0H4M1-3L4.5 0L1 3',
    label: { en: (i) => `transfer to ${i.member}`, zh: (i) => `移交给 ${i.member}` },
    done: { en: (i) => p`transfer to ${memberPart(i.member)}`, zh: (i) => p`移交给 ${memberPart(i.member)}` },
    caption: {
      en: (i) => p`${b`The leader is to hand over to ${memberPart(i.member)}`}, once that has its whole log.`,
      zh: (i) =>
        p`${b`领导者要把领导权移交给 ${memberPart(i.member)}`}，等 ${memberPart(i.member)} 的日志补齐就交。`,
    },
  },
  reconfigure: {
    icon: 'M-5-2H3M0-5L3.5-2L0 1M5 3H-3M0 0L-3.5 3L0 6',
    label: { en: (i) => `voters ${i.voters.join(' ')}`, zh: (i) => `投票成员 ${i.voters.join(' ')}` },
    done: {
      en: (i) => p`voters to be ${i.voters.join(' ')}`,
      zh: (i) => p`投票成员换成 ${i.voters.join(' ')}`,
    },
  },
  'leave-joint': {
    icon: 'M-5 0H5M2-3L5 0L2 3',
    label: { en: () => 'leave joint', zh: () => '离开联合配置' },
    done: { en: () => p`leave joint`, zh: () => p`离开联合配置` },
  },
} satisfies Partial<InputTextsByKind>
