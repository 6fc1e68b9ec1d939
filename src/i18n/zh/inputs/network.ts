import { findIsolatedMember } from '../../../model/input/input.ts'
import { b, asCaptionData, memberTextPart, p, formatPermille } from '../../text-part.ts'
import { formatLocalizedDuration } from '../phrases.ts'
import type { UserActionTextsByKind } from '../../inputs/input-texts.ts'
import { abbreviatePartitionSides } from '../../captions/caption-data.ts'

export const networkInputTexts = {
  partition: {
    done: ({ groups }) => {
      const alone = findIsolatedMember(groups)
      return alone === null
        ? p`网络分区 ${abbreviatePartitionSides(groups)}`
        : p`隔离 ${memberTextPart(asCaptionData(alone))}`
    },
  },
  heal: {
    done: () => p`网络恢复`,
  },
  cut: {
    done: (i) => p`断开 ${memberTextPart(i.from)} → ${memberTextPart(i.to)}`,
  },
  'restore-link': {
    done: (i) => p`接通 ${memberTextPart(i.from)} → ${memberTextPart(i.to)}`,
  },
  drop: {
    done: () => p`丢弃一条消息`,
  },
  'drop-next': {
    done: (i) => p`会丢弃 ${memberTextPart(i.from)} 发给 ${memberTextPart(i.to)} 的下一条 ${i.type}`,
  },
  duplicate: {
    done: () => p`一条消息送到两次`,
    caption: () => p`${b`一条消息会送到两次`}。第二次不能有任何作用。`,
  },
  'duplicate-next': {
    done: (i) => p`${memberTextPart(i.from)} 发给 ${memberTextPart(i.to)} 的下一条 ${i.type} 会送到两次`,
  },
  delay: {
    done: (i) => p`一条消息晚到 ${formatLocalizedDuration(i.micros)}`,
    caption: (i) => p`${b`一条消息要晚到`} ${formatLocalizedDuration(i.micros)}。`,
  },
  'delay-next': {
    done: (i) =>
      p`${memberTextPart(i.from)} 发给 ${memberTextPart(i.to)} 的下一条 ${i.type} 会晚到 ${formatLocalizedDuration(i.micros)}`,
  },
  loss: {
    done: (i) => p`丢包率 ${formatPermille(i.permille)}`,
    caption: (i) => p`${b`网络现在会丢 ${formatPermille(i.permille)}`} 的消息。`,
  },
  latency: {
    done: (i) =>
      p`${memberTextPart(i.from)} – ${memberTextPart(i.to)} 变慢，单程 ${formatLocalizedDuration(i.micros)}`,
    caption: (i) =>
      p`${b`${memberTextPart(i.from)} 和 ${memberTextPart(i.to)} 之间的链路变慢了：`}单程 ${formatLocalizedDuration(i.micros)}。`,
  },
  jitter: {
    done: (i) => p`抖动 ${formatLocalizedDuration(i.micros)}`,
  },
} satisfies Partial<UserActionTextsByKind>
