import { b, pluralize, memberPart, p, termPart, type EventCaptionTable } from '../text-part.ts'

export const electionCaptions = {
  'timer-fired': {
    en: (e) =>
      p`${b`${memberPart(e.member)}’s election timer fires:`} it has waited long enough for a leader.`,
    zh: (e) => p`${b`${memberPart(e.member)} 的选举定时器到期：`}它等领导者等得够久了。`,
  },
  campaign: {
    en: (e) => {
      const needs = e.joint
        ? p`it needs a majority of both halves of the joint configuration`
        : p`it needs ${e.quorum} of ${e.voters} ${pluralize(e.voters, 'vote', 'votes')}`
      switch (e.type) {
        case 'pre':
          return p`${b`${memberPart(e.member)} asks whether it could win ${termPart(e.term, 'en')}:`} a pre-vote, no term has begun yet.`
        case 'election':
          return p`${b`${memberPart(e.member)} stands for leader in ${termPart(e.term, 'en')}:`} ${needs}.`
        case 'transfer':
          return p`${b`${memberPart(e.member)} is told to take over and stands in ${termPart(e.term, 'en')}:`} ${needs}.`
      }
    },
    zh: (e) => {
      const needs = e.joint ? p`新旧两个配置都要给它过半的票` : p`${e.voters} 票里要拿到 ${e.quorum} 票`
      switch (e.type) {
        case 'pre':
          return p`${b`${memberPart(e.member)} 先问一声，在${termPart(e.term, 'zh')}能不能选上：`}这是预投票，新任期还没有开始。`
        case 'election':
          return p`${b`${memberPart(e.member)} 在${termPart(e.term, 'zh')}参选：`}${needs}。`
        case 'transfer':
          return p`${b`${memberPart(e.member)} 应领导者要求，在${termPart(e.term, 'zh')}参选：`}${needs}。`
      }
    },
  },
  election: {
    en: (e) => {
      const grants = e.joint
        ? p`a majority of both halves`
        : p`${e.grants} ${pluralize(e.grants, 'vote', 'votes')}, quorum ${e.quorum}`
      if (e.pre) {
        return e.result === 'won'
          ? p`${b`${memberPart(e.member)} would win ${termPart(e.term, 'en')}`} (${grants}) and now really stands.`
          : p`${b`${memberPart(e.member)} would not win ${termPart(e.term, 'en')}`} and stays quiet: its term does not grow.`
      }
      return e.result === 'won'
        ? p`${b`${memberPart(e.member)} is elected leader of ${termPart(e.term, 'en')}`}: ${grants}.`
        : p`${b`${memberPart(e.member)} loses the election of ${termPart(e.term, 'en')}:`} too many refused, it follows again.`
    },
    zh: (e) => {
      const grants = e.joint ? p`新旧两个配置都过半` : p`获得 ${e.grants} 票，达到法定人数`
      if (e.pre) {
        return e.result === 'won'
          ? p`${b`${memberPart(e.member)} 在${termPart(e.term, 'zh')}选得上`}（${grants}），于是正式参选。`
          : p`${b`${memberPart(e.member)} 在${termPart(e.term, 'zh')}选不上`}，就不惊动大家：它的任期不涨。`
      }
      return e.result === 'won'
        ? p`${b`${memberPart(e.member)} 当选，成为${termPart(e.term, 'zh')} 的领导者`}：${grants}。`
        : p`${b`${memberPart(e.member)} 在${termPart(e.term, 'zh')}落选：`}不投给它的太多，它又变回跟随者。`
    },
  },
  'quorum-lost': {
    en: (e) =>
      p`${b`${memberPart(e.member)} stops leading ${termPart(e.term, 'en')}:`} ${e.joint ? 'in one half of the joint configuration no majority answers it' : p`with itself, only ${e.active} of the ${e.quorum} members that it needs ${pluralize(e.active, 'answers', 'answer')}`} (check-quorum).`,
    zh: (e) =>
      p`${b`${memberPart(e.member)} 不再是${termPart(e.term, 'zh')} 的领导者：`}${e.joint ? '新旧两个配置，至少有一个没有过半成员响应它' : p`响应它的成员，连它自己只有 ${e.active} 个，需要 ${e.quorum} 个`}（过半检查）。`,
  },
  /** Only a leader stepping down gets a caption here. Campaigns and election wins have their own events. */
  role: {
    en: (e) =>
      e.from === 'leader' && e.to === 'follower'
        ? p`${b`${memberPart(e.member)} steps down`} and follows in ${termPart(e.term, 'en')}.`
        : null,
    zh: (e) =>
      e.from === 'leader' && e.to === 'follower'
        ? p`${b`${memberPart(e.member)} 不再领导`}，在${termPart(e.term, 'zh')}做跟随者。`
        : null,
  },
  /** Captions for a leadership transfer that has started or was aborted. */
  transfer: {
    en: (e) =>
      e.stage === 'begun'
        ? p`${b`${memberPart(e.member)} waits for ${memberPart(e.to)} to take over`}.`
        : p`${b`${memberPart(e.member)} leads on`}: ${memberPart(e.to)} did not take over in time.`,
    zh: (e) =>
      e.stage === 'begun'
        ? p`${b`${memberPart(e.member)} 在等 ${memberPart(e.to)} 接班`}。`
        : p`${b`${memberPart(e.member)} 继续领导`}：${memberPart(e.to)} 没有按时接班。`,
  },
} satisfies EventCaptionTable
