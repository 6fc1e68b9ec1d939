import { findIsolatedMember } from '../../../../model/input/isolated-member.ts'
import { b, asCaptionData, memberTextPart, p, formatPermille } from '../../text-part.ts'
import { formatLocalizedDuration, memberListParts } from '../phrases.ts'
import type { UserActionTextsByKind } from '../../inputs/input-texts.ts'
import { abbreviatePartitionSides } from '../../captions/caption-data.ts'
/** Timeline label shared by the inputs that degrade the network. */
const NETWORK_LABEL = () => 'network'

export const networkInputTexts = {
  partition: {
    label: ({ groups }) => {
      const alone = findIsolatedMember(groups)
      return alone === null ? `cut ${abbreviatePartitionSides(groups)}` : `isolate ${alone}`
    },
    done: ({ groups }) => {
      const alone = findIsolatedMember(groups)
      return alone === null
        ? p`partition ${abbreviatePartitionSides(groups)}`
        : p`${memberTextPart(asCaptionData(alone))} isolated`
    },
  },
  heal: {
    label: () => 'heal',
    done: () => p`network healed`,
  },
  cut: {
    label: (i) => `cut ${i.from}→${i.to}`,
    done: (i) => p`cut ${memberTextPart(i.from)} → ${memberTextPart(i.to)}`,
  },
  'restore-link': {
    label: () => 'heal',
    done: (i) => p`restored ${memberTextPart(i.from)} → ${memberTextPart(i.to)}`,
  },
  drop: {
    label: () => 'drop',
    done: () => p`a message dropped`,
  },
  'drop-next': {
    label: () => 'drop',
    done: (i) => p`will drop the next ${i.type}: ${memberListParts([i.from, i.to])}`,
  },
  duplicate: {
    label: () => 'duplicate',
    done: () => p`a message duplicated`,
    caption: () => p`${b`A message arrives twice`}. The receiver must handle the duplicate safely.`,
  },
  'duplicate-next': {
    label: () => 'duplicate',
    done: (i) => p`will duplicate the next ${i.type}: ${memberListParts([i.from, i.to])}`,
  },
  delay: {
    label: () => 'delay',
    done: (i) => p`a message delayed ${formatLocalizedDuration(i.micros)}`,
    caption: (i) => p`${b`A message is delayed`} by ${formatLocalizedDuration(i.micros)}.`,
  },
  'delay-next': {
    label: () => 'delay',
    done: (i) =>
      p`will delay the next ${i.type} by ${formatLocalizedDuration(i.micros)}: ${memberListParts([i.from, i.to])}`,
  },
  loss: {
    label: NETWORK_LABEL,
    done: (i) => p`loss ${formatPermille(i.permille)}`,
    caption: (i) => p`${b`The network now loses ${formatPermille(i.permille)}`} of all messages.`,
  },
  latency: {
    label: NETWORK_LABEL,
    done: (i) =>
      p`${memberTextPart(i.from)} – ${memberTextPart(i.to)} slowed to ${formatLocalizedDuration(i.micros)}`,
    caption: (i) =>
      p`${b`The link between ${memberTextPart(i.from)} and ${memberTextPart(i.to)} is slow:`} ${formatLocalizedDuration(i.micros)} one way.`,
  },
  jitter: {
    label: NETWORK_LABEL,
    done: (i) => p`jitter ${formatLocalizedDuration(i.micros)}`,
  },
} satisfies Partial<UserActionTextsByKind>
