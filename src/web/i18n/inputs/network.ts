import { isolatedBy } from '../../../model/input/isolated.ts'
import type { Name } from '../../../model/name.ts'
import { b, carry, duration, member, members, p, percent } from '../part.ts'
import type { AllInputWords } from './words.ts'

const WHOLE = 'M-5 0H5'
const LOST = 'M0-5V4M-3.5 1L0 5L3.5 1'
const WAVE = 'M-5 3L-2-3L1 3L4-3'
/** All that makes the network worse has one word on the tape. */
const NETWORK = { en: () => 'network', zh: () => '网络' }

export const networkWords = {
  partition: {
    sign: 'M-3-6H3V6H-3ZM-3 6L3-6',
    mark: {
      en: ({ groups }) => {
        const alone = isolatedBy(groups)
        return alone === null ? `cut ${inShort(groups)}` : `isolate ${alone}`
      },
      zh: ({ groups }) => {
        const alone = isolatedBy(groups)
        return alone === null ? `断 ${inShort(groups)}` : `隔离 ${alone}`
      },
    },
    done: {
      en: ({ groups }) => {
        const alone = isolatedBy(groups)
        return alone === null ? p`partition ${inShort(groups)}` : p`${member(carry(alone))} isolated`
      },
      zh: ({ groups }) => {
        const alone = isolatedBy(groups)
        return alone === null ? p`网络分区 ${inShort(groups)}` : p`隔离 ${member(carry(alone))}`
      },
    },
  },
  heal: {
    sign: WHOLE,
    mark: { en: () => 'heal', zh: () => '恢复网络' },
    done: { en: () => p`network healed`, zh: () => p`网络恢复` },
  },
  cut: {
    sign: 'M-6 0H-2M2 0H6M-2-4L2 4',
    mark: { en: (i) => `cut ${i.from}→${i.to}`, zh: (i) => `断 ${i.from}→${i.to}` },
    done: {
      en: (i) => p`cut ${member(i.from)} → ${member(i.to)}`,
      zh: (i) => p`断开 ${member(i.from)} → ${member(i.to)}`,
    },
  },
  mend: {
    sign: WHOLE,
    mark: { en: () => 'heal', zh: () => '恢复网络' },
    done: {
      en: (i) => p`mended ${member(i.from)} → ${member(i.to)}`,
      zh: (i) => p`接通 ${member(i.from)} → ${member(i.to)}`,
    },
  },
  drop: {
    sign: LOST,
    mark: { en: () => 'drop', zh: () => '丢弃' },
    done: { en: () => p`a message dropped`, zh: () => p`丢弃一条消息` },
  },
  'drop-next': {
    sign: LOST,
    mark: { en: () => 'drop', zh: () => '丢弃' },
    done: {
      en: (i) => p`will drop the next ${i.type}: ${members([i.from, i.to], 'en')}`,
      zh: (i) => p`会丢弃 ${member(i.from)} 发给 ${member(i.to)} 的下一条 ${i.type}`,
    },
  },
  duplicate: {
    sign: 'M-5-3H2M-2 3H5',
    mark: { en: () => 'duplicate', zh: () => '重复' },
    done: { en: () => p`a message duplicated`, zh: () => p`一条消息送到两次` },
    told: {
      en: () => p`${b`A message arrives twice`}. Whoever gets it must make nothing of the second.`,
      zh: () => p`${b`一条消息会送到两次`}。第二次不能有任何作用。`,
    },
  },
  'duplicate-next': {
    sign: 'M-5-3H2M-2 3H5',
    mark: { en: () => 'duplicate', zh: () => '重复' },
    done: {
      en: (i) => p`will duplicate the next ${i.type}: ${members([i.from, i.to], 'en')}`,
      zh: (i) => p`${member(i.from)} 发给 ${member(i.to)} 的下一条 ${i.type} 会送到两次`,
    },
  },
  delay: {
    sign: 'M0-4.5A4.5 4.5 0 1 1-.1-4.5M0-2.5V0H2',
    mark: { en: () => 'delay', zh: () => '延迟' },
    done: {
      en: (i) => p`a message delayed ${duration(i.micros, 'en')}`,
      zh: (i) => p`一条消息晚到 ${duration(i.micros, 'zh')}`,
    },
    told: {
      en: (i) => p`${b`A message is delayed`} by ${duration(i.micros, 'en')}.`,
      zh: (i) => p`${b`一条消息要晚到`} ${duration(i.micros, 'zh')}。`,
    },
  },
  loss: {
    sign: WAVE,
    mark: NETWORK,
    done: { en: (i) => p`loss ${percent(i.permille)}`, zh: (i) => p`丢包率 ${percent(i.permille)}` },
    told: {
      en: (i) => p`${b`The network now loses ${percent(i.permille)}`} of all messages.`,
      zh: (i) => p`${b`网络现在会丢 ${percent(i.permille)}`} 的消息。`,
    },
  },
  latency: {
    sign: WAVE,
    mark: NETWORK,
    done: {
      en: (i) => p`${member(i.from)} – ${member(i.to)} slowed to ${duration(i.micros, 'en')}`,
      zh: (i) => p`${member(i.from)} – ${member(i.to)} 变慢，单程 ${duration(i.micros, 'zh')}`,
    },
    told: {
      en: (i) =>
        p`${b`The link between ${member(i.from)} and ${member(i.to)} is slow:`} ${duration(i.micros, 'en')} one way.`,
      zh: (i) =>
        p`${b`${member(i.from)} 和 ${member(i.to)} 之间的链路变慢了：`}单程 ${duration(i.micros, 'zh')}。`,
    },
  },
  jitter: {
    sign: WAVE,
    mark: NETWORK,
    done: {
      en: (i) => p`jitter ${duration(i.micros, 'en')}`,
      zh: (i) => p`抖动 ${duration(i.micros, 'zh')}`,
    },
  },
} satisfies Partial<AllInputWords>

/** `12 | 345` of n1 to n5; longer names stay whole: `n12 n13 | n14`. */
function inShort(groups: readonly (readonly Name[])[]): string {
  const isShort = (name: Name): boolean => /^n\d$/.test(name)
  return groups
    .map((group) => (group.every(isShort) ? group.map((name) => name.slice(1)).join('') : group.join(' ')))
    .join(' | ')
}
