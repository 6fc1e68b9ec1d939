import { createServer, type AddressInfo, type Server } from 'node:net'

import { err, ok, type Result } from '../base/result.ts'

/** The only address that our servers listen on. */
export const LOOPBACK_HOST = '127.0.0.1'

/** Ports 24000 to 29759, in blocks. They are below the ephemeral ports of Linux, macOS and Windows. */
const PORT_BLOCKS = { first: 24_000, size: 32, count: 180 }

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

/** Returns `count` consecutive ports from `first` if they are all free now, or else a sentence. */
export async function checkPortsFree(first: number, count: number): Promise<Result<readonly number[]>> {
  const ports = Array.from({ length: count }, (_, i) => first + i)
  for (const port of ports) {
    const probe = createPlaceholderServer()
    const bound = await listenOnLoopback(probe, port)
    if (!bound.ok) return bound
    await new Promise((resolve) => probe.close(resolve))
  }
  return ok(ports)
}

/**
 * Reserves `count` consecutive ports, at most 31, until this process exits. Fails with a sentence if none are free.
 *
 * Use it for a server that listens later, or that stops and listens again. Port 0 cannot serve that purpose, because the
 * kernel may give a closed ephemeral port to any other process. These ports are not ephemeral, and other callers skip
 * them, because this process keeps listening on the first port of their block as a lock.
 */
export async function reservePorts(count: number): Promise<Result<readonly number[]>> {
  // With a random start, a leftover client of the last server is unlikely to reach the next one.
  const start = Math.floor(Math.random() * PORT_BLOCKS.count)
  for (let i = 0; i < PORT_BLOCKS.count && count < PORT_BLOCKS.size; i++) {
    const lockPort = PORT_BLOCKS.first + ((start + i) % PORT_BLOCKS.count) * PORT_BLOCKS.size
    const lock = createPlaceholderServer()
    if (!(await listenOnLoopback(lock, lockPort)).ok) continue
    lock.unref()
    const ports = await checkPortsFree(lockPort + 1, count)
    if (ports.ok) return ports
    lock.close()
  }
  return err(`no ${count} consecutive ports are free`)
}

/** Returns a server that only occupies its port, and drops every connection. */
function createPlaceholderServer(): Server {
  return createServer((socket) => socket.destroy()).on('error', () => undefined)
}
