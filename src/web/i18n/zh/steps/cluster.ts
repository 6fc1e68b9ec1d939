import type { ClusterCaptionFacts } from '../../../../model/steps/cluster-captions.ts'
import { b, memberTextPart as member, p, type StepCaptionTable } from '../../text-part.ts'

export const clusterStepCaptions: StepCaptionTable<ClusterCaptionFacts> = {
  'vote-setup': ({ stale }) => p`${b`先让${member(stale)}错过两次写入。`}它还能得到选票吗？`,
  'vote-cause': ({ leader, stale }) =>
    p`${b`${member(leader)}宕机，${member(stale)}请求投票。`}请求里写着它的最后一个条目。`,
  'vote-effect': ({ voter, stale }) => p`${b`${member(voter)}拒绝投票：`}${member(stale)}的日志比自己的短。`,
  'vote-rule': ({ stale }) => p`${b`日志落后就得不到选票。`}${member(stale)}要是当选，就会覆盖已提交的条目。`,
  'vote-what-if': ({ stale }) => p`如果${member(stale)}没有落后呢？`,
}
