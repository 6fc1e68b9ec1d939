import { ID_NONE, type Id64 } from '../../../base/id64.ts'
import type { ServerWait } from '../../../model/frames/request-cause.ts'
import type { ServerState } from '../server-state.ts'

/** A request that a member has proposed is `proposed` until its entry is applied there. The rest of its way is in the trace. */
export type HeldRequest = ServerWait<Id64> | { readonly kind: 'proposed' }

/** Returns the queue in which a member holds a request, or null if it has none. It must know every queue that `cancelRequest` does. */
export function findHeldRequest(server: ServerState, request: number): HeldRequest | null {
  const { api, reads } = server
  const isIt = (one: { readonly request: number }): boolean => one.request === request
  for (const [id, pending] of server.pending) {
    if (!('request' in pending) || !isIt(pending)) continue
    if (pending.kind === 'no-space') return { kind: 'alarm' }
    return { kind: server.queuedProposals.some((one) => one.id === id) ? 'leader' : 'proposed' }
  }
  if (api.earlyRequests?.some(isIt) === true) return { kind: 'startup' }
  if (api.defrag !== null && (isIt(api.defrag) || api.defrag.waiting.some(isIt))) return { kind: 'defrag' }
  const index = (
    reads.confirmed.find(({ read }) => isIt(read)) ?? api.awaitingToken.find(({ incoming }) => isIt(incoming))
  )?.index
  if (index !== undefined) return api.defrag === null ? { kind: 'apply', index } : { kind: 'defrag' }
  if (reads.has(request)) return { kind: server.nodeLead === ID_NONE ? 'leader' : 'read-index' }
  if (api.pendingForwards.some(({ incoming }) => isIt(incoming)))
    return { kind: server.isLeader ? 'lease' : 'leader' }
  if (api.physicalCompactions.some(isIt)) return { kind: 'compaction' }
  const move = api.leaderMoves.find(isIt)
  return move === undefined ? null : { kind: 'transfer', peer: move.to }
}
