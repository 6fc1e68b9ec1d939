import { compareBytes } from '../../../base/bytes.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import type { Name } from '../../../model/input/input.ts'
import type { ServerState } from '../../../etcd/server/server-state.ts'
import type { KvStore } from '../../../etcd/mvcc/kv-store.ts'
import type { Simulation } from '../simulation.ts'
import { violation, type Checker, type CheckerKind, type Violation } from './checker.ts'
import { type Change, changeOf, keyOf } from './key-changes.ts'

const NAME = 'members-agree'
const HEARS = ['started', 'snapshot-restored', 'applied'] as const
type Heard = (typeof HEARS)[number]

/**
 * What each revision changed is compared with what it changed on the first member that came to it. Older ones are forgotten. Keys that
 * come all at once, from a disk or with a snapshot, are compared with those of the other members. It is the one promise that is still
 * watched when disks were tampered with. A cluster may have begun its revisions anew then, so only members that run together are compared.
 */
export const membersAgree: CheckerKind = {
  name: NAME,
  claim: 'members at the same revision hold the same keys and values',
  hears: HEARS,
  create: () => checker(new Map(), new Map()),
}

/** Who is further behind gets a snapshot, or is judged by what comes later. */
const KEPT_REVISIONS = 5000

interface First {
  readonly by: Name
  readonly change: Change
}

function checker(firsts: Map<number, First>, reached: Map<Name, number>): Checker<Heard> {
  return {
    observe(events, sim) {
      const found: Violation[] = []
      for (const event of events) {
        if (event.kind === 'started') reached.delete(event.member)
        if (event.kind === 'started' || event.kind === 'snapshot-restored')
          found.push(...besidePeers(event, sim, keysDiffer))
        if (event.kind !== 'applied') continue
        const { member, revision, index, term } = event
        const change = changeOf(event, sim, reached.get(member) ?? 0)
        reached.set(member, revision)
        if (change === null) continue
        if (sim.tampered) {
          found.push(...besidePeers(event, sim, (_, other) => changeDiffers(change, revision, other)))
          continue
        }
        const first = firsts.get(revision)
        if (first === undefined) {
          firsts.set(revision, { by: member, change })
          firsts.delete(revision - KEPT_REVISIONS)
        } else if (!isSame(first.change, change)) {
          const detail = `revision ${revision} is not the same on ${first.by} and on ${member}`
          found.push(violation(NAME, event, { members: [first.by, member], index, term, detail }))
        }
      }
      return found
    },
    clone: () => checker(new Map(firsts), new Map(reached)),
  }
}

/** `differ`: the revision at which two stores are not the same; null when nothing says so. One peer that differs is told. */
function besidePeers(
  event: TraceEvent & { readonly member: Name },
  sim: Simulation,
  differ: (own: KvStore, other: KvStore) => number | null,
): readonly Violation[] {
  const own = sim.member(event.member).server
  if (own === null) return []
  for (const { name, server } of sim.members) {
    if (server === null || server === own || !knows(own, server) || !knows(server, own)) continue
    const revision = differ(own.kv, server.kv)
    if (revision === null) continue
    const detail = `revision ${revision} is not the same on ${name} and on ${event.member}`
    return [violation(NAME, event, { members: [name, event.member], detail })]
  }
  return []
}

function knows({ options, membership }: ServerState, other: ServerState): boolean {
  return options.clusterId === other.options.clusterId && membership.member(other.options.id) !== undefined
}

const ALL = Uint8Array.of(0)

/** All keys, at the newest revision that both have. */
function keysDiffer(own: KvStore, other: KvStore): number | null {
  const revision = Math.min(own.rev, other.rev)
  if (revision < Math.max(own.compactRev, other.compactRev)) return null
  const keysOf = (store: KvStore): Change =>
    store.range(ALL, ALL, revision).kvs.map((kv) => ({ kind: 'put', kv }))
  return isSame(keysOf(own), keysOf(other)) ? null : revision
}

function changeDiffers(change: Change, revision: number, other: KvStore): number | null {
  if (revision > other.rev || revision <= other.compactRev) return null
  return isSame(
    change,
    Array.from(other.changes(revision, revision), ([, row]) => row),
  )
    ? null
    : revision
}

function isSame(one: Change, other: Change): boolean {
  return (
    one.length === other.length &&
    one.every((row, i) => {
      const beside = other[i]
      if (row === beside) return true
      if (beside?.kind !== row.kind || compareBytes(keyOf(row), keyOf(beside)) !== 0) return false
      return (
        row.kind === 'delete' || beside.kind === 'delete' || compareBytes(row.kv.value, beside.kv.value) === 0
      )
    })
  )
}
