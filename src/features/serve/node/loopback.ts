import { createServer, type AddressInfo, type Server } from 'node:net'

import { err, ok, type Result } from '../../../base/result.ts'

/** The only address that `serve` listens on. */
export const LOOPBACK_HOST = '127.0.0.1'
/** etcd's own client port. `serve` never takes it, so that no program mistakes the simulation for a real cluster. */
export const ETCD_CLIENT_PORT = 2379
export const MAX_PORT = 65_535

/** Starts listening on loopback, on any free port if `port` is 0. Resolves to the port, or to a sentence. */
export function listenOnLoopback(server: Server, port: number): Promise<Result<number>> {
  return new Promise((resolve) => {
    const fail = ({ code }: NodeJS.ErrnoException): void =>
      resolve(err(`port ${port} is ${code === 'EADDRINUSE' ? 'in use' : `not available (${code})`}`))
    server.once('error', fail)
    server.listen(port, LOOPBACK_HOST, () => {
      server.off('error', fail)
      resolve(ok((server.address() as AddressInfo).port))
    })
  })
}

/** Returns `count` ports that are free now: consecutive ones from `first`, or any if that is 0. */
export async function findFreePorts(first: number, count: number): Promise<Result<readonly number[]>> {
  if (first + count - 1 > MAX_PORT) return err(`${count} ports from ${first} would go beyond ${MAX_PORT}`)
  if (first > 0 && first <= ETCD_CLIENT_PORT && ETCD_CLIENT_PORT < first + count)
    return err(`port ${ETCD_CLIENT_PORT} is left to real etcd`)
  const servers = Array.from({ length: count }, () => createServer())
  const results = await Promise.all(
    servers.map((server, i) => listenOnLoopback(server, first === 0 ? 0 : first + i)),
  )
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))))
  return (
    results.find((result) => !result.ok) ?? ok(results.flatMap((result) => (result.ok ? [result.value] : [])))
  )
}
