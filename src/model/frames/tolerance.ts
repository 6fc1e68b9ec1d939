/** How many more voters may fail. The quorum's card, the captions and Details all ask here, with the status pill's count. */
import type { Name } from '../name.ts'
import type { ClusterSummary } from './cluster-status.ts'
import { reachableVoters } from './reachability.ts'
import type { VoterSet } from './voter-sets.ts'
import type { World } from './world.ts'

export interface Tolerance {
  /** The number of further voters that can fail, in the worst case, while the cluster can still commit. -1 if it already cannot. */
  readonly count: number
  /** Whether cut links make that fewer than the connected voters beyond the quorum. */
  readonly isLimitedByCuts: boolean
}

/** For each running voter, the voters that it exchanges messages with. */
type Reach = readonly (readonly [Name, readonly Name[]])[]

export function findTolerance({ sets }: Pick<ClusterSummary, 'sets'>, world: World): Tolerance {
  const spare = Math.max(-1, Math.min(...sets.map(({ connected, quorum }) => connected.length - quorum)))
  // Which voters fail matters only while the network has a fault.
  if (world.links.cuts.length === 0 && world.links.groups === null)
    return { count: spare, isLimitedByCuts: false }
  const running = [...new Set(sets.flatMap(({ up }) => up))]
  const count = searchTolerance(
    running.map((name) => [name, reachableVoters(name, world, sets)]),
    sets,
    0,
  )
  return { count, isLimitedByCuts: count < spare }
}

/** Tries every set of failed voters once. Voters before index `from` stay up. */
function searchTolerance(reach: Reach, sets: readonly VoterSet[], from: number): number {
  const isMajority = (group: readonly Name[]): boolean =>
    sets.every(({ names, quorum }) => group.filter((name) => names.includes(name)).length >= quorum)
  if (!reach.some(([, group]) => isMajority(group))) return -1
  const after = reach.slice(from).map(([gone], i) => {
    const left: Reach = reach
      .filter(([name]) => name !== gone)
      .map(([name, group]) => [name, group.filter((other) => other !== gone)])
    return searchTolerance(left, sets, from + i)
  })
  return 1 + Math.min(...after)
}
