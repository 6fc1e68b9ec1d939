import type { SimMicros } from '../position.ts'
import type { ClusterConfig } from './config.ts'

/** What a server gives a request, by its own clock (etcd's ReqTimeout): 5 s and two election time-outs, so usually 7 s. */
export function requestTimeoutOf({ electionMs }: Pick<ClusterConfig, 'electionMs'>): SimMicros {
  return 5_000_000 + 2000 * electionMs
}
