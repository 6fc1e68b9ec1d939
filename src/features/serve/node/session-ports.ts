import { err, type Result } from '../../../base/result.ts'
import { checkPortsFree, reservePorts } from '../../../node/loopback.ts'

/** etcd's own client port. `serve` never takes it, so that no program mistakes the simulation for a real cluster. */
export const ETCD_CLIENT_PORT = 2379
export const MAX_PORT = 65_535

/** Returns `count` consecutive free ports from `first`, or from anywhere if that is 0. Fails with a sentence. */
export async function chooseSessionPorts(first: number, count: number): Promise<Result<readonly number[]>> {
  if (first === 0) return reservePorts(count)
  if (first + count - 1 > MAX_PORT) return err(`${count} ports from ${first} would go beyond ${MAX_PORT}`)
  if (first <= ETCD_CLIENT_PORT && ETCD_CLIENT_PORT < first + count)
    return err(`port ${ETCD_CLIENT_PORT} is left to real etcd`)
  return checkPortsFree(first, count)
}
