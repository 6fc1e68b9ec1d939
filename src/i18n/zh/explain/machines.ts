import { classifyFatalError } from '../../../model/events/processes.ts'
import {
  b,
  codeTextPart,
  memberTextPart,
  p,
  type BrandedCaptionData,
  type RichTextPart,
} from '../../text-part.ts'
import { clientPart, memberListParts } from '../phrases.ts'
import type { ClaimOfKind } from '../../../model/claims/claim.ts'
import { formatClientCommand } from '../../captions/caption-data.ts'
import { MEMBER_CHANGE_VERBS } from '../captions/membership.ts'
import type { WhyCardTemplatesByKind } from '../../explain/explanation-template.ts'

export const memberAndClientExplanations = {
  crashed: {
    question: (e) => p`${memberTextPart(e.member)} 为什么丢了 ${e.lostEntries} 个条目？`,
    answer: (e) =>
      p`它们还没有 fsync（真正写到磁盘上）：有 ${e.lostBytes} 字节还在操作系统手里，而 ${memberTextPart(e.member)} 也没有向谁确认过它们。`,
  },
  stopped: {
    question: (e) => p`${memberTextPart(e.member)} 为什么自己停了？`,
    answer: (e) => {
      const it = memberTextPart(e.member)
      if (e.why === 'removed') return p`${it} 应用了移除它的那个条目，知道自己不再是成员。`
      switch (classifyFatalError(e.text)) {
        case 'acked-entries-kept':
          return p`领导者知道 ${it} 的磁盘上有过这些条目，告诉它已经提交。可 ${it} 的日志里没有了：它的数据目录比它确认过的要旧。`
        case 'empty-dir':
          return p`${it} 的数据目录是空的，可其他成员知道，这个 ID 的成员运行过，也投过票。`
        case 'no-room':
          return p`${it} 要新建文件或把文件写大，可磁盘满了。之前写下的都还在。`
        case 'only-copy':
          return p`${it} 的 db 文件里的键空间读不出来，或者缺了快照说它有的内容。`
        case 'hard-state':
          return p`${it} 磁盘上的硬状态里，提交位置超过了日志的末尾。`
        case 'torn-end':
        case null:
          return p`${it} 的日志里有一条记录和当初写下的不一样，而每条都带着校验和（CRC）：这不是写了一半就断电，而是损坏。`
      }
    },
  },
  proposed: {
    question: () => p`写入为什么还没有回复？`,
    answer: (e) => p`${memberTextPart(e.member)} 不知道谁在领导，不知道转给谁。客户端等到自己的时限为止。`,
  },
  'client-done': {
    question: (e) => {
      const request = codeTextPart(formatClientCommand(e.what))
      return e.status === 'unavailable' || e.status === 'error'
        ? p`${request} 为什么没成？`
        : p`${request} 为什么没有回复？`
    },
    answer: (e) => {
      switch (e.status) {
        case 'unavailable':
          return p`${clientPart(e.client)}知道的成员，一个也没有响应。`
        case 'error':
          return p`回复是：${e.text}。`
        case 'lost':
          return p`拿着请求的成员还没回复，连接就断了。`
        case 'timeout':
        case 'ok':
          return p`${clientPart(e.client)}等到了时限。`
      }
    },
  },
  configured: {
    question: (e) => {
      const subject = memberTextPart(e.subject)
      switch (e.change) {
        case 'added':
          return p`${subject} 为什么一加进来就算数？`
        case 'learner-added':
          return p`${subject} 为什么没有投票权？`
        case 'removed':
          return p`${subject} 为什么再也回不来？`
        case 'promoted':
          return p`${subject} 为什么现在可以投票了？`
        case 'updated':
          return p`${subject} 改地址为什么要经过日志？`
      }
    },
    answer: (e) =>
      p`${memberTextPart(e.member)} 应用条目 ${e.index} 时，它就生效了：${e.voters} 个投票成员，法定人数 ${e.quorum}。`,
  },
  joint: {
    question: (e) => (e.stage === 'entered' ? p`为什么现在要两边都过半？` : p`为什么又只要一边过半？`),
    answer: (e) =>
      e.stage === 'entered'
        ? p`一次换了几个投票成员，${memberListParts(e.voters)} 的过半和 ${memberListParts(e.outgoing)} 的过半可能没有共同的成员。从条目 ${e.index} 开始。${e.auto ? '领导者会自己提议结束。' : '要叫领导者离开，它才结束。'}`
        : p`结束也是一个条目：${e.index}。${memberListParts(e.voters)} 以外的成员不再算数。`,
  },
  'member-change-rejected': {
    question: (e) =>
      p`${memberTextPart(e.member)} 为什么拒绝${MEMBER_CHANGE_VERBS[e.what.verb]} ${memberTextPart(e.subject)}？`,
    answer: (e) =>
      p`${rejectionReason(e)}${e.index === 0 ? '什么也没提议，所以什么也没变。' : p`这次变更已经在日志里（条目 ${e.index}），每个成员应用到它，都一样会拒绝。`}`,
  },
} satisfies WhyCardTemplatesByKind

type RejectedMemberChange = BrandedCaptionData<ClaimOfKind<'member-change-rejected'>>

function rejectionReason(e: RejectedMemberChange): readonly RichTextPart[] {
  const subject = memberTextPart(e.subject)
  const learner = e.what.verb === 'member-add' && e.what.learner
  switch (e.reason) {
    case 'not-enough-started':
      if (e.voters === 0) return p`${memberTextPart(e.member)} 还不知道有哪些投票成员，谁也不移除。`
      return e.after === 0
        ? p`它是最后一个投票成员：没有它就没有集群了。`
        : p`改完剩下 ${e.after} 个投票成员，法定人数 ${e.quorum}，启动过的却只有 ${e.started} 个：${b`${e.started} < ${e.quorum}`}。`
    case 'unhealthy':
      return e.what.verb === 'member-remove'
        ? p`${e.voters} 个投票成员里有 ${e.connected.length} 个（含 ${memberTextPart(e.member)}）连满了 5 秒。再少一个，就不到 ${e.after} 个投票成员的法定人数 ${e.quorum}。该移除的是已经宕机的那个。`
        : p`${e.voters} 个投票成员里有 ${e.connected.length} 个（含 ${memberTextPart(e.member)}）连满了 5 秒，而${e.needs === e.voters ? '必须全部都是' : p`至少要 ${e.needs} 个`}：没连满的是 ${memberListParts(e.missing)}。${learner ? '' : p`${subject} 一加进来就算数：${e.after} 个投票成员，法定人数 ${e.quorum}。`}`
    case 'learner-not-ready':
      return p`已知它的日志到 ${e.match}，领导者的到 ${e.last}：${b`${e.percent}% < 90%`}。`
    case 'not-a-learner':
      return p`${subject} 已经能投票了；只有学习者可以提升。`
    case 'not-found':
      return p`没有成员的 ID 是 ${subject}。`
    case 'id-exists':
      return p`${subject} 会得到的 ID，已经有成员在用。`
    case 'peer-url-exists':
      return p`另一个成员用着这个成员间地址；两个成员共用一个地址，会收到对方的消息。`
    case 'too-many-learners':
      return p`已经有一个学习者了，etcd 一次只收一个。`
    case 'removed-all':
      return p`它是最后一个投票成员。etcd 自己在这里什么也不拦：哪个成员应用它，哪个就 panic。这里早一步停下。`
  }
}
