import type { InputOf } from '../../../../model/input/input.ts'
import { b, codePart, memberPart, p, type CaptionData } from '../../text-part.ts'
import { formatLocalizedDuration } from '../phrases.ts'
import type { InputTextsByKind } from '../../inputs/input-texts.ts'
import { isSlow } from '../../captions/caption-data.ts'
/** Labels shared by the inputs that corrupt a file. */
const DAMAGED = {
  label: (i: Damaged) => `${i.member} ${i.file} damaged`,
  done: (i: Damaged) => p`${memberPart(i.member)} ${i.file} damaged`,
}
type Damaged = CaptionData<Pick<InputOf<'flip-byte'>, 'member' | 'file'>>

export const diskInputTexts = {
  'slow-disk': {
    label: (i) => `${isSlow(i) ? 'slow' : 'fast'} disk ${i.member}`,
    done: (i) => p`${memberPart(i.member)} disk ${isSlow(i) ? 'slowed' : 'is fast'}`,
    caption: (i) =>
      p`${b`${memberPart(i.member)}’s disk is ${isSlow(i) ? 'slow' : 'fast'}:`} an fsync takes ${formatLocalizedDuration(i.micros)}.`,
  },
  'torn-write': {
    label: (i) => `torn write ${i.member}`,
    done: (i) => p`${memberPart(i.member)} write torn`,
    caption: (i) =>
      p`${b`${memberPart(i.member)}’s next write will be torn:`} the power fails when only half of it is on disk.`,
  },
  'fsync-lies': {
    label: (i) => `${i.member} fsync ${i.lies ? 'lies' : 'works'}`,
    done: (i) => p`${memberPart(i.member)}’s fsync ${i.lies ? 'lies' : 'works again'}`,
    caption: (i) =>
      i.lies
        ? p`${b`${memberPart(i.member)}’s disk lies:`} fsync reports success without writing anything. A power failure will expose it.`
        : p`${b`${memberPart(i.member)}’s disk is honest again:`} fsync really writes.`,
  },
  'disk-full': {
    label: (i) => `disk ${i.full ? 'full' : 'free'} ${i.member}`,
    done: (i) => p`${memberPart(i.member)} ${i.full ? 'disk full' : 'disk has space'}`,
    caption: (i) =>
      i.full
        ? p`${b`${memberPart(i.member)}’s disk is full:`} no file can grow.`
        : p`${b`${memberPart(i.member)}’s disk has space again`}.`,
  },
  'flip-byte': {
    ...DAMAGED,
    caption: (i) =>
      p`${b`Byte ${i.offset} of ${memberPart(i.member)}’s ${codePart(i.file)} is corrupted.`} This goes unnoticed until it is read.`,
  },
  'bit-rot': {
    ...DAMAGED,
    caption: (i) =>
      p`${b`A bit of ${memberPart(i.member)}’s ${codePart(i.file)} has rotted.`} This goes unnoticed until it is read.`,
  },
  wipe: {
    label: (i) => `wipe ${i.member}`,
    done: (i) => p`${memberPart(i.member)} wiped`,
    caption: (i) =>
      p`${b`${memberPart(i.member)}’s data dir is gone`}, along with everything it had acknowledged.`,
  },
  'copy-dir': {
    label: (i) => `copy ${i.member} as ${i.as}`,
    done: (i) => p`${memberPart(i.member)} copied as ${i.as}`,
    caption: (i) => p`${b`${memberPart(i.member)}’s data dir is copied`} as ${i.as}.`,
  },
  'restore-dir': {
    label: (i) => `restore ${i.member} ${i.copy}`,
    done: (i) => p`${memberPart(i.member)} restored from ${i.copy}`,
    caption: (i) =>
      p`${b`${memberPart(i.member)}’s data dir is replaced by the copy ${i.copy}`}: it forgets everything it has acknowledged since.`,
  },
} satisfies Partial<InputTextsByKind>
