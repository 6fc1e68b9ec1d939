import { findIsolatedMember } from '../../../model/input/input.ts'
import { b, asCaptionData, memberTextPart, p, formatPermille } from '../../text-part.ts'
import { formatLocalizedDuration, memberListParts } from '../phrases.ts'
import type { UserActionTextsByKind } from '../../inputs/input-texts.ts'
import { abbreviatePartitionSides } from '../../captions/caption-data.ts'

export const networkInputTexts = {
  partition: {
    done: ({ groups }) => {
      const alone = findIsolatedMember(groups)
      return alone === null
        ? p`partition ${abbreviatePartitionSides(groups)}`
        : p`${memberTextPart(asCaptionData(alone))} isolated`
    },
  },
  heal: {
    done: () => p`network healed`,
  },
  cut: {
    done: (i) => p`cut ${memberTextPart(i.from)} → ${memberTextPart(i.to)}`,
  },
  'restore-link': {
    done: (i) => p`restored ${memberTextPart(i.from)} → ${memberTextPart(i.to)}`,
  },
  drop: {
    done: () => p`a message dropped`,
  },
  'drop-next': {
    done: (i) => p`will drop the next ${i.type}: ${memberListParts([i.from, i.to])}`,
  },
  duplicate: {
    done: () => p`a message duplicated`,
    caption: () => p`${b`A message arrives twice`}. The receiver must handle the duplicate safely.`,
  },
  'duplicate-next': {
    done: (i) => p`will duplicate the next ${i.type}: ${memberListParts([i.from, i.to])}`,
  },
  delay: {
    done: (i) => p`a message delayed ${formatLocalizedDuration(i.micros)}`,
    caption: (i) => p`${b`A message is delayed`} by ${formatLocalizedDuration(i.micros)}.`,
  },
  'delay-next': {
    done: (i) =>
      p`will delay the next ${i.type} by ${formatLocalizedDuration(i.micros)}: ${memberListParts([i.from, i.to])}`,
  },
  loss: {
    done: (i) => p`loss ${formatPermille(i.permille)}`,
    caption: (i) => p`${b`The network now loses ${formatPermille(i.permille)}`} of all messages.`,
  },
  latency: {
    done: (i) =>
      p`${memberTextPart(i.from)} – ${memberTextPart(i.to)} slowed to ${formatLocalizedDuration(i.micros)}`,
    caption: (i) =>
      p`${b`The link between ${memberTextPart(i.from)} and ${memberTextPart(i.to)} is slow:`} ${formatLocalizedDuration(i.micros)} one way.`,
  },
  jitter: {
    done: (i) => p`jitter ${formatLocalizedDuration(i.micros)}`,
  },
} satisfies Partial<UserActionTextsByKind>
