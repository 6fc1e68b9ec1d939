import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'

/**
 * TCP proxies between real etcd servers that can cut or delay each direction of a link. No new connection succeeds
 * across a cut link, and data on an existing one is buffered until the link is restored or either side disconnects.
 */
export class TcpFaultProxyNetwork {
  /** The directions that are cut, each written as `n1>n2`. */
  cuts = new Set()
  /** Added latency in milliseconds, keyed by direction (`n1>n2`). */
  latency = new Map()
  #lines = new Set()
  #doors = []
  #nameOf

  /** `nameOf` maps a hex member id to the member's name, or to undefined if it is unknown. */
  constructor(nameOf) {
    this.#nameOf = nameOf
  }

  /** Starts a proxy on `port` for the member `to`, whose server listens on `targetPort`. */
  async open(to, host, port, targetPort) {
    const proxy = createServer((caller) => this.#join(caller, connect(targetPort, host), to))
    await once(proxy.listen(port, host), 'listening')
    this.#doors.push(proxy)
  }

  cut(cuts) {
    this.cuts = new Set(cuts)
    for (const line of this.#lines) line.flow()
  }

  /** Closes all of a member's connections and discards their buffered data, as when its process exits. */
  drop(name) {
    for (const line of [...this.#lines]) if (line.from === name || line.to === name) line.end()
  }

  close() {
    for (const line of [...this.#lines]) line.end()
    for (const proxy of this.#doors) proxy.close()
  }

  #join(caller, callee, to) {
    let callerName
    const flushForward = this.#pump(caller, callee, (first) => {
      if (callerName === undefined) {
        callerName = this.#nameOf(/x-server-from: ([0-9a-f]+)/i.exec(first.toString('latin1'))?.[1])
        if (this.cuts.has(`${callerName}>${to}`) || this.cuts.has(`${to}>${callerName}`)) end()
      }
      return [callerName, to]
    })
    const flushBackward = this.#pump(callee, caller, () => [to, callerName])
    const end = () => {
      caller.destroy()
      callee.destroy()
      this.#lines.delete(line)
    }
    const line = {
      get from() {
        return callerName
      },
      to,
      end,
      flow: () => {
        flushForward()
        flushBackward()
      },
    }
    this.#lines.add(line)
    for (const socket of [caller, callee]) socket.on('error', end).on('close', end)
  }

  /**
   * Forwards data from `source` to `sink`, buffering it while that direction is cut. Returns a function to call when
   * the cuts change.
   */
  #pump(source, sink, directionOf) {
    const held = []
    /** @type {string[] | null} */
    let direction = null
    let writes = Promise.resolve()
    const flow = () => {
      // A caller that does not identify itself is only asking for the version, and is never cut off.
      if (direction !== null && this.cuts.has(direction.join('>'))) return
      const due = Date.now() + (this.latency.get(direction?.join('>')) ?? 0)
      for (const bytes of held.splice(0)) writes = writes.then(() => writeWhenDue(sink, bytes, due))
    }
    source.on('data', (bytes) => {
      direction = directionOf(bytes)
      held.push(bytes)
      flow()
    })
    return flow
  }
}

async function writeWhenDue(sink, bytes, due) {
  const wait = due - Date.now()
  if (wait > 0) await sleep(wait)
  if (!sink.destroyed) sink.write(bytes)
}
