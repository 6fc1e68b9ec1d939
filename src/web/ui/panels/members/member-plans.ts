import { quorumOf } from '../../../../base/quorum.ts'
import type { ClusterView, StandingView } from '../../../../model/protocol/view/world.ts'
import { connectedToAdd, type ReleaseFacts } from '../../../../model/releases/releases.ts'
import type { Name } from '../../../../model/input/input.ts'
import type { SimMicros } from '../../../../model/position.ts'

/** What a change would make of the quorum, and what etcd says to it. */
export interface MemberPlan {
  readonly kind: 'now' | 'add' | 'remove'
  /** Of a removal: whom. */
  readonly member: Name | null
  /** Voters that run and reach each other, and how many would be needed. */
  readonly up: number
  readonly voters: number
  readonly needed: number
  /** Voters that are not connected to the member that is asked, and those that have been for too short a time; none when nothing refuses. */
  readonly away: readonly Name[]
  readonly young: readonly Name[]
  /** When the young ones will have been connected for long enough, if nothing breaks; null while one is away. */
  readonly countsFrom: SimMicros | null
  readonly refused: boolean
  /** Nobody refuses it, but a change is an entry, and no quorum runs to commit one. */
  readonly stuck: boolean
}

/**
 * As things are, an addition first, and the removal of a voter that is not there first. `counted`: the voters that run and
 * reach each other. `strict`: the strict check is on; without it nothing is refused.
 */
export function memberPlans(
  cluster: ClusterView,
  running: (name: Name) => boolean,
  counted: readonly Name[],
  at: SimMicros,
  strict: boolean,
  etcd: Pick<ReleaseFacts, 'release'>,
): readonly MemberPlan[] {
  const voters = cluster.standings.filter(({ standing }) => standing === 'voter')
  const n = voters.length
  const up = counted.length
  const missing = voters.filter(
    ({ name, countsAfter }) => name !== cluster.asked && at <= (countsAfter ?? Infinity),
  )
  const countsFrom = countedFrom(missing.map(({ countsAfter }) => countsAfter))
  const names = (of: readonly StandingView[]): readonly Name[] => of.map(({ name }) => name)
  const away = names(missing.filter(({ connectedSince }) => connectedSince === null))
  const young = names(missing.filter(({ connectedSince }) => connectedSince !== null))
  const started = voters.filter(({ unstarted }) => !unstarted).length
  const plan = (
    kind: MemberPlan['kind'],
    count: number,
    alive: number,
    refused: boolean,
    member: Name | null = null,
  ): MemberPlan => ({
    kind,
    member,
    up: alive,
    voters: count,
    needed: quorumOf(count),
    away: refused ? away : [],
    young: refused ? young : [],
    countsFrom: refused ? countsFrom : null,
    refused,
    stuck: kind !== 'now' && up < quorumOf(n),
  })
  const addRefused =
    strict &&
    (n - missing.length < connectedToAdd(etcd, n) ||
      (started < quorumOf(n + 1) && !(started === 1 && n === 1)))
  // One that does not run, else one that runs and is not reached: cut off, or paused.
  const dead =
    voters.find(({ name }) => !running(name)) ??
    voters.find(
      ({ name, connectedSince }) =>
        connectedSince === null && cluster.asked !== null && name !== cluster.asked,
    )
  const plans = [plan('now', n, up, false), plan('add', n + 1, up, addRefused)]
  if (dead === undefined || n === 1) return plans
  const removeRefused = strict && started - (dead.unstarted ? 0 : 1) < quorumOf(n - 1)
  return [
    ...plans,
    plan('remove', n - 1, counted.includes(dead.name) ? up - 1 : up, removeRefused, dead.name),
  ]
}

/** The next tenth of a second behind all of these moments. */
function countedFrom(moments: readonly (SimMicros | null)[]): SimMicros | null {
  if (moments.length === 0 || moments.includes(null)) return null
  const last = Math.max(...moments.map((from) => from ?? 0))
  return Math.ceil((last + 1) / 100_000) * 100_000
}

/** The first `count` of n1, n2 … that no member ever bore. */
export function newNames({ standings }: ClusterView, count: number): readonly Name[] {
  const names: Name[] = []
  for (let n = standings.length + 1; names.length < count; n++) {
    if (!standings.some(({ name }) => name === `n${n}`)) names.push(`n${n}`)
  }
  return names
}

/** The first of n1, n2 … that no member ever bore, and the URL that goes with it. */
export function nextMember(cluster: ClusterView): { readonly name: Name; readonly peerURL: string } {
  let n = cluster.standings.length + 1
  while (cluster.standings.some(({ name }) => name === `n${n}`)) n++
  return { name: `n${n}`, peerURL: `http://10.0.0.${n}:2380` }
}
