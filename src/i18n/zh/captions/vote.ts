import type { TraceEventOf } from '../../../model/events/trace.ts'
import {
  b,
  memberTextPart,
  p,
  type BrandedCaptionData,
  type RichTextPart,
  type EventCaptionTemplate,
} from '../../text-part.ts'
import { termPart } from '../phrases.ts'

export const voteCaption: EventCaptionTemplate<'vote'> = (e) => {
  const vote = e.pre ? '预投票' : '投票'
  if (e.granted)
    return p`${b`${memberTextPart(e.member)} 同意了 ${memberTextPart(e.candidate)} 在${termPart(e.term)}的${vote}请求。`}`
  if (e.reason === 'stale-log')
    return p`${b`${memberTextPart(e.member)} 拒绝了 ${memberTextPart(e.candidate)} 的${vote}请求：${memberTextPart(e.candidate)} 的日志落后了。`}${memberTextPart(e.candidate)} 的日志到 ${e.theirs.index}（${termPart(e.theirs.term)}），${memberTextPart(e.member)} 的到 ${e.own.index}（${termPart(e.own.term)}）。领导者必须拥有所有已提交的条目。`
  return p`${b`${memberTextPart(e.member)} ${e.reason === 'in-lease' ? '忽略' : '拒绝'}了 ${memberTextPart(e.candidate)} 的${vote}请求。`}${formatReason(e)}`
}

function formatReason(e: BrandedCaptionData<TraceEventOf<'vote'>>): readonly RichTextPart[] {
  switch (e.reason) {
    case 'already-voted':
      return p`它在${termPart(e.term)}已经${e.votedFor === null ? '投过票' : p`投给了 ${memberTextPart(e.votedFor)}`}，每个任期只能投一票。`
    case 'has-leader':
      return e.leads ? p`它自己就是${termPart(e.term)}的领导者。` : p`它在${termPart(e.term)}已经有领导者了。`
    case 'in-lease':
      return e.leads
        ? p`它自己就是${termPart(e.ownTerm)}的领导者。`
        : p`距离上次收到领导者的消息，还不到一个选举超时。`
    default:
      return p`请求属于${termPart(e.term)}，而它自己的任期更高。`
  }
}
