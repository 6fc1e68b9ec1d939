import { humanBytes } from '../../../base/text.ts'
import type { StorageCaptionFacts } from '../../../model/steps/captions.ts'
import { b, codeTextPart as code, memberTextPart, p, type StepCaptionTable } from '../../text-part.ts'

export const storageStepCaptions: StepCaptionTable<StorageCaptionFacts> = {
  'history-put': ({ key, value, revision }) =>
    p`${b`写入 ${code(key)}=${code(value)}，得到修订号 ${revision}。`}db 新增一行。`,
  'history-other-key': ({ key, revision }) =>
    p`${b`写入 ${code(key)}，得到修订号 ${revision}。`}所有键共用一个计数器。`,
  'history-put-again': ({ key, old, revision }) =>
    p`${b`${code(key)} 在修订号 ${revision} 再次改变。`}${code(old)} 到此为止，但它的行还在。`,
  'history-rule': ({ key }) =>
    p`${b`etcd 从不覆盖旧值。`}每次改动都新增一个修订号，所以 ${code(key)} 的历史都在。`,
  'history-what-if': ({ key }) => p`如果删除 ${code(key)} 呢？`,
  'history-delete': ({ key, revision }) =>
    p`${b`删除 ${code(key)} 也会新增一行。`}修订号 ${revision} 是一个墓碑。`,
  'history-recreate': ({ key, revision }) =>
    p`${b`${code(key)} 在修订号 ${revision} 重新创建。`}版本从 1 重新开始。`,
  'history-delete-rule': ({ old }) =>
    p`${b`删除不会抹去任何数据。`}它只留下一段空白，${code(old)} 仍在历史里。`,
  'read-setup': ({ key }) => p`${b`先多次修改 ${code(key)}。`}还能读到旧值吗？`,
  'read-cause': ({ key, revision }) => b`客户端读取修订号 ${revision} 时的 ${code(key)}。`,
  'read-effect': ({ found }) => p`${b`在那之前的最后一次改动是修订号 ${found}。`}值就在 db 的这一行里。`,
  'read-rule': ({ key, value, revision }) =>
    p`${b`在修订号 ${revision}，${code(key)} 是 ${code(value)}。`}读取总是取该修订号及之前的最后一次改动。`,
  'read-what-if': () => p`如果先压缩历史呢？`,
  'read-compact': ({ revision, old }) =>
    p`${b`etcd 把历史压缩到修订号 ${revision}。`}${code(old)} 那时已被取代，于是被删除。`,
  'read-compacted-rule': ({ revision }) =>
    p`${b`被压缩的修订号无法读取。`}历史现在从修订号 ${revision} 开始。`,
  'compaction-setup': () => b`先积累一些旧值，等待压缩。`,
  'compaction-cause': ({ revision }) => b`客户端把历史压缩到修订号 ${revision}。`,
  'compaction-effect': ({ revision }) =>
    p`${b`到修订号 ${revision} 已被取代的值都被删除。`}跨过这条线的值保留。`,
  'compaction-rule': () => p`${b`压缩只删除历史，不删除当前值。`}db 文件的大小不变。`,
  'compaction-what-if': () => p`如果再做碎片整理呢？`,
  'defrag-setup': () => b`先写入大值，让 db 文件变大。`,
  'defrag-compact': () => p`${b`压缩释放了它们的页。`}文件却没有变短。`,
  'defrag-copy': ({ member }) =>
    p`${b`${memberTextPart(member)} 对 db 做碎片整理。`}它把有效数据复制到一个新文件。`,
  'defrag-rule': ({ before, after }) =>
    p`${b`只有碎片整理才会归还磁盘空间。`}文件从 ${humanBytes(before)} 缩小到 ${humanBytes(after)}。`,
  'rotation-setup': () => b`先不断写入，直到 WAL 需要切分。`,
  'rotation-cause': () => b`条目不断追加，当前段超过了大小上限。`,
  'rotation-effect': ({ member }) => b`${memberTextPart(member)} 关闭这一段，新开一段。`,
  'rotation-name': ({ seq, index, hex }) =>
    p`${b`文件名标明它的起点。`}序号 ${seq}，从条目 ${index} 开始，十六进制写作 ${code(hex)}。`,
  'rotation-rule': () => p`${b`新条目写入新的段。`}切分之后，旧条目就能按文件整个删除。`,
  'rotation-what-if': () => p`如果一次写入装不下呢？`,
  'oversize-cause': ({ member }) =>
    p`${b`一次大的写入装不下。`}${memberTextPart(member)} 照样追加，远远超出上限。`,
  'oversize-rule': () => p`${b`一条记录从不跨段存放。`}etcd 写完之后才检查大小。`,
  'snapshot-setup': () => b`先积累条目，直到该生成快照。`,
  'snapshot-due': ({ limit }) => p`${b`etcd 统计已应用的条目数。`}超过 ${limit} 个就生成快照。`,
  'snapshot-cause': ({ index }) => b`db 已包含条目 ${index} 及之前的全部结果。`,
  'snapshot-effect': ({ member, index }) =>
    p`${b`${memberTextPart(member)} 用快照标记条目 ${index}。`}.snap 文件很小，里面没有键。`,
  'snapshot-rule': ({ index }) =>
    p`${b`有了快照，旧条目就不再需要。`}条目 ${index} 及之前的都在 db 里，计数重新开始。`,
  'snapshot-what-if': ({ member }) => p`如果 ${memberTextPart(member)} 重启呢？`,
  'restart-setup': () => b`先生成快照，再写入两次。`,
  'restart-crash': ({ member }) => b`${memberTextPart(member)} 宕机，内存里的日志丢失。`,
  'restart-replay': ({ member, index }) =>
    p`${b`${memberTextPart(member)} 重启并重放 WAL。`}它从条目 ${index} 的快照之后开始。`,
  'restart-rule': ({ replayed, last }) => p`${b`快照让重启更快。`}${last} 个条目中只重放了 ${replayed} 个。`,
  'purge-setup': () => b`先积累几个段，等待清理。`,
  'purge-cause': ({ keep }) => p`${b`etcd 每 30 秒清理一次 WAL。`}这里保留最新的 ${keep} 个段（默认 5 个）。`,
  'purge-effect': ({ member, count }) =>
    p`${b`${memberTextPart(member)} 删除最旧的 ${count} 个段。`}其中的条目都已被快照覆盖。`,
  'purge-rule': () => p`${b`清理让 WAL 不会无限增长。`}它只删除重启不再需要的段。`,
  'purge-what-if': () => p`如果没有快照呢？`,
  'no-snapshot-setup': () => b`先积累几个段，但不生成新快照。`,
  'no-snapshot-effect': ({ count }) => p`${b`这次清理什么也没删。`}重启需要全部 ${count} 个段。`,
  'no-snapshot-rule': () => p`${b`没有快照，WAL 只增不减。`}清理只能删除快照覆盖的段。`,
  'recovery-setup': ({ member }) => p`${b`${memberTextPart(member)} 先存下一次写入。`}宕机后它还在吗？`,
  'recovery-crash': ({ member, index }) =>
    p`${b`${memberTextPart(member)} 宕机，内存清空。`}条目 ${index} 在 WAL 里，却还没进 db。`,
  'recovery-restart': ({ member }) =>
    p`${b`${memberTextPart(member)} 重启。`}从 db 重建索引，从 WAL 重建日志。`,
  'recovery-apply': ({ member, index, key, value }) =>
    p`${b`${memberTextPart(member)} 重新应用条目 ${index}。`}${code(key)} 又是 ${code(value)} 了。`,
  'recovery-rule': () => p`${b`写入只要在 WAL 落盘，宕机也不会丢。`}db 可以之后再追上。`,
  'recovery-what-if': () => p`如果 fsync 还没完成呢？`,
  'unsynced-append': ({ member, index }) =>
    p`${b`${memberTextPart(member)} 把条目 ${index} 追加到 WAL。`}fsync 还没完成。`,
  'unsynced-crash': ({ index }) => p`${b`断电了，条目 ${index} 随之消失。`}它还没写上磁盘。`,
  'unsynced-restart': ({ member, last }) =>
    p`${b`${memberTextPart(member)} 重启并重放 WAL。`}日志只到条目 ${last}。`,
  'unsynced-rule': ({ member, index }) =>
    p`${b`写入要等 fsync 之后才算数。`}${memberTextPart(member)} 还没确认条目 ${index}。`,
}
