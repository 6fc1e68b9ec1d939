import { defined } from '../../base/assert.ts'
import { violation, type Violation } from '../cluster/checkers/checker.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { judge } from '../linearizability/judge.ts'
import type { Operation } from '../linearizability/operation.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import type { TraceEvent } from '../../model/events/trace.ts'

/** One machine could have told the clients the same. */
export const HISTORY_PROMISE = 'linearizable-history'

type Ended = Extract<TraceEvent, { kind: 'client-done' }>

/**
 * What the swarm's clients were told of its keys, for a verdict on the whole. Serializable reads promise nothing, nor do reads of a
 * cluster that ever had only one voter (the checker `linearizability` says why). It ends where disks are tampered with. Times are
 * ids of events, which also order what happens within one microsecond.
 */
export class ClientHistory {
  /** By the numbers of their requests. */
  private readonly operations = new Map<number, Operation>()
  /** Which event answered it. */
  private readonly answers = new Map<Operation, Ended>()

  observe(events: readonly TraceEvent[], sim: Simulation): void {
    if (sim.tampered) return
    for (const event of events) {
      if (event.kind === 'client-sent') {
        const { client, request, what, id } = event
        const operation = unanswered(what)
        if (operation !== null) this.operations.set(request, { ...operation, client, call: id, end: null })
      } else if (event.kind === 'client-done' && event.status === 'ok') {
        const asked = this.operations.get(event.request)
        if (asked === undefined || (event.what.verb === 'get' && sim.leastVoters === 1)) continue
        const operation = { ...answered(asked, event), end: event.id }
        this.operations.set(event.request, operation)
        this.answers.set(operation, event)
      }
    }
  }

  /** Broken when no order explains what they were told. */
  violation(): Violation | null {
    const judgement = judge([...this.operations.values()])
    if (judgement.verdict !== 'illegal') return null
    const { smallest } = judgement
    const answers = smallest.flatMap((one) => this.answers.get(one) ?? [])
    const last = defined(answers.sort((a, b) => a.id - b.id).at(-1), 'only an answer can be wrong')
    const detail = `no order explains ${smallest.map(({ client, what }) => `${client}: ${what}`).join('; ')}`
    return violation(HISTORY_PROMISE, last, { members: [], detail })
  }
}

/** What may have been done; null for what has to do with no key, or with what no other client is told. */
function unanswered(what: ClientRequest): Pick<Operation, 'key' | 'what' | 'found' | 'wrote'> | null {
  switch (what.verb) {
    case 'get':
      return what.serializable ? null : { key: what.key, what: `get ${what.key}` }
    case 'put':
      return { key: what.key, what: `put ${what.key} ${what.value}`, wrote: what.value }
    case 'del':
      return { key: what.key, what: `del ${what.key}`, wrote: null }
    case 'txn': {
      // The swarm's transactions write one key: whatever it held, or in place of one value.
      const [[compared], [put]] = [what.compare, what.success]
      if (put?.verb !== 'put') return null
      if (compared === undefined) return unanswered(put)
      const { key, value: found } = compared
      return { key, what: `replace ${key} ${found} by ${put.value}`, found, wrote: put.value }
    }
    default:
      return null
  }
}

function answered(asked: Operation, { what, value, text }: Ended): Operation {
  if (what.verb === 'get') return { ...asked, found: value, what: `${asked.what}: ${value ?? 'nothing'}` }
  if (what.verb !== 'txn' || text.startsWith('SUCCESS')) return asked
  const { found = null, wrote: _, ...rest } = asked
  return { ...rest, missed: found, what: `${asked.what}: it was another` }
}
