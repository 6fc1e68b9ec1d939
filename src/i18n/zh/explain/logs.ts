import { entryTextPart as position, codeTextPart, memberTextPart, p } from '../../text-part.ts'
import { termPart, termListParts } from '../phrases.ts'
import { formatCommittedRange, formatTruncatedRange } from '../captions/replication.ts'
import { truncatedEntryTerms } from '../../captions/caption-data.ts'
import type { WhyCardTemplatesByKind } from '../../explain/explanation-template.ts'

export const logExplanations = {
  'append-rejected': {
    question: (e) => p`${memberTextPart(e.member)} 为什么拒绝 ${memberTextPart(e.leader)} 的条目？`,
    answer: (e) =>
      p`它们接在${termPart(e.prev.term)}的条目 ${e.prev.index} 后面，而 ${memberTextPart(e.member)} ${e.ownTerm === 0 ? '没有这个条目' : p`那里的条目是${termPart(e.ownTerm)}的`}。收下的话，日志不是缺一段，就是分了叉。它在回复里说，两份日志也许到 ${e.hint.index} 是一致的。`,
  },
  'append-ignored': {
    question: (e) => p`${memberTextPart(e.member)} 为什么保留条目 ${e.last} 之后的内容？`,
    answer: (e) =>
      p`消息只到条目 ${e.last}，日志已到 ${e.lastIndex}，但两者没有冲突。消息可能迟到，也可能重复。如果在这里截掉，就可能丢掉 ${memberTextPart(e.member)} 已经确认、领导者也许已经提交的条目。`,
  },
  truncated: {
    question: (e) => p`${memberTextPart(e.member)} 为什么截掉条目 ${formatTruncatedRange(e)}？`,
    answer: (e) =>
      e.entries.some(({ committed }) => committed === true)
        ? p`${termPart(e.newTerm)}的领导者在那里记的是别的，日志以领导者为准。可截掉的里面有已经提交过的：要么这个领导者本不该当选，要么它当初就不该算作已提交。`
        : p`那是${termListParts(truncatedEntryTerms(e))}的，而${termPart(e.newTerm)}的领导者在那里记的是别的。截掉的没有提交过，所以也没有向哪个客户端返回过成功。`,
  },
  committed: {
    question: (e) => p`条目 ${formatCommittedRange(e)} 为什么已提交？`,
    answer: (e) =>
      p`${memberTextPart(e.member)} 得知过半的磁盘上都有了。别的成员要等它的下一条消息，才知道已经提交。`,
  },
  entry: {
    question: (s) =>
      s.fate === 'lost'
        ? p`条目 ${s.index} 提交过，为什么又不算数了？`
        : p`条目 ${s.index} 为什么${s.fate === 'committed' ? '已经' : '还没有'}提交？`,
    answer: (s) => {
      const disks =
        s.joint === null
          ? p`${s.voters} 块磁盘里有 ${s.holders.length} 块存着它。`
          : p`新旧两个配置都要过半。`
      const leader = s.leader === null ? p`领导者` : memberTextPart(s.leader)
      const other = s.other?.leader == null ? p`另一个领导者` : memberTextPart(s.other.leader)
      const otherTerm = s.other === null ? p`` : termPart(s.other.term)
      switch (s.fate) {
        case 'committed':
          return p`有领导者得知过半的成员存下了它。${disks}`
        case 'superseded':
          return p`${otherTerm}在这个位置提交了别的条目，是 ${other} 写的。`
        case 'lost':
          return p`提交过，本该永远算数。后来 ${other} 领导${otherTerm}，提交的日志里却没有它。`
        case 'counting':
          return p`${disks}${s.joint === null ? p`${leader} 数到了 ${s.counted.length} 个，需要 ${s.quorum} 个。` : ''}在那之前客户端等不到回复：回复就是承诺。`
        case 'awaiting-acks':
          return p`${disks}光存下还不够：得 ${leader} 知道才行。`
        case 'match-beyond-log':
          return p`${disks}有跟随者提交得比 ${leader} 的日志还远，确认的也是那个位置。自己没有的条目，${leader} 提交不了。`
        case 'old-term':
          return p`${disks}它仍可能被截掉，只要最后条目任期更高的成员当选（图 8）。${termPart(s.leaderTerm)}的第一个条目过半存下时，它才一起提交。`
        case 'contested':
          return p`${disks}${other} 领导着${otherTerm}，没有这个条目，联系到谁就会从谁的日志里截掉它。要是有它的成员又当选了，它仍可能提交。`
        case 'leaderless':
          return p`${disks}有它的成员当选，它还能提交；没有它的成员当选，它就可能被截掉。`
      }
    },
  },
  sends: {
    question: (s) => {
      const [leader, peer] = [memberTextPart(s.member), memberTextPart(s.peer)]
      switch (s.state) {
        case 'StateProbe':
          return p`${leader} 为什么在探测 ${peer}？`
        case 'StateReplicate':
          return p`${leader} 为什么不等确认就接着发给 ${peer}？`
        case 'StateSnapshot':
          return p`${leader} 为什么给 ${peer} 发快照？`
      }
    },
    answer: (s) => {
      const peer = memberTextPart(s.peer)
      switch (s.state) {
        case 'StateProbe':
          return p`它还不知道 ${peer} 的日志和自己一致到哪里：到 ${s.match} 是肯定的，接着试 ${s.next}。${s.paused ? '现在有一条在路上，等到它或心跳的确认再发。' : ''}`
        case 'StateReplicate':
          return p`${peer} 已经确认：到 ${s.match} 为止它都有。接着发 ${s.next}。有 ${s.inflight} 条追加还没有确认，最多 ${s.maxInflight} 条。`
        case 'StateSnapshot':
          return s.match >= s.next
            ? p`${peer} 确认到了条目 ${s.match}，可领导者的日志没有那么长，接不上。`
            : p`${peer} 在 ${s.match} 之后缺的，日志里已经没有了，光靠条目追不上。`
      }
    },
  },
  'read-index': {
    question: (e) => p`${memberTextPart(e.member)} 为什么什么也不写，就能回复读请求？`,
    answer: (e) =>
      e.unconfirmed === true
        ? p`领导者直接给出了自己知道的提交位置 ${e.index}，没有问谁自己还是不是领导者：也许已经有更新的领导者提交了更多。`
        : e.byHalf === true
          ? p`领导者给出了自己的提交位置 ${e.index}。它不用过半成员确认，就认定自己还在领导：也许别的领导者已经提交了更多。`
          : p`读请求到的时候，领导者记下了提交位置 ${e.index}；从那以后，过半的成员确认了它的心跳：那一刻不可能有更新的领导者在工作。${memberTextPart(e.member)} 应用到 ${e.index} 就回复。`,
  },
  'lease-expired': {
    question: (e) => p`租约 ${codeTextPart(e.lease)} 为什么现在结束？`,
    answer: (e) =>
      p`谁认为自己是领导者，谁就给租约计时。从给出、续上或者接手算起，${memberTextPart(e.member)} 数满了 ${e.ttl} 秒。它自己什么也不删：撤销租约也要先提议，和写入一样。`,
  },
  compacted: {
    question: (e) => p`在修订号 ${e.revision} 压缩历史，会失去什么？`,
    answer: (e) =>
      p`到 ${e.revision} 为止，每个键只留最后一次改动，更早的样子都没了；那时已经删掉的键，什么也不留。从 ${e.revision} 开始往后读，结果不变；更早的读不到了。`,
  },
  /** Explains why a new leader resets every lease to its full TTL. */
  'leases-restarted': {
    question: (e) => p`${e.leases} 个租约为什么重新计时？`,
    answer: (e) =>
      p`日志告诉每个成员有哪些租约，却不记它们已经过了多久：只有领导者在内存里数着。${memberTextPart(e.member)} 刚开始领导，所以让每个租约都从头计时。`,
  },
  /** Explains why one member exceeding its quota blocks writes on all members. */
  alarm: {
    question: (e) => p`${memberTextPart(e.subject)} 到了配额上限，为什么所有成员都停下？`,
    answer: () =>
      p`再写一次，它的 db 文件就要超出配额。磁盘真的写满，成员就会停掉，所以 etcd 提前停手：告警经过日志，告诉每个成员。读取和删除照常。`,
  },
  /** Explains the purpose of defragmentation and that it blocks reads on the member. */
  defragmented: {
    question: () => p`整理碎片有什么用？`,
    answer: (e) =>
      p`压缩历史只在 db 文件里面腾出空位，文件还是那么长。${memberTextPart(e.member)} 把还在用的内容复制到一个新文件，再用它换掉旧的。复制完之前，向 ${memberTextPart(e.member)} 读取要等着。`,
  },
  /** Explains why a member restores a snapshot instead of receiving entries. */
  'snapshot-restored': {
    question: (e) => p`${memberTextPart(e.member)} 为什么从快照重新开始？`,
    answer: (e) =>
      p`它接下来需要的条目，领导者的日志里已经没有了。领导者就把到 ${position(e.index, e.term)} 为止所有条目的结果发给它，${memberTextPart(e.member)} 用它换掉了自己的键。从那里起，它又一条一条地接收。`,
  },
} satisfies WhyCardTemplatesByKind
