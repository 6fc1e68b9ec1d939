import {
  pluralize,
  entryPart as position,
  codePart,
  memberPart,
  p,
  termPart,
  termListParts,
} from '../text-part.ts'
import { formatCommittedRange, formatTruncatedRange, truncatedEntryTerms } from '../captions/replication.ts'
import type { ExplanationTable } from './explanation-template.ts'

export const logExplanations = {
  'append-refused': {
    en: {
      question: (e) => p`Why does ${memberPart(e.member)} refuse ${memberPart(e.leader)}’s entries?`,
      answer: (e) =>
        p`They continue entry ${e.prev.index} of ${termPart(e.prev.term, 'en')}, and ${memberPart(e.member)} has ${e.ownTerm === 0 ? 'no such entry' : p`one of ${termPart(e.ownTerm, 'en')} there`}. Taking them would leave a hole or a fork. Its answer says where the logs may agree: at ${e.hint.index}.`,
    },
    zh: {
      question: (e) => p`${memberPart(e.member)} 为什么拒绝 ${memberPart(e.leader)} 的条目？`,
      answer: (e) =>
        p`它们接在${termPart(e.prev.term, 'zh')}的条目 ${e.prev.index} 后面，而 ${memberPart(e.member)} ${e.ownTerm === 0 ? '没有这个条目' : p`那里的条目是${termPart(e.ownTerm, 'zh')}的`}。收下的话，日志不是缺一段，就是分了叉。它在回复里说，两份日志也许到 ${e.hint.index} 是一致的。`,
    },
  },
  truncated: {
    en: {
      question: (e) =>
        p`Why does ${memberPart(e.member)} strike ${e.from === e.last ? 'entry' : 'entries'} ${formatTruncatedRange(e, 'en')}?`,
      answer: (e) => {
        const one = e.from === e.last
        if (e.entries.some(({ committed }) => committed === true))
          return p`The leader of ${termPart(e.newTerm, 'en')} has ${one ? 'another entry' : 'other entries'} there, and a leader’s log wins. But ${one ? 'it was' : 'these were'} committed: such a leader should never have been elected, or this never counted as committed.`
        return p`${one ? 'It is' : 'They are'} of ${termListParts(truncatedEntryTerms(e), 'en')}, and the leader of ${termPart(e.newTerm, 'en')} has ${one ? 'another entry' : 'other entries'} there. ${one ? 'It was' : 'They were'} not committed, so no client was told that ${one ? 'it' : 'they'} would last.`
      },
    },
    zh: {
      question: (e) => p`${memberPart(e.member)} 为什么截掉条目 ${formatTruncatedRange(e, 'zh')}？`,
      answer: (e) =>
        e.entries.some(({ committed }) => committed === true)
          ? p`${termPart(e.newTerm, 'zh')}的领导者在那里记的是别的，日志以领导者为准。可截掉的里面有已经提交过的：要么这个领导者本不该当选，要么它当初就不该算作已提交。`
          : p`那是${termListParts(truncatedEntryTerms(e), 'zh')}的，而${termPart(e.newTerm, 'zh')}的领导者在那里记的是别的。截掉的没有提交过，所以也没有向哪个客户端返回过成功。`,
    },
  },
  committed: {
    en: {
      question: (e) =>
        p`Why ${e.from === e.to ? 'is entry' : 'are entries'} ${formatCommittedRange(e, 'en')} committed?`,
      answer: (e) =>
        p`${memberPart(e.member)} knows that a majority has ${e.from === e.to ? 'it' : 'them'} on disk. The others learn from its next message that ${e.from === e.to ? 'it is' : 'they are'} committed.`,
    },
    zh: {
      question: (e) => p`条目 ${formatCommittedRange(e, 'zh')} 为什么已提交？`,
      answer: (e) =>
        p`${memberPart(e.member)} 得知过半的磁盘上都有了。别的成员要等它的下一条消息，才知道已经提交。`,
    },
  },
  entry: {
    en: {
      question: (s) =>
        s.fate === 'lost'
          ? p`Why is entry ${s.index} no longer committed?`
          : p`Why is entry ${s.index} ${s.fate === 'committed' ? '' : 'not '}committed?`,
      answer: (s) => {
        const disks =
          s.joint === null
            ? p`${s.holders.length} of ${s.voters} ${pluralize(s.voters, 'disk', 'disks')} ${pluralize(s.holders.length, 'has', 'have')} it.`
            : p`Two majorities are needed, of the incoming and of the outgoing voters.`
        const leader = s.leader === null ? p`no leader` : memberPart(s.leader)
        const other = s.other?.leader == null ? p`another leader` : memberPart(s.other.leader)
        const otherTerm = s.other === null ? p`` : termPart(s.other.term, 'en')
        switch (s.fate) {
          case 'committed':
            return p`A leader has heard that a majority stored it. ${disks}`
          case 'struck':
            return p`${otherTerm} has committed another entry in its place, made by ${other}.`
          case 'lost':
            return p`It was, and that should have been for good. Then ${other}, the leader of ${otherTerm}, committed without it.`
          case 'counting':
            return p`${disks} ${s.joint === null ? p`${leader} has counted ${s.counted.length} and needs ${s.quorum}. ` : ''}Before that its client gets no answer: an answer is a promise.`
          case 'unheard':
            return p`${disks} Stored is not enough: ${leader} must know.`
          case 'outrun':
            return p`${disks} A follower had committed further than ${leader}’s log reached, and confirmed that much. ${leader} could not commit up to an entry that it did not have.`
          case 'old-term':
            return p`${disks} It can still be struck by a leader whose last entry is of a later term (Figure 8). It is committed together with the first entry of ${termPart(s.leaderTerm, 'en')} that a majority has.`
          case 'rivalled':
            return p`${disks} ${other} leads ${otherTerm} without it, and strikes it from each log that it reaches. If one who has it is elected after all, it can still be committed.`
          case 'leaderless':
            return p`${disks} If one who has it is elected, it can still be committed; if one who lacks it is, it can be struck.`
        }
      },
    },
    zh: {
      question: (s) =>
        s.fate === 'lost'
          ? p`条目 ${s.index} 提交过，为什么又不算数了？`
          : p`条目 ${s.index} 为什么${s.fate === 'committed' ? '已经' : '还没有'}提交？`,
      answer: (s) => {
        const disks =
          s.joint === null
            ? p`${s.voters} 块磁盘里有 ${s.holders.length} 块存着它。`
            : p`新旧两个配置都要过半。`
        const leader = s.leader === null ? p`领导者` : memberPart(s.leader)
        const other = s.other?.leader == null ? p`另一个领导者` : memberPart(s.other.leader)
        const otherTerm = s.other === null ? p`` : termPart(s.other.term, 'zh')
        switch (s.fate) {
          case 'committed':
            return p`有领导者得知过半的成员存下了它。${disks}`
          case 'struck':
            return p`${otherTerm}在这个位置提交了别的条目，是 ${other} 写的。`
          case 'lost':
            return p`提交过，本该永远算数。后来 ${other} 领导${otherTerm}，提交的日志里却没有它。`
          case 'counting':
            return p`${disks}${s.joint === null ? p`${leader} 数到了 ${s.counted.length} 个，需要 ${s.quorum} 个。` : ''}在那之前客户端等不到回复：回复就是承诺。`
          case 'unheard':
            return p`${disks}光存下还不够：得 ${leader} 知道才行。`
          case 'outrun':
            return p`${disks}有跟随者提交得比 ${leader} 的日志还远，确认的也是那个位置。自己没有的条目，${leader} 提交不了。`
          case 'old-term':
            return p`${disks}它仍可能被截掉，只要最后条目任期更高的成员当选（图 8）。${termPart(s.leaderTerm, 'zh')}的第一个条目过半存下时，它才一起提交。`
          case 'rivalled':
            return p`${disks}${other} 领导着${otherTerm}，没有这个条目，联系到谁就会从谁的日志里截掉它。要是有它的成员又当选了，它仍可能提交。`
          case 'leaderless':
            return p`${disks}有它的成员当选，它还能提交；没有它的成员当选，它就可能被截掉。`
        }
      },
    },
  },
  sends: {
    en: {
      question: (s) => {
        const [leader, peer] = [memberPart(s.member), memberPart(s.peer)]
        switch (s.state) {
          case 'StateProbe':
            return p`Why does ${leader} probe ${peer}?`
          case 'StateReplicate':
            return p`Why does ${leader} send to ${peer} without waiting?`
          case 'StateSnapshot':
            return p`Why does ${peer} get a snapshot from ${leader}?`
        }
      },
      answer: (s) => {
        const peer = memberPart(s.peer)
        const sent = p`${s.inflight} of at most ${s.maxInflight} ${pluralize(s.inflight, 'append is', 'appends are')} unanswered.`
        switch (s.state) {
          case 'StateProbe':
            return p`It does not know where ${peer}’s log agrees with its own: ${s.match} is sure, ${s.next} is tried next.${s.paused ? ' One append is out now, and nothing more until its answer, or a heartbeat’s.' : ''}`
          case 'StateReplicate':
            return p`${peer} has answered: it holds everything up to ${s.match}. ${s.next} is sent next. ${sent}`
          case 'StateSnapshot':
            return s.match >= s.next
              ? p`${peer} has confirmed entries up to ${s.match}, and the leader’s log does not reach so far: it has no entry to go on from.`
              : p`What ${peer} lacks after ${s.match} is no longer in the log, so entries alone cannot bring it up.`
        }
      },
    },
    zh: {
      question: (s) => {
        const [leader, peer] = [memberPart(s.member), memberPart(s.peer)]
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
        const peer = memberPart(s.peer)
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
  },
  'read-index': {
    en: {
      question: (e) => p`Why may ${memberPart(e.member)} answer a read without writing anything?`,
      answer: (e) =>
        e.unconfirmed === true
          ? p`The leader answered with its commit index, ${e.index}, as it knew it. It asked nobody whether it still leads: a later one may have committed more.`
          : e.byHalf === true
            ? p`The leader answered with its commit index, ${e.index}. It needed no majority to confirm that it still leads: another leader may have committed more.`
            : p`When the read came the leader noted its commit index, ${e.index}, and a majority has answered its heartbeats since: no later leader can have been at work at that moment. ${memberPart(e.member)} answers once it has applied ${e.index}.`,
    },
    zh: {
      question: (e) => p`${memberPart(e.member)} 为什么什么也不写，就能回复读请求？`,
      answer: (e) =>
        e.unconfirmed === true
          ? p`领导者直接给出了自己知道的提交位置 ${e.index}，没有问谁自己还是不是领导者：也许已经有更新的领导者提交了更多。`
          : e.byHalf === true
            ? p`领导者给出了自己的提交位置 ${e.index}。它不用过半成员确认，就认定自己还在领导：也许别的领导者已经提交了更多。`
            : p`读请求到的时候，领导者记下了提交位置 ${e.index}；从那以后，过半的成员确认了它的心跳：那一刻不可能有更新的领导者在工作。${memberPart(e.member)} 应用到 ${e.index} 就回复。`,
    },
  },
  'lease-expired': {
    en: {
      question: (e) => p`Why does lease ${codePart(e.lease)} end now?`,
      answer: (e) =>
        p`Time runs for a lease on whoever believes that it leads. ${memberPart(e.member)} has counted ${e.ttl} s since it granted, renewed or took over the lease. It deletes nothing by itself: it proposes to revoke the lease, like any write.`,
    },
    zh: {
      question: (e) => p`租约 ${codePart(e.lease)} 为什么现在结束？`,
      answer: (e) =>
        p`谁认为自己是领导者，谁就给租约计时。从给出、续上或者接手算起，${memberPart(e.member)} 数满了 ${e.ttl} 秒。它自己什么也不删：撤销租约也要先提议，和写入一样。`,
    },
  },
  compacted: {
    en: {
      question: (e) => p`What is lost by a compaction at revision ${e.revision}?`,
      answer: (e) =>
        p`Of every key what it was before its last change up to ${e.revision}; a key that was deleted by then goes altogether. A read at ${e.revision} or later answers as before, an earlier one is refused.`,
    },
    zh: {
      question: (e) => p`在修订号 ${e.revision} 压缩历史，会失去什么？`,
      answer: (e) =>
        p`到 ${e.revision} 为止，每个键只留最后一次改动，更早的样子都没了；那时已经删掉的键，什么也不留。从 ${e.revision} 开始往后读，结果不变；更早的读不到了。`,
    },
  },
  /** Explains why a new leader resets every lease to its full TTL. */
  'leases-restarted': {
    en: {
      question: (e) => p`Why ${e.leases < 2 ? 'does the lease' : p`do ${e.leases} leases`} start anew?`,
      answer: (e) =>
        p`The log tells every member which leases there are, but not how much of their time has passed: that only a leader counts, in its memory. ${memberPart(e.member)} has just begun to lead, so it gives each its whole time again.`,
    },
    zh: {
      question: (e) => p`${e.leases} 个租约为什么重新计时？`,
      answer: (e) =>
        p`日志告诉每个成员有哪些租约，却不记它们已经过了多久：只有领导者在内存里数着。${memberPart(e.member)} 刚开始领导，所以让每个租约都从头计时。`,
    },
  },
  /** Explains why one member exceeding its quota blocks writes on all members. */
  alarm: {
    en: {
      question: (e) => p`Why does the quota of ${memberPart(e.subject)} stop all members?`,
      answer: () =>
        p`One more write would take its file db beyond the quota. A member that goes on until its disk is full dies, so etcd stops before: the alarm goes through the log to every member. Reading and deleting go on.`,
    },
    zh: {
      question: (e) => p`${memberPart(e.subject)} 到了配额上限，为什么所有成员都停下？`,
      answer: () =>
        p`再写一次，它的 db 文件就要超出配额。磁盘真的写满，成员就会停掉，所以 etcd 提前停手：告警经过日志，告诉每个成员。读取和删除照常。`,
    },
  },
  /** Explains the purpose of defragmentation and that it blocks reads on the member. */
  defragmented: {
    en: {
      question: () => p`What is a defragmentation for?`,
      answer: (e) =>
        p`A compaction leaves free room inside the file db, and the file as long as before. ${memberPart(e.member)} copies what is still used into a new file, and puts that in place of the old one. Until it is done, reads that ${memberPart(e.member)} is asked for wait.`,
    },
    zh: {
      question: () => p`整理碎片有什么用？`,
      answer: (e) =>
        p`压缩历史只在 db 文件里面腾出空位，文件还是那么长。${memberPart(e.member)} 把还在用的内容复制到一个新文件，再用它换掉旧的。复制完之前，向 ${memberPart(e.member)} 读取要等着。`,
    },
  },
  /** Explains why a member restores a snapshot instead of receiving entries. */
  'snapshot-restored': {
    en: {
      question: (e) => p`Why does ${memberPart(e.member)} start over from a snapshot?`,
      answer: (e) =>
        p`The entry that it needed next was no longer in the leader’s log. So the leader sent what all entries up to ${position(e.index, e.term)} have led to, and ${memberPart(e.member)} put it in place of its own keys. From there on it takes entries again.`,
    },
    zh: {
      question: (e) => p`${memberPart(e.member)} 为什么从快照重新开始？`,
      answer: (e) =>
        p`它接下来需要的条目，领导者的日志里已经没有了。领导者就把到 ${position(e.index, e.term)} 为止所有条目的结果发给它，${memberPart(e.member)} 用它换掉了自己的键。从那里起，它又一条一条地接收。`,
    },
  },
} satisfies ExplanationTable
