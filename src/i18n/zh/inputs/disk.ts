import type { SimInputOfKind } from '../../../model/input/input.ts'
import { b, codeTextPart, memberTextPart, p, type BrandedCaptionData } from '../../text-part.ts'
import { formatLocalizedDuration } from '../phrases.ts'
import type { UserActionTextsByKind } from '../../inputs/input-texts.ts'
import { isSlowFsync } from '../../captions/caption-data.ts'

const LIMIT_NAMES = { walSegmentBytes: '段大小', snapshotCount: '--snapshot-count', maxWals: '--max-wals' }
/** Labels shared by the inputs that corrupt a file. */
const DAMAGED = {
  done: (i: Damaged) => p`${memberTextPart(i.member)} 的 ${i.file} 坏了`,
}
type Damaged = BrandedCaptionData<Pick<SimInputOfKind<'flip-byte'>, 'member' | 'file'>>

export const diskInputTexts = {
  'slow-disk': {
    done: (i) => p`${memberTextPart(i.member)} 磁盘${isSlowFsync(i) ? '变慢' : '够快'}`,
    caption: (i) =>
      p`${b`${memberTextPart(i.member)} 的磁盘${isSlowFsync(i) ? '变慢了' : '够快'}：`}一次 fsync 要 ${formatLocalizedDuration(i.micros)}。`,
  },
  'torn-write': {
    done: (i) => p`${memberTextPart(i.member)} 下次写一半断电`,
    caption: (i) => p`${b`${memberTextPart(i.member)} 下一次写入会断在半路：`}只有一半写到磁盘，就断电。`,
  },
  'fsync-lies': {
    done: (i) => p`${memberTextPart(i.member)} 的 fsync ${i.lies ? '是假的' : '又是真的了'}`,
    caption: (i) =>
      i.lies
        ? p`${b`${memberTextPart(i.member)} 的磁盘在撒谎：`}fsync 说写好了，其实什么也没写。断电才看得出来。`
        : p`${b`${memberTextPart(i.member)} 的磁盘又说话算数了`}。`,
  },
  'disk-full': {
    done: (i) => p`${memberTextPart(i.member)} ${i.full ? '磁盘已满' : '磁盘有空了'}`,
    caption: (i) =>
      i.full
        ? p`${b`${memberTextPart(i.member)} 的磁盘满了：`}哪个文件也不能再变大。`
        : p`${b`${memberTextPart(i.member)} 的磁盘又有空间了`}。`,
  },
  limit: {
    done: (i) => p`${LIMIT_NAMES[i.setting]} 已设为 ${i.value}`,
    caption: (i) =>
      i.setting === 'walSegmentBytes'
        ? p`${b`从现在起，段写满 ${i.value} 字节就切分。`}真实的 etcd 把 64 MB 写在代码里，要改只能重新编译。`
        : p`${b`从现在起，${codeTextPart(LIMIT_NAMES[i.setting])} 为 ${i.value}。`}真实的 etcd 要带着新参数重启才会生效。`,
  },
  'flip-byte': {
    ...DAMAGED,
    caption: (i) =>
      p`${b`${memberTextPart(i.member)} 的 ${codeTextPart(i.file)} 第 ${i.offset} 字节变了，不再是当初写下的。`}读到它之前，谁也不知道。`,
  },
  'bit-rot': {
    ...DAMAGED,
    caption: (i) =>
      p`${b`${memberTextPart(i.member)} 的 ${codeTextPart(i.file)} 悄悄坏了一位。`}读到它之前，谁也不知道。`,
  },
  wipe: {
    done: (i) => p`${memberTextPart(i.member)} 的数据目录清空了`,
    caption: (i) => p`${b`${memberTextPart(i.member)} 的数据目录没了`}，它答应过的也跟着没了。`,
  },
  'copy-dir': {
    done: (i) => p`${memberTextPart(i.member)} 存了副本 ${i.as}`,
    caption: (i) => p`${b`${memberTextPart(i.member)} 的数据目录复制了一份`}，叫 ${i.as}。`,
  },
  'restore-dir': {
    done: (i) => p`${memberTextPart(i.member)} 换回副本 ${i.copy}`,
    caption: (i) =>
      p`${b`${memberTextPart(i.member)} 的数据目录换回了副本 ${i.copy}`}：那以后答应过的，它都忘了。`,
  },
} satisfies Partial<UserActionTextsByKind>
