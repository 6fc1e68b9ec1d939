import { b, entryTextPart, codeTextPart, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { termPart } from '../phrases.ts'
import { pathBaseName } from '../../captions/caption-data.ts'

export const diskCaptions = {
  'snapshot-taken': (e) =>
    p`${b`${memberTextPart(e.member)} 存了一份快照`}，到条目 ${entryTextPart(e.index, e.term)} 为止：从${e.since === 0 ? p`启动` : p`条目 ${e.since} 的那份`}到现在，又应用了 ${e.applied} 个条目。`,
  'snapshot-saved': (e) => {
    const head = b`${memberTextPart(e.member)} 到条目 ${entryTextPart(e.index, e.term)} 的快照已落盘`
    return e.compacted === 0
      ? p`${head}；内存里的日志暂时一条也没扔。`
      : p`${head}：内存里的日志不再留 ${e.compacted} 和更早的条目。`
  },
  'snapshot-sent': (e) =>
    e.ahead === true
      ? p`${b`${memberTextPart(e.member)} 把整份数据发给 ${memberTextPart(e.to)}`}：${memberTextPart(e.to)} 确认的条目，领导者的日志里没有。这份快照到条目 ${entryTextPart(e.index, e.term)}。`
      : p`${b`${memberTextPart(e.member)} 把整份数据发给 ${memberTextPart(e.to)}`}：${memberTextPart(e.to)} 接下来要的条目，日志里已经没有了，现在从 ${e.first} 才开始。这份快照到条目 ${entryTextPart(e.index, e.term)}。`,
  'snapshot-received': (e) =>
    p`${b`${memberTextPart(e.member)} 把 ${memberTextPart(e.from)} 的快照存到了磁盘`}，到条目 ${entryTextPart(e.index, e.term)}，先放在自己的键空间旁边。`,
  'snapshot-restored': (e) =>
    p`${b`${memberTextPart(e.member)} 换上快照，重新开始`}：到${termPart(e.term)}的条目 ${entryTextPart(e.index, e.term)}，修订号 ${e.revision}。它自己原来的日志不要了。`,
  'wal-cut': (e) =>
    p`${b`${memberTextPart(e.member)} 开了新的段`} ${codeTextPart(pathBaseName(e.path))}：上一段写满了。`,
  purged: (e) =>
    p`${b`${memberTextPart(e.member)} 删掉 ${codeTextPart(pathBaseName(e.path))}`}：有了更新的文件，用不着它了。`,
} satisfies EventCaptionTable
