import type { TraceEventOf } from '../../../model/events/trace.ts'
import { isKeyRequest } from '../../../model/input/client-request.ts'
import type { Simulation } from '../simulation.ts'
import {
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
} from './checker.ts'

const NAME = 'linearizability'
const EVENT_KINDS = ['client-sent', 'read-index', 'client-done'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/**
 * Checks linearizability using revisions, which order all writes: a response must not be older than any response that a
 * client received before the request began. Serializable reads and failed requests are ignored, and so are
 * the reads of `isSoleVoterReadBeforeCommit`.
 */
export const linearizabilityChecker: InvariantDefinition = {
  name: NAME,
  eventKinds: EVENT_KINDS,
  create: () => checker(0, new Map()),
}

/**
 * Creates the checker. `before` is the highest revision returned so far; `began` holds that value as of each pending
 * request's start.
 */
function checker(before: number, began: Map<number, number>): InvariantChecker<ObservedKind> {
  let highestRevision = before
  return {
    observe(events, sim) {
      const found: InvariantViolation[] = []
      for (const event of events) {
        if (event.kind === 'client-sent' && isKeyRequest(event.what))
          began.set(event.request, highestRevision)
        if (event.kind === 'read-index' && isSoleVoterReadBeforeCommit(event, sim))
          began.delete(event.request)
        if (event.kind !== 'client-done' || !isKeyRequest(event.what)) continue
        const minRevision = began.get(event.request) ?? 0
        began.delete(event.request)
        const serializable = event.what.verb === 'get' && event.what.serializable
        if (event.status !== 'ok' || serializable) continue
        const { revision } = event
        // A delete that matches no keys does not increase the revision, so it is treated like a read.
        const tooOld = event.what.verb === 'put' ? revision <= minRevision : revision < minRevision
        if (tooOld) {
          const damage = {
            kind: 'stale-reply',
            command: `${event.what.verb} ${event.what.key}`,
            revision,
            seen: minRevision,
          } as const
          found.push(createViolation(NAME, event, { members: [], damage }))
        }
        highestRevision = Math.max(highestRevision, revision)
      }
      return found
    },
    clone: () => checker(highestRevision, new Map(began)),
  }
}

/**
 * Returns whether a leader that is the only voter confirmed a read before it had committed an entry of its own term. The Raft
 * library answers from the commit index at once (`stepLeader`, MsgReadIndex), which can then be behind acknowledged writes.
 */
export function isSoleVoterReadBeforeCommit(
  { member, stage, index }: TraceEventOf<'read-index'>,
  sim: Simulation,
): boolean {
  const node = sim.member(member).server?.node
  if (stage !== 'confirmed' || node === undefined) return false
  const { voters, votersOutgoing, lead, term } = node.status()
  const isSoleVoter = voters.length === 1 && votersOutgoing.length === 0 && voters[0] === lead
  return isSoleVoter && (node.term(index) || term) < term
}
