import { compareBytes } from '../../../base/bytes.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import type { Name } from '../../../model/name.ts'
import type { ServerState } from '../../../etcd/server/server-state.ts'
import type { KvStore } from '../../../etcd/mvcc/kv-store.ts'
import type { Simulation } from '../simulation.ts'
import {
  CHECKED_HISTORY,
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
  type RevisionChanges,
  appliedKeyChanges,
  revisionRowKey,
} from './checker.ts'

const NAME = 'members-agree'
const EVENT_KINDS = ['started', 'snapshot-restored', 'applied'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/**
 * Consistency invariant: each revision makes the same key changes on every member as on the first one to apply it. Only
 * recent revisions are retained. A store loaded from disk or a snapshot is compared in full with the other members'.
 * This is the only invariant still checked after disks were tampered with. Revisions may be reused then, so only
 * members that are running at the same time are compared.
 */
export const membersAgreeChecker: InvariantDefinition = {
  name: NAME,
  eventKinds: EVENT_KINDS,
  create: () => checker(new Map(), new Map()),
}

interface FirstApplied {
  readonly by: Name
  readonly change: RevisionChanges
}

function checker(
  firsts: Map<number, FirstApplied>,
  reached: Map<Name, number>,
): InvariantChecker<ObservedKind> {
  return {
    observe(events, sim) {
      const found: InvariantViolation[] = []
      for (const event of events) {
        if (event.kind === 'started') reached.delete(event.member)
        if (event.kind === 'started' || event.kind === 'snapshot-restored')
          found.push(...compareWithPeers(event, sim, keysDiffer))
        if (event.kind !== 'applied') continue
        const { member, revision, index, term } = event
        const change = appliedKeyChanges(event, sim, reached.get(member) ?? 0)
        reached.set(member, revision)
        if (change === null) continue
        if (sim.tampered) {
          found.push(...compareWithPeers(event, sim, (_, other) => changeDiffers(change, revision, other)))
          continue
        }
        const first = firsts.get(revision)
        if (first === undefined) {
          firsts.set(revision, { by: member, change })
          firsts.delete(revision - CHECKED_HISTORY)
        } else if (!isSame(first.change, change)) {
          const damage = { kind: 'data-differs', member, other: first.by, revision } as const
          found.push(createViolation(NAME, event, { members: [first.by, member], index, term, damage }))
        }
      }
      return found
    },
    clone: () => checker(new Map(firsts), new Map(reached)),
  }
}

/**
 * Compares a member's store with its peers' and reports the first mismatch. `differ` returns a revision at which two
 * stores differ, or null.
 */
function compareWithPeers(
  event: TraceEvent & { readonly member: Name },
  sim: Simulation,
  differ: (own: KvStore, other: KvStore) => number | null,
): readonly InvariantViolation[] {
  const own = sim.member(event.member).server
  if (own === null) return []
  for (const { name, server } of sim.members) {
    if (server === null || server === own || !hasPeer(own, server) || !hasPeer(server, own)) continue
    const revision = differ(own.kv, server.kv)
    if (revision === null) continue
    const damage = { kind: 'data-differs', member: event.member, other: name, revision } as const
    return [createViolation(NAME, event, { members: [name, event.member], damage })]
  }
  return []
}

function hasPeer({ options, membership }: ServerState, other: ServerState): boolean {
  return options.clusterId === other.options.clusterId && membership.member(other.options.id) !== undefined
}

const ALL = Uint8Array.of(0)

/**
 * Compares all keys at the newest revision that both stores have. Returns that revision if they differ, or else null.
 */
function keysDiffer(own: KvStore, other: KvStore): number | null {
  const revision = Math.min(own.rev, other.rev)
  if (revision < Math.max(own.compactRev, other.compactRev)) return null
  const keysOf = (store: KvStore): RevisionChanges =>
    store.range(ALL, ALL, revision).kvs.map((kv) => ({ kind: 'put', kv }))
  return isSame(keysOf(own), keysOf(other)) ? null : revision
}

function changeDiffers(change: RevisionChanges, revision: number, other: KvStore): number | null {
  if (revision > other.rev || revision <= other.compactRev) return null
  return isSame(
    change,
    Array.from(other.changes(revision, revision), ([, row]) => row),
  )
    ? null
    : revision
}

function isSame(one: RevisionChanges, other: RevisionChanges): boolean {
  return (
    one.length === other.length &&
    one.every((row, i) => {
      const otherRow = other[i]
      if (row === otherRow) return true
      if (otherRow?.kind !== row.kind || compareBytes(revisionRowKey(row), revisionRowKey(otherRow)) !== 0)
        return false
      return (
        row.kind === 'delete' ||
        otherRow.kind === 'delete' ||
        compareBytes(row.kv.value, otherRow.kv.value) === 0
      )
    })
  )
}
