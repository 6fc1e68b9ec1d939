import type { IdleClusterStatus } from '../../../../model/claims/claim.ts'
import { b, memberTextPart, p, type StateClaimTemplate } from '../../text-part.ts'
import { memberListParts, termPart } from '../phrases.ts'

/** Captions for an idle cluster: which member is leader, or why there is none. */
export const idleCaption: StateClaimTemplate<IdleClusterStatus> = (c) => {
  switch (c.state) {
    case 'no-quorum':
      return p`${b`不够过半：`}${c.voters} 个成员里只有 ${c.running} 个在运行，要有 ${c.quorum} 个才选得出领导者，才能提交。`
    case 'apart':
      return c.together === 1
        ? p`${b`不够过半：`}${c.voters} 个投票成员互相都连不通，要连通 ${c.quorum} 个才选得出领导者，才能提交。`
        : p`${b`不够过半：`}${c.voters} 个投票成员里，连得通的最多 ${c.together} 个，要有 ${c.quorum} 个才选得出领导者，才能提交。`
    case 'led':
      if (c.staleLeaders.length > 0)
        return p`${b`${memberTextPart(c.leader)} 是${termPart(c.term)} 的领导者，`}${memberListParts(c.staleLeaders)} 却还以为领导者是自己。`
      return p`${b`${memberTextPart(c.leader)} 是${termPart(c.term)} 的领导者。`}`
    case 'stuck':
      return p`${b`${memberTextPart(c.leader)} 是${termPart(c.term)} 的领导者，正在等磁盘：`}这次 fsync 没完成，它就发不出心跳。`
    case 'lonely':
      return p`${b`${memberTextPart(c.leader)} 是${termPart(c.term)} 的领导者，跟随它的却不过半：`}连它自己，${c.voters} 个投票成员里只有 ${c.followers} 个，要有 ${c.quorum} 个。`
    case 'asked':
      return p`${b`没有领导者：`}${memberListParts(c.candidates)} 正在拉票，还没有得到过半的票。`
    case 'waiting':
      if (c.stuck.length > 0)
        return p`${b`没有领导者：`}有定时器到期才会开始选举。可是 ${memberListParts(c.stuck)} 正在等磁盘，这期间定时器不走。`
      return p`${b`没有领导者：`}跟随者各等各的选举定时器，谁的先到期，谁就参选。`
  }
}
