import type { InputOf } from '../../../model/input/input.ts'
import { b, formatLocalizedDuration, codePart, memberPart, p, type CaptionData } from '../text-part.ts'
import type { InputTextsByKind } from './input-texts.ts'

const DISK_ICON = 'M-4-3H4V3H-4Z'
/** Icon and labels shared by the inputs that corrupt a file. */
const DAMAGED = {
  icon: `${DISK_ICON}M-1.5-1.5L1.5 1.5`,
  label: {
    en: (i: Damaged) => `${i.member} ${i.file} damaged`,
    zh: (i: Damaged) => `${i.member} 的 ${i.file} 坏了`,
  },
  done: {
    en: (i: Damaged) => p`${memberPart(i.member)} ${i.file} damaged`,
    zh: (i: Damaged) => p`${memberPart(i.member)} 的 ${i.file} 坏了`,
  },
}
type Damaged = CaptionData<Pick<InputOf<'flip-byte'>, 'member' | 'file'>>

/** Returns whether an fsync latency exceeds the 10 ms that etcd's documentation recommends. */
const isSlow = ({ micros }: CaptionData<InputOf<'slow-disk'>>): boolean => micros > 10_000

export const diskInputTexts = {
  'slow-disk': {
    icon: `${DISK_ICON}M-1 0H1`,
    label: {
      en: (i) => `${isSlow(i) ? 'slow' : 'quick'} disk ${i.member}`,
      zh: (i) => `${i.member} 磁盘${isSlow(i) ? '变慢' : '够快'}`,
    },
    done: {
      en: (i) => p`${memberPart(i.member)} disk ${isSlow(i) ? 'slowed' : 'is quick'}`,
      zh: (i) => p`${memberPart(i.member)} 磁盘${isSlow(i) ? '变慢' : '够快'}`,
    },
    caption: {
      en: (i) =>
        p`${b`${memberPart(i.member)}’s disk is ${isSlow(i) ? 'slow' : 'quick'}:`} an fsync takes ${formatLocalizedDuration(i.micros, 'en')}.`,
      zh: (i) =>
        p`${b`${memberPart(i.member)} 的磁盘${isSlow(i) ? '变慢了' : '够快'}：`}一次 fsync 要 ${formatLocalizedDuration(i.micros, 'zh')}。`,
    },
  },
  'torn-write': {
    icon: `${DISK_ICON}M-2 3L0-3L2 3`,
    label: { en: (i) => `torn write ${i.member}`, zh: (i) => `${i.member} 写一半断电` },
    done: {
      en: (i) => p`${memberPart(i.member)} write torn`,
      zh: (i) => p`${memberPart(i.member)} 下次写一半断电`,
    },
    caption: {
      en: (i) =>
        p`${b`${memberPart(i.member)}’s next write will be torn:`} the power goes while only half of it is on the disk.`,
      zh: (i) => p`${b`${memberPart(i.member)} 下一次写入会断在半路：`}只有一半写到磁盘，就断电。`,
    },
  },
  'fsync-lies': {
    icon: `${DISK_ICON}M-2 0L0 2L3-2`,
    label: {
      en: (i) => `${i.member} fsync ${i.lies ? 'lies' : 'works'}`,
      zh: (i) => `${i.member} 的 fsync ${i.lies ? '是假的' : '正常了'}`,
    },
    done: {
      en: (i) => p`${memberPart(i.member)}’s fsync ${i.lies ? 'lies' : 'works again'}`,
      zh: (i) => p`${memberPart(i.member)} 的 fsync ${i.lies ? '是假的' : '又是真的了'}`,
    },
    caption: {
      en: (i) =>
        i.lies
          ? p`${b`${memberPart(i.member)}’s disk lies:`} an fsync says that it is done, and nothing has been written. A power failure will show it.`
          : p`${b`${memberPart(i.member)}’s disk writes again`} when it says so.`,
      zh: (i) =>
        i.lies
          ? p`${b`${memberPart(i.member)} 的磁盘在撒谎：`}fsync 说写好了，其实什么也没写。断电才看得出来。`
          : p`${b`${memberPart(i.member)} 的磁盘又说话算数了`}。`,
    },
  },
  'disk-full': {
    icon: `${DISK_ICON}M-4 0H4`,
    label: {
      en: (i) => `disk ${i.full ? 'full' : 'free'} ${i.member}`,
      zh: (i) => `${i.member} ${i.full ? '磁盘已满' : '磁盘有空了'}`,
    },
    done: {
      en: (i) => p`${memberPart(i.member)} ${i.full ? 'disk full' : 'disk has room'}`,
      zh: (i) => p`${memberPart(i.member)} ${i.full ? '磁盘已满' : '磁盘有空了'}`,
    },
    caption: {
      en: (i) =>
        i.full
          ? p`${b`${memberPart(i.member)}’s disk is full:`} no file can grow any more.`
          : p`${b`${memberPart(i.member)}’s disk has room again`}.`,
      zh: (i) =>
        i.full
          ? p`${b`${memberPart(i.member)} 的磁盘满了：`}哪个文件也不能再变大。`
          : p`${b`${memberPart(i.member)} 的磁盘又有空间了`}。`,
    },
  },
  'flip-byte': {
    ...DAMAGED,
    caption: {
      en: (i) =>
        p`${b`Byte ${i.offset} of ${memberPart(i.member)}’s ${codePart(i.file)} is no longer what was written.`} Nobody notices before it is read.`,
      zh: (i) =>
        p`${b`${memberPart(i.member)} 的 ${codePart(i.file)} 第 ${i.offset} 字节变了，不再是当初写下的。`}读到它之前，谁也不知道。`,
    },
  },
  'bit-rot': {
    ...DAMAGED,
    caption: {
      en: (i) =>
        p`${b`A bit of ${memberPart(i.member)}’s ${codePart(i.file)} has rotted.`} Nobody notices before it is read.`,
      zh: (i) =>
        p`${b`${memberPart(i.member)} 的 ${codePart(i.file)} 悄悄坏了一位。`}读到它之前，谁也不知道。`,
    },
  },
  wipe: {
    icon: `${DISK_ICON}M-4-3L4 3M4-3L-4 3`,
    label: { en: (i) => `wipe ${i.member}`, zh: (i) => `${i.member} 清空数据目录` },
    done: {
      en: (i) => p`${memberPart(i.member)} wiped`,
      zh: (i) => p`${memberPart(i.member)} 的数据目录清空了`,
    },
    caption: {
      en: (i) => p`${b`${memberPart(i.member)}’s data dir is gone`}, and with it what it had promised.`,
      zh: (i) => p`${b`${memberPart(i.member)} 的数据目录没了`}，它答应过的也跟着没了。`,
    },
  },
  'copy-dir': {
    icon: 'M-4-2H2V4H-4ZM-1-2V-5H5V1H2',
    label: { en: (i) => `copy ${i.member} as ${i.as}`, zh: (i) => `${i.member} 存副本 ${i.as}` },
    done: {
      en: (i) => p`${memberPart(i.member)} copied as ${i.as}`,
      zh: (i) => p`${memberPart(i.member)} 存了副本 ${i.as}`,
    },
    caption: {
      en: (i) => p`${b`${memberPart(i.member)}’s data dir is copied`} as ${i.as}.`,
      zh: (i) => p`${b`${memberPart(i.member)} 的数据目录复制了一份`}，叫 ${i.as}。`,
    },
  },
  'restore-dir': {
    icon: `${DISK_ICON}M0 2V-1.5M-1.5 0L0-1.5L1.5 0`,
    label: { en: (i) => `put back ${i.member} ${i.copy}`, zh: (i) => `${i.member} 换回 ${i.copy}` },
    done: {
      en: (i) => p`${memberPart(i.member)} put back to ${i.copy}`,
      zh: (i) => p`${memberPart(i.member)} 换回副本 ${i.copy}`,
    },
    caption: {
      en: (i) =>
        p`${b`${memberPart(i.member)}’s data dir is replaced by the copy ${i.copy}`}: it forgets what it promised since.`,
      zh: (i) => p`${b`${memberPart(i.member)} 的数据目录换回了副本 ${i.copy}`}：那以后答应过的，它都忘了。`,
    },
  },
} satisfies Partial<InputTextsByKind>
