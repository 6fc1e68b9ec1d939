import type { LogPoint } from '../../../src/model/pb/raft-state.ts'
import { ID_NONE, type Id64 } from '../../../src/base/id64.ts'
import type { Name } from '../../../src/model/input/input.ts'
import type { Pos } from '../../../src/model/position.ts'
import type { TraceEvent, TraceKind, TraceOf } from '../../../src/model/events/trace.ts'
import type { RaftStatus } from '../../../src/etcd/raft/status.ts'
import { isCovered as isStoredInSnapshot, storedTerm } from '../../../src/sim/cluster/checkers/log-terms.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import type { Seen } from './witness.ts'

/** What a member's raft is now; null for one that does not run. */
export function raftOf(sim: Simulation, member: Name): RaftStatus | null {
  return sim.member(member).server?.node.status() ?? null
}

export function nameOf(sim: Simulation, id: Id64): Name | null {
  return id === ID_NONE ? null : (sim.memberById(id)?.name ?? null)
}

/** Term of a member's entry, on disk or not; 0 for none. One that a snapshot took has any. */
export function termAt(sim: Simulation, member: Name, index: number): number {
  const one = sim.member(member)
  return one.server?.node.term(index) ?? storedTerm(one, index)
}

export function hasEntry(sim: Simulation, member: Name, { index, term }: LogPoint): boolean {
  return index === 0 || termAt(sim, member, index) === term || isCovered(sim, member, index)
}

/** No longer in the log, because a snapshot has it; that may still be on its way to the disk. */
export function isCovered(sim: Simulation, member: Name, index: number): boolean {
  const one = sim.member(member)
  return one.server === null ? isStoredInSnapshot(one, index) : index < one.server.node.firstIndex
}

/** Term of a committed entry; 0 while none is. The members of the boot are committed from the start. */
export function settledTerm({ sim, committed }: Seen, index: number): number {
  return committed.term(index) || (index <= sim.config.initialCluster.length ? 1 : 0)
}

/** The message that brought an event about; null when none did. */
export function messageBehind(
  { cause }: Pick<TraceEvent, 'cause'>,
  { trace }: Simulation,
): TraceOf<'sent'> | null {
  const received = cause < trace.firstHeld ? null : trace.at(cause)
  if (received?.kind !== 'received' || received.sent < trace.firstHeld) return null
  const sent = trace.at(received.sent)
  return sent.kind === 'sent' ? sent : null
}

/** All that happened in an event's step, which was the last one. */
export function stepOf({ at, seq }: Pos, { trace }: Simulation): readonly TraceEvent[] {
  let first = trace.length
  while (first > trace.firstHeld && trace.at(first - 1).at === at && trace.at(first - 1).seq === seq) first--
  return trace.since(first)
}

/** The event of the same kind before this one, about the same member (and peer) in the same step. */
export function earlierOf<K extends TraceKind>(event: TraceOf<K>, sim: Simulation): TraceOf<K> | undefined {
  const about = (one: object): string =>
    JSON.stringify(['member', 'peer'].map((key) => (one as Record<string, unknown>)[key]))
  return stepOf(event, sim).findLast(
    (one): one is TraceOf<K> => one.id < event.id && one.kind === event.kind && about(one) === about(event),
  )
}

/** Later in the same step the member took the db of a received snapshot: the one that the event speaks of is gone. */
export function isDbReplaced(
  event: Pos & { readonly id: number; readonly member: Name },
  sim: Simulation,
): boolean {
  return stepOf(event, sim).some(
    (one) => one.kind === 'snapshot-restored' && one.member === event.member && one.id > event.id,
  )
}
