import { b, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { termPart } from '../phrases.ts'

export const electionCaptions = {
  'timer-fired': (e) => p`${b`${memberTextPart(e.member)} 的选举定时器到期：`}它等领导者等得够久了。`,
  campaign: (e) => {
    const needs = e.joint ? p`新旧两个配置都要给它过半的票` : p`${e.voters} 票里要拿到 ${e.quorum} 票`
    switch (e.type) {
      case 'pre':
        return p`${b`${memberTextPart(e.member)} 先问一声，在${termPart(e.term)}能不能选上：`}这是预投票，新任期还没有开始。`
      case 'election':
        return p`${b`${memberTextPart(e.member)} 在${termPart(e.term)}参选：`}${needs}。`
      case 'transfer':
        return p`${b`${memberTextPart(e.member)} 应领导者要求，在${termPart(e.term)}参选：`}${needs}。`
    }
  },
  election: (e) => {
    const grants = e.joint ? p`新旧两个配置都过半` : p`获得 ${e.grants} 票，达到法定人数`
    if (e.pre) {
      return e.result === 'won'
        ? p`${b`${memberTextPart(e.member)} 在${termPart(e.term)}选得上`}（${grants}），于是正式参选。`
        : p`${b`${memberTextPart(e.member)} 在${termPart(e.term)}选不上`}，就不惊动大家：它的任期不涨。`
    }
    return e.result === 'won'
      ? p`${b`${memberTextPart(e.member)} 当选，成为${termPart(e.term)} 的领导者`}：${grants}。`
      : p`${b`${memberTextPart(e.member)} 在${termPart(e.term)}落选：`}不投给它的太多，它又变回跟随者。`
  },
  'quorum-lost': (e) =>
    p`${b`${memberTextPart(e.member)} 不再是${termPart(e.term)} 的领导者：`}${e.joint ? '新旧两个配置，至少有一个没有过半成员响应它' : p`响应它的成员，连它自己只有 ${e.active} 个，需要 ${e.quorum} 个`}（过半检查）。`,
  /** Only a leader stepping down gets a caption here. Campaigns and election wins have their own events. */
  role: (e) =>
    e.from === 'leader' && e.to === 'follower'
      ? p`${b`${memberTextPart(e.member)} 不再领导`}，在${termPart(e.term)}做跟随者。`
      : null,
  /** Captions for a leadership transfer that has started or was aborted. */
  transfer: (e) =>
    e.stage === 'begun'
      ? p`${b`${memberTextPart(e.member)} 在等 ${memberTextPart(e.to)} 接班`}。`
      : p`${b`${memberTextPart(e.member)} 继续领导`}：${memberTextPart(e.to)} 没有按时接班。`,
} satisfies EventCaptionTable
