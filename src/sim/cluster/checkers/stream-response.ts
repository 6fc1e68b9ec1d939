import type { ApiResponse } from '../../../etcd/pb/rpcpb.ts'
import { findClientRequest } from '../requests.ts'
import type { Simulation } from '../simulation.ts'

/**
 * Returns the `nth` response (1-based) that a client received on a stream, or undefined if it is no longer retained.
 */
export function findStreamResponse(sim: Simulation, request: number, nth: number): ApiResponse | undefined {
  const received = findClientRequest(sim.cluster, request)?.opened.received
  return received === undefined || nth > received.count
    ? undefined
    : received.last[received.last.length - 1 - (received.count - nth)]
}
