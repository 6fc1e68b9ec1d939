import type { MemberView, World } from '../../../model/frames/world.ts'
import type { SelectionCardTexts } from './selection-card-texts.ts'

/** Returns a sentence for each way in which a member's own knowledge differs from the cluster's real state. */
export function explainMemberKnowledge(
  member: MemberView,
  world: World,
  t: SelectionCardTexts,
): readonly string[] {
  const { name, status, commit, applied, role } = member
  if (status === 'down') return member.unstarted ? [] : [t.down({ name })]
  const lag = { name, own: commit, cluster: world.cluster.committed.last }
  const peers = (member.progress ?? []).flatMap(({ peer, match }) => {
    const follower = world.members.find((one) => one.name === peer)
    const index = follower === undefined ? 0 : lastCommonIndex(member, follower)
    return index > match ? [t.matchesUpTo({ peer, index })] : []
  })
  return [
    status === 'paused' ? t.paused({ name }) : null,
    explainLeaderBelief(member, world, t),
    commit < lag.cluster ? (role === 'leader' ? t.leaderCommitLags(lag) : t.commitLags(lag)) : null,
    applied < commit ? t.applyLags({ name, applied, commit }) : null,
    peers.length > 0 ? t.matchLags({ name, peers }) : null,
  ].filter((sentence) => sentence !== null)
}

function explainLeaderBelief(
  { name, lead, term }: MemberView,
  world: World,
  t: SelectionCardTexts,
): string | null {
  const leader = world.members.find((one) => one.name === world.cluster.leader)
  if (leader !== undefined && lead !== leader.name && leader.term >= term) {
    const facts = { name, leader: leader.name, term: leader.term }
    return lead === null ? t.unknownLeader(facts) : t.oldLeader({ ...facts, knownLeader: lead })
  }
  const knownLeader = world.members.find((one) => one.name === lead)
  return knownLeader === undefined || knownLeader.role === 'leader'
    ? null
    : t.goneLeader({ name, knownLeader: knownLeader.name })
}

/** Returns the last index at which both logs have an entry of the same term, or 0 if there is none in memory. */
function lastCommonIndex(a: MemberView, b: MemberView): number {
  const termAt = ({ runs }: MemberView, index: number) => runs.findLast((run) => run.index <= index)?.term
  for (
    let index = Math.min(a.last.index, b.last.index);
    index >= Math.max(a.firstIndex, b.firstIndex);
    index--
  )
    if (termAt(a, index) === termAt(b, index)) return index
  return 0
}
