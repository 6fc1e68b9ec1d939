import type { Lang } from '../../../base/lang.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import type { IdleStatus } from '../../../model/claims/claim.ts'
import { getIdleStatus as calmOf } from '../../../model/explain/idle-status.ts'
import {
  b,
  asCaptionData,
  pluralize,
  memberPart,
  memberListParts,
  p,
  termPart,
  type TextPart,
  type FactTemplate,
} from '../text-part.ts'

/** Returns the caption that describes the cluster's state when there is no event to narrate. */
export function formatIdleCaption(world: World, lang: Lang): readonly TextPart[] {
  return idleCaption[lang](asCaptionData(calmOf(world)))
}

/** Captions for an idle cluster: which member is leader, or why there is none. */
export const idleCaption: FactTemplate<IdleStatus> = {
  en: (c) => {
    switch (c.state) {
      case 'no-quorum':
        return p`${b`No majority:`} only ${c.running} of ${c.voters} ${pluralize(c.voters, 'member', 'members')} ${pluralize(c.running, 'runs', 'run')}, and ${c.quorum} ${pluralize(c.quorum, 'is', 'are')} needed. Nothing can be elected or committed.`
      case 'apart':
        return c.together === 1
          ? p`${b`No majority:`} no voter reaches another, and ${c.quorum} of ${c.voters} are needed. Nothing can be elected or committed.`
          : p`${b`No majority:`} at most ${c.together} of ${c.voters} voters reach each other, and ${c.quorum} ${pluralize(c.quorum, 'is', 'are')} needed. Nothing can be elected or committed.`
      case 'led':
        if (c.staleLeaders.length > 0)
          return p`${b`${memberPart(c.leader)} leads ${termPart(c.term, 'en')},`} and ${memberListParts(c.staleLeaders, 'en')} still ${pluralize(c.staleLeaders.length, 'believes that it leads', 'believe that they lead')}.`
        return p`${b`${memberPart(c.leader)} leads ${termPart(c.term, 'en')}.`}`
      case 'stuck':
        return p`${b`${memberPart(c.leader)} leads ${termPart(c.term, 'en')} and waits for its disk:`} until the fsync ends, it sends no heartbeat.`
      case 'lonely':
        return p`${b`${memberPart(c.leader)} leads ${termPart(c.term, 'en')} without a majority:`} with itself it has ${c.followers} of ${c.voters} voters, and ${c.quorum} ${pluralize(c.quorum, 'is', 'are')} needed.`
      case 'asked':
        return p`${b`Nobody leads:`} ${memberListParts(c.candidates, 'en')} ${pluralize(c.candidates.length, 'asks', 'ask')} for votes, and no majority has answered yet.`
      case 'waiting':
        if (c.stuck.length > 0)
          return p`${b`Nobody leads:`} an election begins when a timer runs out. But no timer runs on ${memberListParts(c.stuck, 'en')}, while ${pluralize(c.stuck.length, 'it waits', 'they wait')} for the disk.`
        return p`${b`Nobody leads:`} each follower waits for its election timer, and whose runs out first stands for leader.`
    }
  },
  zh: (c) => {
    switch (c.state) {
      case 'no-quorum':
        return p`${b`不够过半：`}${c.voters} 个成员里只有 ${c.running} 个在运行，要有 ${c.quorum} 个才选得出领导者，才能提交。`
      case 'apart':
        return c.together === 1
          ? p`${b`不够过半：`}${c.voters} 个投票成员互相都连不通，要连通 ${c.quorum} 个才选得出领导者，才能提交。`
          : p`${b`不够过半：`}${c.voters} 个投票成员里，连得通的最多 ${c.together} 个，要有 ${c.quorum} 个才选得出领导者，才能提交。`
      case 'led':
        if (c.staleLeaders.length > 0)
          return p`${b`${memberPart(c.leader)} 是${termPart(c.term, 'zh')} 的领导者，`}${memberListParts(c.staleLeaders, 'zh')} 却还以为领导者是自己。`
        return p`${b`${memberPart(c.leader)} 是${termPart(c.term, 'zh')} 的领导者。`}`
      case 'stuck':
        return p`${b`${memberPart(c.leader)} 是${termPart(c.term, 'zh')} 的领导者，正在等磁盘：`}这次 fsync 没完成，它就发不出心跳。`
      case 'lonely':
        return p`${b`${memberPart(c.leader)} 是${termPart(c.term, 'zh')} 的领导者，跟随它的却不过半：`}连它自己，${c.voters} 个投票成员里只有 ${c.followers} 个，要有 ${c.quorum} 个。`
      case 'asked':
        return p`${b`没有领导者：`}${memberListParts(c.candidates, 'zh')} 正在拉票，还没有得到过半的票。`
      case 'waiting':
        if (c.stuck.length > 0)
          return p`${b`没有领导者：`}有定时器到期才会开始选举。可是 ${memberListParts(c.stuck, 'zh')} 正在等磁盘，这期间定时器不走。`
        return p`${b`没有领导者：`}跟随者各等各的选举定时器，谁的先到期，谁就参选。`
    }
  },
}
