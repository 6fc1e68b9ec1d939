import type { ClusterCaptionFacts } from '../../../../model/steps/cluster-captions.ts'
import { b, memberTextPart as member, p, type StepCaptionTable } from '../../text-part.ts'

export const clusterStepCaptions: StepCaptionTable<ClusterCaptionFacts> = {
  'vote-setup': ({ stale }) => p`${b`First, ${member(stale)} misses two writes.`} Can it still win a vote?`,
  'vote-cause': ({ leader, stale }) =>
    p`${b`${member(leader)} crashes, and ${member(stale)} asks for votes.`} Its request names its last entry.`,
  'vote-effect': ({ voter, stale }) =>
    p`${b`${member(voter)} rejects the vote:`} ${member(stale)}’s log is shorter than its own.`,
  'vote-rule': ({ stale }) =>
    p`${b`A stale log gets no vote.`} If ${member(stale)} won, it would overwrite committed entries.`,
  'vote-what-if': ({ stale }) => p`What if ${member(stale)} were up to date?`,
}
