import type { LogPoint } from '../../model/pb/raft-state.ts'
import { assertNever } from '../../base/assert.ts'
import type { AskedRequest } from '../../model/story/moment.ts'
import { commandText } from '../../model/input/command-text.ts'
import { isTelling } from '../../model/events/telling.ts'
import type { TraceEvent, TraceKind, TraceOf } from '../../model/events/trace.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** What a run told so far, sorted so that a claim finds its part at once. Grows with the run; never goes back. */
export class TraceIndex {
  private seen: number
  private readonly kinds = new Map<TraceKind, TraceEvent[]>()
  private readonly requests = new Map<number, AskedRequest & { readonly command: string }>()
  private readonly writes = new Map<string, LogPoint>()
  private readonly flying = new Map<number, TraceOf<'sent'>>()
  /** By the words that were asked for: the request that begins so, and was sent last. */
  private readonly last = new Map<string, number | null>()

  /** `from`: the trace id of the first event that counts. */
  constructor(from = 0) {
    this.seen = from
  }

  /** Takes what is new. */
  observe(sim: Simulation): void {
    const { length } = sim.trace
    if (length === this.seen) return
    for (const event of sim.trace.range(this.seen, length)) this.add(event)
    this.seen = length
  }

  of<K extends TraceKind>(kind: K): readonly TraceOf<K>[] {
    return (this.kinds.get(kind) ?? []) as readonly TraceEvent[] as readonly TraceOf<K>[]
  }

  asked(command: string): readonly AskedRequest[] {
    return [...this.requests.values()].filter((one) => beginsSo(one.command, command))
  }

  /** Asked again and again, of runs with thousands of requests: it is looked for once, and then kept. */
  newest(command: string): AskedRequest | null {
    if (!this.last.has(command)) {
      const found = [...this.requests].findLast(([, one]) => beginsSo(one.command, command))
      this.last.set(command, found?.[0] ?? null)
    }
    return this.requests.get(this.last.get(command) ?? -1) ?? null
  }

  get underway(): readonly TraceOf<'sent'>[] {
    return [...this.flying.values()]
  }

  entry(write: string): LogPoint | null {
    return this.writes.get(write) ?? null
  }

  private add(event: TraceEvent): void {
    if (!isTelling(event)) return
    const list = this.kinds.get(event.kind)
    if (list === undefined) this.kinds.set(event.kind, [event])
    else list.push(event)
    if (event.kind === 'sent') this.flying.set(event.msg, event)
    if (event.kind === 'received' || event.kind === 'dropped') this.flying.delete(event.msg)
    if (event.kind === 'client-sent' || event.kind === 'client-heard' || event.kind === 'client-done')
      this.client(event)
    if (event.kind !== 'appended') return
    for (const { kind, key, value, term, index } of event.entries) {
      if (kind === 'put') this.writes.set(`${key}=${value}`, { term, index })
      if (kind === 'delete') this.writes.set(`del ${key}`, { term, index })
    }
  }

  private client(event: TraceOf<'client-sent' | 'client-heard' | 'client-done'>): void {
    const { request } = event
    const asked = this.requests.get(request)
    switch (event.kind) {
      case 'client-sent': {
        const { client, to, id, at, what } = event
        const command = commandText(what)
        const open = {
          status: 'waiting',
          text: '',
          value: null,
          revision: 0,
          doneAt: null,
          heard: [],
        } as const
        this.requests.set(request, { command, client, to, id, sentAt: at, ...open })
        for (const words of this.last.keys()) if (beginsSo(command, words)) this.last.set(words, request)
        return
      }
      case 'client-heard':
        // A stream's first answer says only that it is open.
        if (asked !== undefined && event.text !== '')
          this.requests.set(request, { ...asked, heard: [...asked.heard, event.text] })
        return
      case 'client-done': {
        const { status, text, value, revision, at } = event
        if (asked !== undefined)
          this.requests.set(request, { ...asked, status, text, value, revision, doneAt: at })
        return
      }
      default:
        return assertNever(event)
    }
  }
}

function beginsSo(command: string, words: string): boolean {
  return words === '' || `${command} `.startsWith(`${words.replace(/^compact /, 'compaction ')} `)
}
