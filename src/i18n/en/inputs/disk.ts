import type { SimInputOfKind } from '../../../model/input/input.ts'
import { b, codeTextPart, memberTextPart, p, type BrandedCaptionData } from '../../text-part.ts'
import { formatLocalizedDuration } from '../phrases.ts'
import type { UserActionTextsByKind } from '../../inputs/input-texts.ts'
import { isSlowFsync } from '../../captions/caption-data.ts'
const LIMIT_NAMES = {
  walSegmentBytes: 'segment size',
  snapshotCount: '--snapshot-count',
  maxWals: '--max-wals',
}
/** Labels shared by the inputs that corrupt a file. */
const DAMAGED = {
  done: (i: Damaged) => p`${memberTextPart(i.member)} ${i.file} damaged`,
}
type Damaged = BrandedCaptionData<Pick<SimInputOfKind<'flip-byte'>, 'member' | 'file'>>

export const diskInputTexts = {
  'slow-disk': {
    done: (i) => p`${memberTextPart(i.member)} disk ${isSlowFsync(i) ? 'slowed' : 'is fast'}`,
    caption: (i) =>
      p`${b`${memberTextPart(i.member)}’s disk is ${isSlowFsync(i) ? 'slow' : 'fast'}:`} an fsync takes ${formatLocalizedDuration(i.micros)}.`,
  },
  'torn-write': {
    done: (i) => p`${memberTextPart(i.member)} write torn`,
    caption: (i) =>
      p`${b`${memberTextPart(i.member)}’s next write will be torn:`} the power fails when only half of it is on disk.`,
  },
  'fsync-lies': {
    done: (i) => p`${memberTextPart(i.member)}’s fsync ${i.lies ? 'lies' : 'works again'}`,
    caption: (i) =>
      i.lies
        ? p`${b`${memberTextPart(i.member)}’s disk lies:`} fsync reports success without writing anything. A power failure will expose it.`
        : p`${b`${memberTextPart(i.member)}’s disk is honest again:`} fsync really writes.`,
  },
  'disk-full': {
    done: (i) => p`${memberTextPart(i.member)} ${i.full ? 'disk full' : 'disk has space'}`,
    caption: (i) =>
      i.full
        ? p`${b`${memberTextPart(i.member)}’s disk is full:`} no file can grow.`
        : p`${b`${memberTextPart(i.member)}’s disk has space again`}.`,
  },
  limit: {
    done: (i) => p`${LIMIT_NAMES[i.setting]} set to ${i.value}`,
    caption: (i) =>
      i.setting === 'walSegmentBytes'
        ? p`${b`From now on, WAL segments rotate at ${i.value} bytes.`} Real etcd would need a rebuild: its 64 MB are compiled in.`
        : p`${b`From now on, ${codeTextPart(LIMIT_NAMES[i.setting])} is ${i.value}.`} Real etcd would need a restart with the new flag.`,
  },
  'flip-byte': {
    ...DAMAGED,
    caption: (i) =>
      p`${b`Byte ${i.offset} of ${memberTextPart(i.member)}’s ${codeTextPart(i.file)} is corrupted.`} This goes unnoticed until it is read.`,
  },
  'bit-rot': {
    ...DAMAGED,
    caption: (i) =>
      p`${b`A bit of ${memberTextPart(i.member)}’s ${codeTextPart(i.file)} has rotted.`} This goes unnoticed until it is read.`,
  },
  wipe: {
    done: (i) => p`${memberTextPart(i.member)} wiped`,
    caption: (i) =>
      p`${b`${memberTextPart(i.member)}’s data dir is gone`}, along with everything it had acknowledged.`,
  },
  'copy-dir': {
    done: (i) => p`${memberTextPart(i.member)} copied as ${i.as}`,
    caption: (i) => p`${b`${memberTextPart(i.member)}’s data dir is copied`} as ${i.as}.`,
  },
  'restore-dir': {
    done: (i) => p`${memberTextPart(i.member)} restored from ${i.copy}`,
    caption: (i) =>
      p`${b`${memberTextPart(i.member)}’s data dir is replaced by the copy ${i.copy}`}: it forgets everything it has acknowledged since.`,
  },
} satisfies Partial<UserActionTextsByKind>
