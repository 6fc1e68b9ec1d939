import { b, entryPart, codePart, memberPart, p, termPart, type EventCaptionTable } from '../text-part.ts'

export const diskCaptions = {
  'snapshot-taken': {
    en: (e) =>
      p`${b`${memberPart(e.member)} takes a snapshot`} at entry ${entryPart(e.index, e.term)}: ${e.applied} entries were applied since ${e.since === 0 ? p`the start` : p`the one at ${e.since}`}.`,
    zh: (e) =>
      p`${b`${memberPart(e.member)} 存了一份快照`}，到条目 ${entryPart(e.index, e.term)} 为止：从${e.since === 0 ? p`启动` : p`条目 ${e.since} 的那份`}到现在，又应用了 ${e.applied} 个条目。`,
  },
  'snapshot-saved': {
    en: (e) => {
      const head = b`${memberPart(e.member)}’s snapshot at ${entryPart(e.index, e.term)} is on disk`
      return e.compacted === 0
        ? p`${head}; its log keeps all its entries for now.`
        : p`${head}: its log in memory lets go of the entries up to ${e.compacted}.`
    },
    zh: (e) => {
      const head = b`${memberPart(e.member)} 到条目 ${entryPart(e.index, e.term)} 的快照已落盘`
      return e.compacted === 0
        ? p`${head}；内存里的日志暂时一条也没扔。`
        : p`${head}：内存里的日志不再留 ${e.compacted} 和更早的条目。`
    },
  },
  'snapshot-sent': {
    en: (e) =>
      e.ahead === true
        ? p`${b`${memberPart(e.member)} sends ${memberPart(e.to)} its whole state`}: ${memberPart(e.to)} has confirmed entries that the leader’s log does not have. The snapshot stands at ${entryPart(e.index, e.term)}.`
        : p`${b`${memberPart(e.member)} sends ${memberPart(e.to)} its whole state`}: what ${memberPart(e.to)} needs next is no longer in the log, which begins at ${e.first}. The snapshot stands at ${entryPart(e.index, e.term)}.`,
    zh: (e) =>
      e.ahead === true
        ? p`${b`${memberPart(e.member)} 把整份数据发给 ${memberPart(e.to)}`}：${memberPart(e.to)} 确认的条目，领导者的日志里没有。这份快照到条目 ${entryPart(e.index, e.term)}。`
        : p`${b`${memberPart(e.member)} 把整份数据发给 ${memberPart(e.to)}`}：${memberPart(e.to)} 接下来要的条目，日志里已经没有了，现在从 ${e.first} 才开始。这份快照到条目 ${entryPart(e.index, e.term)}。`,
  },
  'snapshot-received': {
    en: (e) =>
      p`${b`${memberPart(e.member)} has ${memberPart(e.from)}’s snapshot on its disk`}, at entry ${entryPart(e.index, e.term)}, beside its own key space.`,
    zh: (e) =>
      p`${b`${memberPart(e.member)} 把 ${memberPart(e.from)} 的快照存到了磁盘`}，到条目 ${entryPart(e.index, e.term)}，先放在自己的键空间旁边。`,
  },
  'snapshot-restored': {
    en: (e) =>
      p`${b`${memberPart(e.member)} starts over from the snapshot`} at entry ${entryPart(e.index, e.term)} of ${termPart(e.term, 'en')}: revision ${e.revision}. What its own log held before is gone.`,
    zh: (e) =>
      p`${b`${memberPart(e.member)} 换上快照，重新开始`}：到${termPart(e.term, 'zh')}的条目 ${entryPart(e.index, e.term)}，修订号 ${e.revision}。它自己原来的日志不要了。`,
  },
  'wal-cut': {
    en: (e) =>
      p`${b`${memberPart(e.member)} begins a new WAL segment`}, ${codePart(baseName(e.path))}: the last one is full.`,
    zh: (e) => p`${b`${memberPart(e.member)} 开了新的段`} ${codePart(baseName(e.path))}：上一段写满了。`,
  },
  purged: {
    en: (e) =>
      p`${b`${memberPart(e.member)} removes ${codePart(baseName(e.path))}`}: newer files make it superfluous.`,
    zh: (e) =>
      p`${b`${memberPart(e.member)} 删掉 ${codePart(baseName(e.path))}`}：有了更新的文件，用不着它了。`,
  },
} satisfies EventCaptionTable

function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}
