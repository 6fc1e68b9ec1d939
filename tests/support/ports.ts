import { reservePorts } from '../../src/node/loopback.ts'

/** Reserves `count` loopback ports for servers that start later. Throws if none are free. */
export async function reserveTestPorts(count: number): Promise<readonly number[]> {
  const ports = await reservePorts(count)
  if (!ports.ok) throw new Error(ports.error)
  return ports.value
}
