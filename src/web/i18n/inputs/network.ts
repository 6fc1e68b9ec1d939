import { findIsolatedMember } from '../../../model/input/isolated-member.ts'
import type { Name } from '../../../model/name.ts'
import {
  b,
  asCaptionData,
  formatLocalizedDuration,
  memberPart,
  memberListParts,
  p,
  formatPermille,
} from '../text-part.ts'
import type { InputTextsByKind } from './input-texts.ts'

const LINK_ICON = 'M-5 0H5'
const DROP_ICON = 'M0-5V4M-3.5 1L0 5L3.5 1'
const WAVE_ICON = 'M-5 3L-2-3L1 3L4-3'
/** Timeline label shared by the inputs that degrade the network. */
const NETWORK_LABEL = { en: () => 'network', zh: () => '网络' }

export const networkInputTexts = {
  partition: {
    icon: 'M-3-6H3V6H-3ZM-3 6L3-6',
    label: {
      en: ({ groups }) => {
        const alone = findIsolatedMember(groups)
        return alone === null ? `cut ${abbreviateSides(groups)}` : `isolate ${alone}`
      },
      zh: ({ groups }) => {
        const alone = findIsolatedMember(groups)
        return alone === null ? `断 ${abbreviateSides(groups)}` : `隔离 ${alone}`
      },
    },
    done: {
      en: ({ groups }) => {
        const alone = findIsolatedMember(groups)
        return alone === null
          ? p`partition ${abbreviateSides(groups)}`
          : p`${memberPart(asCaptionData(alone))} isolated`
      },
      zh: ({ groups }) => {
        const alone = findIsolatedMember(groups)
        return alone === null
          ? p`网络分区 ${abbreviateSides(groups)}`
          : p`隔离 ${memberPart(asCaptionData(alone))}`
      },
    },
  },
  heal: {
    icon: LINK_ICON,
    label: { en: () => 'heal', zh: () => '恢复网络' },
    done: { en: () => p`network healed`, zh: () => p`网络恢复` },
  },
  cut: {
    icon: 'M-6 0H-2M2 0H6M-2-4L2 4',
    label: { en: (i) => `cut ${i.from}→${i.to}`, zh: (i) => `断 ${i.from}→${i.to}` },
    done: {
      en: (i) => p`cut ${memberPart(i.from)} → ${memberPart(i.to)}`,
      zh: (i) => p`断开 ${memberPart(i.from)} → ${memberPart(i.to)}`,
    },
  },
  'restore-link': {
    icon: LINK_ICON,
    label: { en: () => 'heal', zh: () => '恢复网络' },
    done: {
      en: (i) => p`mended ${memberPart(i.from)} → ${memberPart(i.to)}`,
      zh: (i) => p`接通 ${memberPart(i.from)} → ${memberPart(i.to)}`,
    },
  },
  drop: {
    icon: DROP_ICON,
    label: { en: () => 'drop', zh: () => '丢弃' },
    done: { en: () => p`a message dropped`, zh: () => p`丢弃一条消息` },
  },
  'drop-next': {
    icon: DROP_ICON,
    label: { en: () => 'drop', zh: () => '丢弃' },
    done: {
      en: (i) => p`will drop the next ${i.type}: ${memberListParts([i.from, i.to], 'en')}`,
      zh: (i) => p`会丢弃 ${memberPart(i.from)} 发给 ${memberPart(i.to)} 的下一条 ${i.type}`,
    },
  },
  duplicate: {
    icon: 'M-5-3H2M-2 3H5',
    label: { en: () => 'duplicate', zh: () => '重复' },
    done: { en: () => p`a message duplicated`, zh: () => p`一条消息送到两次` },
    caption: {
      en: () => p`${b`A message arrives twice`}. Whoever gets it must make nothing of the second.`,
      zh: () => p`${b`一条消息会送到两次`}。第二次不能有任何作用。`,
    },
  },
  'duplicate-next': {
    icon: 'M-5-3H2M-2 3H5',
    label: { en: () => 'duplicate', zh: () => '重复' },
    done: {
      en: (i) => p`will duplicate the next ${i.type}: ${memberListParts([i.from, i.to], 'en')}`,
      zh: (i) => p`${memberPart(i.from)} 发给 ${memberPart(i.to)} 的下一条 ${i.type} 会送到两次`,
    },
  },
  delay: {
    icon: 'M0-4.5A4.5 4.5 0 1 1-.1-4.5M0-2.5V0H2',
    label: { en: () => 'delay', zh: () => '延迟' },
    done: {
      en: (i) => p`a message delayed ${formatLocalizedDuration(i.micros, 'en')}`,
      zh: (i) => p`一条消息晚到 ${formatLocalizedDuration(i.micros, 'zh')}`,
    },
    caption: {
      en: (i) => p`${b`A message is delayed`} by ${formatLocalizedDuration(i.micros, 'en')}.`,
      zh: (i) => p`${b`一条消息要晚到`} ${formatLocalizedDuration(i.micros, 'zh')}。`,
    },
  },
  loss: {
    icon: WAVE_ICON,
    label: NETWORK_LABEL,
    done: {
      en: (i) => p`loss ${formatPermille(i.permille)}`,
      zh: (i) => p`丢包率 ${formatPermille(i.permille)}`,
    },
    caption: {
      en: (i) => p`${b`The network now loses ${formatPermille(i.permille)}`} of all messages.`,
      zh: (i) => p`${b`网络现在会丢 ${formatPermille(i.permille)}`} 的消息。`,
    },
  },
  latency: {
    icon: WAVE_ICON,
    label: NETWORK_LABEL,
    done: {
      en: (i) =>
        p`${memberPart(i.from)} – ${memberPart(i.to)} slowed to ${formatLocalizedDuration(i.micros, 'en')}`,
      zh: (i) =>
        p`${memberPart(i.from)} – ${memberPart(i.to)} 变慢，单程 ${formatLocalizedDuration(i.micros, 'zh')}`,
    },
    caption: {
      en: (i) =>
        p`${b`The link between ${memberPart(i.from)} and ${memberPart(i.to)} is slow:`} ${formatLocalizedDuration(i.micros, 'en')} one way.`,
      zh: (i) =>
        p`${b`${memberPart(i.from)} 和 ${memberPart(i.to)} 之间的链路变慢了：`}单程 ${formatLocalizedDuration(i.micros, 'zh')}。`,
    },
  },
  jitter: {
    icon: WAVE_ICON,
    label: NETWORK_LABEL,
    done: {
      en: (i) => p`jitter ${formatLocalizedDuration(i.micros, 'en')}`,
      zh: (i) => p`抖动 ${formatLocalizedDuration(i.micros, 'zh')}`,
    },
  },
} satisfies Partial<InputTextsByKind>

/** Formats partition sides compactly: `12 | 345` for n1 to n5. Longer names are kept in full: `n12 n13 | n14`. */
function abbreviateSides(groups: readonly (readonly Name[])[]): string {
  const isShort = (name: Name): boolean => /^n\d$/.test(name)
  return groups
    .map((group) => (group.every(isShort) ? group.map((name) => name.slice(1)).join('') : group.join(' ')))
    .join(' | ')
}
