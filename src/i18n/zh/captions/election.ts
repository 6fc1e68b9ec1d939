import { b, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { termPart } from '../phrases.ts'

export const electionCaptions = {
  'timer-fired': (e) =>
    p`${b`${memberTextPart(e.member)} 的选举计时器到期。`}整个选举超时内，它都没有收到心跳。`,
  campaign: (e) => {
    const needs = e.joint ? p`需要新旧两个配置都过半` : p`需要 ${e.voters} 票中的 ${e.quorum} 票`
    switch (e.type) {
      case 'pre':
        return p`${b`${memberTextPart(e.member)} 为${termPart(e.term)}发起预投票。`}先确认自己选得上，再发起正式选举。`
      case 'election':
        return p`${b`${memberTextPart(e.member)} 发起${termPart(e.term)}的选举。`}它向其他投票成员发送 RequestVote，${needs}。`
      case 'transfer':
        return p`${b`${memberTextPart(e.member)} 发起${termPart(e.term)}的选举。`}领导者要求它接任，${needs}。`
    }
  },
  election: (e) => {
    const grants = e.joint ? p`新旧两个配置都过半` : p`获得 ${e.grants} 票，达到法定人数`
    if (e.pre) {
      return e.result === 'won'
        ? p`${b`${memberTextPart(e.member)} 通过了${termPart(e.term)}的预投票。`}${grants}。`
        : p`${b`${memberTextPart(e.member)} 没有通过${termPart(e.term)}的预投票。`}它不发起选举，任期保持不变。`
    }
    return e.result === 'won'
      ? p`${b`${memberTextPart(e.member)} 当选${termPart(e.term)}的领导者。`}${grants}。此后它靠心跳阻止新的选举。`
      : p`${b`${memberTextPart(e.member)} 在${termPart(e.term)}落选。`}拒绝它的成员太多，它变回跟随者。`
  },
  'quorum-lost': (e) =>
    p`${b`${memberTextPart(e.member)} 不再是${termPart(e.term)}的领导者。`}CheckQuorum：${e.joint ? '新旧两个配置中，至少有一个没有过半成员响应' : p`活跃的投票成员连它自己只有 ${e.active} 个，需要 ${e.quorum} 个`}。`,
  /** Only a leader stepping down gets a caption here. Campaigns and election wins have their own events. */
  role: (e) =>
    e.from === 'leader' && e.to === 'follower'
      ? p`${b`${memberTextPart(e.member)} 不再是领导者。`}它现在是${termPart(e.term)}的跟随者。`
      : null,
  transfer: (e) =>
    e.stage === 'begun'
      ? p`${b`${memberTextPart(e.member)} 正在把领导权移交给 ${memberTextPart(e.to)}。`}移交结束前，它不接受写入。`
      : p`${b`${memberTextPart(e.member)} 中止了领导权移交。`}${memberTextPart(e.to)} 没有在选举超时内接任。`,
} satisfies EventCaptionTable
