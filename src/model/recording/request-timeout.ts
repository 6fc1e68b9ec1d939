import type { SimMicros } from '../position.ts'
import type { ClusterConfig } from './config.ts'

/**
 * Returns a server's request timeout (etcd's ReqTimeout): 5 s plus two election timeouts by its own clock, so 7 s by
 * default.
 */
export function serverRequestTimeout({ electionMs }: Pick<ClusterConfig, 'electionMs'>): SimMicros {
  return 5_000_000 + 2000 * electionMs
}
