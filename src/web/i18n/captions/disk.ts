import { b, entry, key, member, p, term, type SayTable } from '../part.ts'

export const diskSentences = {
  'snapshot-taken': {
    en: (e) =>
      p`${b`${member(e.member)} takes a snapshot`} at entry ${entry(e.index, e.term)}: ${e.applied} entries were applied since ${e.since === 0 ? p`the start` : p`the one at ${e.since}`}.`,
    zh: (e) =>
      p`${b`${member(e.member)} 存了一份快照`}，到条目 ${entry(e.index, e.term)} 为止：从${e.since === 0 ? p`启动` : p`条目 ${e.since} 的那份`}到现在，又应用了 ${e.applied} 个条目。`,
  },
  'snapshot-saved': {
    en: (e) => {
      const head = b`${member(e.member)}’s snapshot at ${entry(e.index, e.term)} is on disk`
      return e.compacted === 0
        ? p`${head}; its log keeps all its entries for now.`
        : p`${head}: its log in memory lets go of the entries up to ${e.compacted}.`
    },
    zh: (e) => {
      const head = b`${member(e.member)} 到条目 ${entry(e.index, e.term)} 的快照已落盘`
      return e.compacted === 0
        ? p`${head}；内存里的日志暂时一条也没扔。`
        : p`${head}：内存里的日志不再留 ${e.compacted} 和更早的条目。`
    },
  },
  'snapshot-sent': {
    en: (e) =>
      e.ahead === true
        ? p`${b`${member(e.member)} sends ${member(e.to)} its whole state`}: ${member(e.to)} has confirmed entries that the leader’s log does not have. The snapshot stands at ${entry(e.index, e.term)}.`
        : p`${b`${member(e.member)} sends ${member(e.to)} its whole state`}: what ${member(e.to)} needs next is no longer in the log, which begins at ${e.first}. The snapshot stands at ${entry(e.index, e.term)}.`,
    zh: (e) =>
      e.ahead === true
        ? p`${b`${member(e.member)} 把整份数据发给 ${member(e.to)}`}：${member(e.to)} 确认的条目，领导者的日志里没有。这份快照到条目 ${entry(e.index, e.term)}。`
        : p`${b`${member(e.member)} 把整份数据发给 ${member(e.to)}`}：${member(e.to)} 接下来要的条目，日志里已经没有了，现在从 ${e.first} 才开始。这份快照到条目 ${entry(e.index, e.term)}。`,
  },
  'snapshot-received': {
    en: (e) =>
      p`${b`${member(e.member)} has ${member(e.from)}’s snapshot on its disk`}, at entry ${entry(e.index, e.term)}, beside its own key space.`,
    zh: (e) =>
      p`${b`${member(e.member)} 把 ${member(e.from)} 的快照存到了磁盘`}，到条目 ${entry(e.index, e.term)}，先放在自己的键空间旁边。`,
  },
  'snapshot-restored': {
    en: (e) =>
      p`${b`${member(e.member)} starts over from the snapshot`} at entry ${entry(e.index, e.term)} of ${term(e.term, 'en')}: revision ${e.revision}. What its own log held before is gone.`,
    zh: (e) =>
      p`${b`${member(e.member)} 换上快照，重新开始`}：到${term(e.term, 'zh')}的条目 ${entry(e.index, e.term)}，修订号 ${e.revision}。它自己原来的日志不要了。`,
  },
  'wal-cut': {
    en: (e) =>
      p`${b`${member(e.member)} begins a new WAL segment`}, ${key(fileOf(e.path))}: the last one is full.`,
    zh: (e) => p`${b`${member(e.member)} 开了新的段`} ${key(fileOf(e.path))}：上一段写满了。`,
  },
  purged: {
    en: (e) => p`${b`${member(e.member)} removes ${key(fileOf(e.path))}`}: newer files make it superfluous.`,
    zh: (e) => p`${b`${member(e.member)} 删掉 ${key(fileOf(e.path))}`}：有了更新的文件，用不着它了。`,
  },
} satisfies SayTable

function fileOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}
