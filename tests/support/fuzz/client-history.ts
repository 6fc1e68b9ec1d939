import { defined } from '../../../src/base/assert.ts'
import type { TestViolation } from '../describe-damage.ts'
import { isSoleVoterReadBeforeCommit } from '../../../src/sim/cluster/checkers/linearizability.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import { checkLinearizability } from '../linearizability/check-linearizability.ts'
import type { HistoryOperation } from '../linearizability/operation.ts'
import type { ClientRequest } from '../../../src/model/input/client-request.ts'
import type { TraceEvent } from '../../../src/model/events/trace.ts'

/** Name of the invariant that the whole client history is linearizable. */
export const LINEARIZABILITY_INVARIANT_NAME = 'linearizable-history'

type ClientDoneEvent = Extract<TraceEvent, { kind: 'client-done' }>

/**
 * Records the key operations of a fuzz run and checks the whole history for linearizability. Ignores serializable
 * reads, and those of `isSoleVoterReadBeforeCommit`. Recording stops once disks are
 * tampered with. Times are trace event IDs, which also order events within one microsecond.
 */
export class ClientHistory {
  /** Operations by request number. */
  private readonly operations = new Map<number, HistoryOperation>()
  /** The `client-done` event of each completed operation. */
  private readonly responses = new Map<HistoryOperation, ClientDoneEvent>()

  observe(events: readonly TraceEvent[], sim: Simulation): void {
    if (sim.tampered) return
    for (const event of events) {
      if (event.kind === 'client-sent') {
        const { client, request, what, id } = event
        const operation = pendingOperation(what)
        if (operation !== null) this.operations.set(request, { ...operation, client, call: id, end: null })
      } else if (event.kind === 'read-index' && isSoleVoterReadBeforeCommit(event, sim)) {
        this.operations.delete(event.request)
      } else if (event.kind === 'client-done' && event.status === 'ok') {
        const pending = this.operations.get(event.request)
        if (pending === undefined) continue
        const operation = { ...completedOperation(pending, event), end: event.id }
        this.operations.set(event.request, operation)
        this.responses.set(operation, event)
      }
    }
  }

  /** Returns a violation if the history is not linearizable, or else null. */
  violation(): Omit<TestViolation, 'allowedBy'> | null {
    const result = checkLinearizability([...this.operations.values()])
    if (result.verdict !== 'illegal') return null
    const { smallest } = result
    const responses = smallest.flatMap((one) => this.responses.get(one) ?? [])
    const last = defined(
      responses.sort((a, b) => a.id - b.id).at(-1),
      'a violation involves a completed operation',
    )
    const damage = `no linearization explains ${smallest.map(({ client, what }) => `${client}: ${what}`).join('; ')}`
    return { invariant: LINEARIZABILITY_INVARIANT_NAME, at: last.at, damage }
  }
}

/**
 * Converts a request to an operation with an unknown outcome. Returns null for non-key requests and serializable reads.
 */
function pendingOperation(
  what: ClientRequest,
): Pick<HistoryOperation, 'key' | 'what' | 'found' | 'wrote'> | null {
  switch (what.verb) {
    case 'get':
      return what.serializable ? null : { key: what.key, what: `get ${what.key}` }
    case 'put':
      return { key: what.key, what: `put ${what.key} ${what.value}`, wrote: what.value }
    case 'del':
      return { key: what.key, what: `del ${what.key}`, wrote: null }
    case 'txn': {
      // The fuzzer's transactions write one key, either unconditionally or as a compare-and-swap.
      const [[compared], [put]] = [what.compare, what.success]
      if (put?.verb !== 'put') return null
      if (compared === undefined) return pendingOperation(put)
      const { key, value: found } = compared
      return { key, what: `replace ${key} ${found} by ${put.value}`, found, wrote: put.value }
    }
    default:
      return null
  }
}

function completedOperation(
  pending: HistoryOperation,
  { what, value, text }: ClientDoneEvent,
): HistoryOperation {
  if (what.verb === 'get') return { ...pending, found: value, what: `${pending.what}: ${value ?? 'nothing'}` }
  if (what.verb !== 'txn' || text.startsWith('SUCCESS')) return pending
  const { found = null, wrote: _, ...rest } = pending
  return { ...rest, missed: found, what: `${pending.what}: it was another` }
}
