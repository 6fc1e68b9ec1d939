import type { IdleClusterStatus } from '../../../model/claims/claim.ts'
import { b, memberTextPart, p, type StateClaimTemplate } from '../../text-part.ts'
import { memberListParts, termPart } from '../phrases.ts'

/** Captions for an idle cluster: which member is leader, or why there is none. */
export const idleCaption: StateClaimTemplate<IdleClusterStatus> = (c) => {
  switch (c.state) {
    case 'no-quorum':
      return p`${b`不够过半：${c.voters} 个投票成员中只有 ${c.running} 个在运行。`}法定人数是 ${c.quorum}，集群无法选出领导者，也无法提交写入。`
    case 'outdated-list':
      return p`${b`${memberTextPart(c.member)} 仍然按 ${c.voters} 个投票成员计算，需要 ${c.quorum} 票。`}其中在运行的不够。它一直不知道后来的成员变更已经提交。`
    case 'apart':
      return p`${b`不够过半：${c.voters} 个投票成员${c.together === 1 ? '互不连通' : p`中最多 ${c.together} 个互相连通`}。`}法定人数是 ${c.quorum}，集群无法选出领导者，也无法提交写入。`
    case 'led':
      return c.staleLeaders.length > 0
        ? p`${b`${memberTextPart(c.leader)} 是${termPart(c.term)}的领导者。`}${memberListParts(c.staleLeaders)} 仍以为自己是领导者。`
        : p`${b`${memberTextPart(c.leader)} 是${termPart(c.term)}的领导者。`}领导者不断发送心跳，每次心跳都会重置跟随者的选举计时器。`
    case 'stuck':
      return p`${b`${memberTextPart(c.leader)} 是${termPart(c.term)}的领导者，但正在等待磁盘。`}fsync 完成之前，它发不出心跳。`
    case 'isolated-leader':
      return p`${b`${memberTextPart(c.leader)} 是${termPart(c.term)}的领导者，但跟随它的成员不过半。`}连它自己，${c.voters} 个投票成员中只有 ${c.followers} 个，法定人数是 ${c.quorum}。`
    case 'asked':
      return p`${b`${memberListParts(c.candidates)} 正在请求投票。`}有候选人获得过半选票之前，集群没有领导者。`
    case 'waiting':
      return c.stuck.length > 0
        ? p`${b`集群没有领导者。`}${memberListParts(c.stuck)} 正在等待磁盘，这期间选举计时器不走。`
        : p`${b`集群没有领导者。`}哪个跟随者的选举计时器先到期，它就成为候选人。`
  }
}
