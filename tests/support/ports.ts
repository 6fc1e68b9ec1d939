import { reservePorts } from '../../src/node/loopback.ts'
import { unwrap } from './unwrap.ts'

/** Reserves `count` loopback ports for servers that start later. Throws if none are free. */
export async function reserveTestPorts(count: number): Promise<readonly number[]> {
  return unwrap(await reservePorts(count))
}
