import type { ApiResponse } from '../../../model/pb/rpcpb.ts'
import { findRequest } from '../requests.ts'
import type { Simulation } from '../simulation.ts'

/** The answer of a stream that its client heard as the `nth`, from 1; undefined when it is too long ago. */
export function heardAnswer(sim: Simulation, request: number, nth: number): ApiResponse | undefined {
  const heard = findRequest(sim.cluster, request)?.opened.heard
  return heard === undefined || nth > heard.count
    ? undefined
    : heard.last[heard.last.length - 1 - (heard.count - nth)]
}
