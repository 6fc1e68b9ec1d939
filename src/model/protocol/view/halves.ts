import { quorumOf } from '../../../base/quorum.ts'
import type { Name } from '../../input/input.ts'
import type { MemberView, World } from './world.ts'

/** Voters of whom so many make a decision. */
export interface Half {
  readonly names: readonly Name[]
  readonly quorum: number
  /** It has more voters than `names`: one that only a forked history added has no machine. */
  readonly isPart?: true
}

/** Whose majorities decide: the voters', or in a joint configuration the incoming voters' and the outgoing ones'. */
export function halvesOf({ members, cluster }: World): readonly [Half, ...Half[]] {
  const { joint } = cluster
  if (joint !== null)
    return [
      { names: joint.incoming, quorum: cluster.quorum },
      { names: joint.outgoing, quorum: joint.outgoingQuorum },
    ]
  const names = members.filter(({ isVoter }) => isVoter).map(({ name }) => name)
  return [{ names, quorum: cluster.quorum }]
}

/** Whose majorities a member goes by: those of its own list, which may be older than the cluster's, or another cluster's. */
export function ownHalves(
  { halves: [first, ...more] }: MemberView,
  world: World,
): readonly [Half, ...Half[]] {
  return first === undefined ? halvesOf(world) : [first, ...more]
}

/** More than half of these. */
export function half(names: readonly Name[]): Half {
  return { names, quorum: quorumOf(names.length) }
}
