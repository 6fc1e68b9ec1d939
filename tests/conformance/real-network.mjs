import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'

/**
 * The network between real etcd servers: each listens behind a door of ours, so that directions can be cut and slowed down. As with
 * TCP, nobody connects through a cut, and what is sent into one waits until it is mended, or until one side gives the connection up.
 */
export class RealNetwork {
  /** Directions that are cut, `n1>n2`. */
  cuts = new Set()
  /** Milliseconds that a direction takes, by `n1>n2`. */
  latency = new Map()
  #lines = new Set()
  #doors = []
  #nameOf

  /** `nameOf(id)`: the member with this id in hex, undefined when there is none. */
  constructor(nameOf) {
    this.#nameOf = nameOf
  }

  /** Whoever calls `port` reaches `to`, which listens at `behind`. */
  async open(to, host, port, behind) {
    const door = createServer((caller) => this.#join(caller, connect(behind, host), to))
    await once(door.listen(port, host), 'listening')
    this.#doors.push(door)
  }

  cut(cuts) {
    this.cuts = new Set(cuts)
    for (const line of this.#lines) line.flow()
  }

  /** Its process is gone, and with it what it had under way. */
  drop(name) {
    for (const line of [...this.#lines]) if (line.from === name || line.to === name) line.end()
  }

  close() {
    for (const line of [...this.#lines]) line.end()
    for (const door of this.#doors) door.close()
  }

  #join(caller, callee, to) {
    let known
    const there = this.#pump(caller, callee, (first) => {
      if (known === undefined) {
        known = this.#nameOf(/x-server-from: ([0-9a-f]+)/i.exec(first.toString('latin1'))?.[1])
        if (this.cuts.has(`${known}>${to}`) || this.cuts.has(`${to}>${known}`)) end()
      }
      return [known, to]
    })
    const back = this.#pump(callee, caller, () => [to, known])
    const end = () => {
      caller.destroy()
      callee.destroy()
      this.#lines.delete(line)
    }
    const line = {
      get from() {
        return known
      },
      to,
      end,
      flow: () => {
        there()
        back()
      },
    }
    this.#lines.add(line)
    for (const socket of [caller, callee]) socket.on('error', end).on('close', end)
  }

  /** Hands on what `source` says, unless its direction is cut; gives what does so again when that may have changed. */
  #pump(source, sink, directionOf) {
    const held = []
    /** @type {string[] | null} */
    let direction = null
    let said = Promise.resolve()
    const flow = () => {
      // Who does not say its name only asks for a version.
      if (direction !== null && this.cuts.has(direction.join('>'))) return
      const due = Date.now() + (this.latency.get(direction?.join('>')) ?? 0)
      for (const bytes of held.splice(0)) said = said.then(() => say(sink, bytes, due))
    }
    source.on('data', (bytes) => {
      direction = directionOf(bytes)
      held.push(bytes)
      flow()
    })
    return flow
  }
}

async function say(sink, bytes, due) {
  const wait = due - Date.now()
  if (wait > 0) await sleep(wait)
  if (!sink.destroyed) sink.write(bytes)
}
