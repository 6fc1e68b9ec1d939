import type { TraceEventOf } from '../../../model/events/trace.ts'
import {
  b,
  memberTextPart,
  p,
  type BrandedCaptionData,
  type RichTextPart,
  type EventCaptionTable,
} from '../../text-part.ts'
import { memberListParts } from '../phrases.ts'

export const membershipCaptions = {
  /** An added voter counts toward the quorum immediately, even before it has started. */
  configured: (e) => {
    const after = p`${e.voters} 个投票成员，法定人数 ${e.quorum}`
    const subject = memberTextPart(e.subject)
    switch (e.change) {
      case 'added':
        return p`${b`${subject} 加入集群。`}即使还没启动，它也立即计入投票成员：${after}。`
      case 'learner-added':
        return p`${b`${subject} 以学习者身份加入。`}它只复制日志，不参与投票：${after}。`
      case 'removed':
        return p`${b`${subject} 被移出集群。`}现在有 ${after}。`
      case 'promoted':
        return p`${b`${subject} 被提升为投票成员。`}现在有 ${after}。`
      case 'updated':
        return p`${b`${subject} 的 peer URL 已更新。`}`
    }
  },
  /** In a joint configuration, decisions need a majority of both voter sets. */
  joint: (e) =>
    e.stage === 'entered'
      ? p`${b`集群进入联合配置。`}${memberListParts(e.voters)} 要过半同意，${memberListParts(e.outgoing)} 也要过半同意。`
      : p`${b`集群退出联合配置。`}现在的投票成员是 ${memberListParts(e.voters)}。`,
  /** Caption for a rejected membership change, with the numbers behind the rejection. */
  'member-change-rejected': (e) =>
    p`${b`${memberTextPart(e.member)} 拒绝${MEMBER_CHANGE_VERBS[e.what.verb]} ${memberTextPart(e.subject)}。`}${formatReason(e)}。`,
} satisfies EventCaptionTable

export const MEMBER_CHANGE_VERBS = {
  'member-add': '添加',
  'member-remove': '移除',
  'member-update': '更新',
  'member-promote': '提升',
  'member-list': '列出',
} as const

function formatReason(
  e: BrandedCaptionData<TraceEventOf<'member-change-rejected'>>,
): readonly RichTextPart[] {
  switch (e.reason) {
    case 'not-enough-started':
      if (e.voters === 0) return p`它还不知道有哪些投票成员`
      if (e.after === 0) return p`它是最后一个成员`
      return p`${e.after} 个投票成员里要有 ${e.quorum} 个启动过，现在只有 ${e.started} 个`
    case 'unhealthy':
      return e.what.verb === 'member-remove'
        ? p`${e.voters} 个投票成员里连着 ${e.connected.length} 个，再少一个就不到法定人数 ${e.quorum}`
        : p`${memberListParts(e.missing)} 连上它还不到 5 秒，而${e.needs === e.voters ? '每个投票成员都要连满 5 秒' : p`${e.voters} 个投票成员里要有 ${e.needs} 个连满 5 秒`}`
    case 'learner-not-ready':
      return p`它确认到条目 ${e.match}，领导者的到 ${e.last}，才 ${e.percent}%，要有 90%`
    case 'not-a-learner':
      return p`它本来就能投票`
    case 'not-found':
      return p`没有成员是这个 ID`
    case 'id-exists':
      return p`这个 ID 已经有成员在用`
    case 'peer-url-exists':
      return p`这个地址已经有别的成员在用`
    case 'too-many-learners':
      return p`已经有一个学习者了，最多一个`
    case 'removed-all':
      return p`它是最后一个投票成员`
  }
}
