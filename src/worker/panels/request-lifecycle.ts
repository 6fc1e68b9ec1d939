import type { RequestLifecycleStep } from '../../model/panels/console.ts'
import { comparePos, posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'
import { ConsoleTranscript } from '../console/console-timeline.ts'
import type { RunWithPosition } from './run-at-moment.ts'

const MAX_REQUESTS = 9
const MAX_STEPS = 80
/** Sort order for stages within one simulation step, where the trace lists a reply before the apply that caused it. */
const STAGES: readonly RequestLifecycleStep['stage'][] = ['committed', 'applied', 'answered', 'done']

/** Returns the lifecycle of a command line's requests: each stage they went through, in order. */
export function buildRequestLifecycle(
  { run, at }: RunWithPosition,
  number: number,
  until: SimMicros,
): readonly RequestLifecycleStep[] {
  const to = comparePos(at, posAtEndOfInstant(until)) > 0 ? at : posAtEndOfInstant(until)
  const line = ConsoleTranscript.of(run).linesUpTo(to)[number]
  if (line === undefined || line.requests.length === 0) return []
  const wanted = line.requests.slice(0, MAX_REQUESTS)
  const trackers = new Map(wanted.map((request) => [request, new RequestTracker(request)]))
  const end = line.endedAt !== null && comparePos(line.endedAt, to) < 0 ? line.endedAt : to
  run.forEachEvent({ at: (line.startedAt ?? line.typedAt).at, seq: 0 }, end, (event) => {
    for (const tracker of trackers.values()) tracker.observe(event)
  })
  return [...trackers.values()]
    .flatMap(({ steps }) => steps)
    .sort((a, b) => comparePos(a.pos, b.pos) || STAGES.indexOf(a.stage) - STAGES.indexOf(b.stage))
    .slice(0, MAX_STEPS)
}

/** Follows one request through the trace by the events it caused. */
class RequestTracker {
  readonly steps: RequestLifecycleStep[] = []
  /** IDs of the events that the request caused. */
  private readonly caused = new Set<number>()
  private client = ''
  private server = ''
  private leader = ''
  private index = 0
  private readonly storedBy = new Set<string>()
  private committed = false
  private applied = false
  private answered = false
  private over = false

  constructor(private readonly request: number) {}

  observe(event: TraceEvent): void {
    if (this.over) return
    if (event.kind === 'client-sent' && event.request === this.request) {
      this.client = event.client
      this.server = event.to
      return
    }
    if (this.client === '') return
    const isOwn = event.kind === 'sent' && event.type === 'ClientRequest' && event.request === this.request
    const isCaused = isOwn || this.caused.has(event.cause)
    if (isCaused) this.caused.add(event.id)
    this.follow(event, isCaused)
  }

  private follow(event: TraceEvent, isCaused: boolean): void {
    switch (event.kind) {
      case 'received':
        if (isCaused && event.type === 'ClientRequest') this.add(event, 'taken', event.to, event.from)
        return
      case 'dropped':
        if (
          isCaused &&
          (event.type === 'ClientRequest' || event.type === 'ClientReply' || event.type === 'MsgProp')
        )
          this.add(event, 'lost', event.from, event.to)
        return
      case 'sent':
        return this.sent(event, isCaused)
      case 'appended':
        if (!isCaused || !event.own || this.index > 0) return
        this.leader = event.member
        this.index = event.first
        return this.add(event, 'appended', event.member, '')
      case 'synced':
        if (
          this.index === 0 ||
          this.committed ||
          event.durable < this.index ||
          this.storedBy.has(event.member)
        )
          return
        this.storedBy.add(event.member)
        return this.add(event, 'stored', event.member, '')
      case 'committed':
        if (this.index === 0 || this.committed || event.member !== this.leader || event.to < this.index)
          return
        this.committed = true
        return this.add(event, 'committed', event.member, '')
      case 'applied':
        if (this.index === 0 || this.applied || event.member !== this.server || event.index !== this.index)
          return
        this.applied = true
        return this.add(event, 'applied', event.member, '')
      case 'read-index':
        if (event.request !== this.request) return
        return this.add(event, event.stage === 'asked' ? 'read-asked' : 'read-confirmed', event.member, '')
      case 'stream-response':
        if (event.request !== this.request || event.text === '') return
        return this.add(event, 'heard', event.client, this.server)
      case 'client-done':
        if (event.request !== this.request) return
        this.over = true
        return this.add(event, doneStage(event), event.client, this.server)
      default:
        return
    }
  }

  private sent(event: TraceEventOf<'sent'>, isCaused: boolean): void {
    if (event.type === 'ClientRequest' && event.request === this.request && this.steps.length === 0)
      this.add(event, 'sent', event.from, event.to)
    if (isCaused && event.type === 'MsgProp') this.add(event, 'forwarded', event.from, event.to)
    if (event.type !== 'ClientReply' || event.request !== this.request || this.answered) return
    this.answered = true
    this.add(event, 'answered', event.from, event.to)
  }

  private add(event: TraceEvent, stage: RequestLifecycleStep['stage'], at: string, other: string): void {
    const { index, request } = this
    const isLogged = ['appended', 'stored', 'committed', 'applied'].includes(stage)
    this.steps.push({
      stage,
      at,
      other,
      index: isLogged ? index : 0,
      pos: { at: event.at, seq: event.seq },
      message: event.kind === 'sent' ? event.msg : 0,
      request,
    })
  }
}

/** After a timeout or a lost connection the outcome is unknown, because the request may have reached a member. */
function doneStage({ status }: TraceEventOf<'client-done'>): RequestLifecycleStep['stage'] {
  return status === 'ok' ? 'done' : status === 'timeout' || status === 'lost' ? 'unknown' : 'failed'
}
