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
    label: (i) => `${isSlow(i) ? 'slow' : 'quick'} disk ${i.member}`,
    done: (i) => p`${memberPart(i.member)} disk ${isSlow(i) ? 'slowed' : 'is quick'}`,
    caption: (i) =>
      p`${b`${memberPart(i.member)}’s disk is ${isSlow(i) ? 'slow' : 'quick'}:`} an fsync takes ${formatLocalizedDuration(i.micros)}.`,
  },
  'torn-write': {
    label: (i) => `torn write ${i.member}`,
    done: (i) => p`${memberPart(i.member)} write torn`,
    caption: (i) =>
      p`${b`${memberPart(i.member)}’s next write will be torn:`} the power goes while only half of it is on the disk.`,
  },
  'fsync-lies': {
    label: (i) => `${i.member} fsync ${i.lies ? 'lies' : 'works'}`,
    done: (i) => p`${memberPart(i.member)}’s fsync ${i.lies ? 'lies' : 'works again'}`,
    caption: (i) =>
      i.lies
        ? p`${b`${memberPart(i.member)}’s disk lies:`} an fsync says that it is done, and nothing has been written. A power failure will show it.`
        : p`${b`${memberPart(i.member)}’s disk writes again`} when it says so.`,
  },
  'disk-full': {
    label: (i) => `disk ${i.full ? 'full' : 'free'} ${i.member}`,
    done: (i) => p`${memberPart(i.member)} ${i.full ? 'disk full' : 'disk has room'}`,
    caption: (i) =>
      i.full
        ? p`${b`${memberPart(i.member)}’s disk is full:`} no file can grow any more.`
        : p`${b`${memberPart(i.member)}’s disk has room again`}.`,
  },
  'flip-byte': {
    ...DAMAGED,
    caption: (i) =>
      p`${b`Byte ${i.offset} of ${memberPart(i.member)}’s ${codePart(i.file)} is no longer what was written.`} Nobody notices before it is read.`,
  },
  'bit-rot': {
    ...DAMAGED,
    caption: (i) =>
      p`${b`A bit of ${memberPart(i.member)}’s ${codePart(i.file)} has rotted.`} Nobody notices before it is read.`,
  },
  wipe: {
    label: (i) => `wipe ${i.member}`,
    done: (i) => p`${memberPart(i.member)} wiped`,
    caption: (i) => p`${b`${memberPart(i.member)}’s data dir is gone`}, and with it what it had promised.`,
  },
  'copy-dir': {
    label: (i) => `copy ${i.member} as ${i.as}`,
    done: (i) => p`${memberPart(i.member)} copied as ${i.as}`,
    caption: (i) => p`${b`${memberPart(i.member)}’s data dir is copied`} as ${i.as}.`,
  },
  'restore-dir': {
    label: (i) => `put back ${i.member} ${i.copy}`,
    done: (i) => p`${memberPart(i.member)} put back to ${i.copy}`,
    caption: (i) =>
      p`${b`${memberPart(i.member)}’s data dir is replaced by the copy ${i.copy}`}: it forgets what it promised since.`,
  },
} satisfies Partial<InputTextsByKind>
