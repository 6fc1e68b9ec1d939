import { b, entryTextPart, codeTextPart, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { pathBaseName } from '../../captions/caption-data.ts'

export const diskCaptions = {
  'snapshot-taken': (e) =>
    p`${b`${memberTextPart(e.member)} 在条目 ${entryTextPart(e.index, e.term)} 处生成快照。`}自${e.since === 0 ? p`启动` : p`条目 ${e.since} 的快照`}以来，它又应用了 ${e.applied} 个条目。`,
  'snapshot-saved': (e) =>
    p`${b`${memberTextPart(e.member)} 在条目 ${entryTextPart(e.index, e.term)} 处的快照已落盘。`}${e.compacted === 0 ? '内存中的日志暂时全部保留' : p`内存中的日志压缩到条目 ${e.compacted}`}。`,
  'snapshot-sent': (e) =>
    p`${b`${memberTextPart(e.member)} 向 ${memberTextPart(e.to)} 发送条目 ${entryTextPart(e.index, e.term)} 处的快照。`}${e.ahead === true ? p`${memberTextPart(e.to)} 确认过的条目，领导者的日志里没有` : p`${memberTextPart(e.to)} 需要的条目已被压缩：领导者的日志从 ${e.first} 开始`}。`,
  'snapshot-received': (e) =>
    p`${b`${memberTextPart(e.member)} 收到 ${memberTextPart(e.from)} 在条目 ${entryTextPart(e.index, e.term)} 处的快照。`}安装之前，快照先存放在它自己的 db 旁边。`,
  'snapshot-restored': (e) =>
    p`${b`${memberTextPart(e.member)} 安装了条目 ${entryTextPart(e.index, e.term)} 处的快照。`}快照替换了它的日志和键值存储，现在的修订号是 ${e.revision}。`,
  'wal-cut': (e) =>
    p`${b`${memberTextPart(e.member)} 切分 WAL。`}上一段已写满，它新开了 ${codeTextPart(pathBaseName(e.path))}。`,
  purged: (e) =>
    p`${b`${memberTextPart(e.member)} 清理了 ${codeTextPart(pathBaseName(e.path))}。`}有了更新的文件，它已经没用了。`,
} satisfies EventCaptionTable
