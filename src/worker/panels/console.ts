import type { TerminalLine } from '../../sim/script/terminal.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { normalizeHostPort } from '../../etcd/etcdctl/peer-urls.ts'
import type { ConsoleLine, ConsoleView, RequestLifecycleStep } from '../../model/panels/console.ts'
import type { Name } from '../../model/name.ts'
import { comparePos, type Pos, posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import { ConsoleTranscript } from '../console/console-timeline.ts'
import type { RunWithPosition } from '../query-handler.ts'
import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'
import { RequestLife } from '../run/request-life.ts'

const MAX_LINES = 300

/** Builds the terminal's contents as of a position, excluding later output and other branches of the run. */
export function buildConsoleView({ run, at }: RunWithPosition, { members }: Simulation): ConsoleView {
  const known = ConsoleTranscript.of(run).linesUpTo(at)
  const isPast = (pos: Pos | null): boolean => pos !== null && comparePos(pos, at) <= 0
  const shown = known.flatMap((line, number) =>
    isPast(line.typedAt) && !isPast(line.readAt) ? [{ line, view: lineAt(line, number, isPast) }] : [],
  )
  const front = shown.find(
    ({ line, view }) =>
      !line.apart && !isPast(line.backgroundSince) && view.startedAt !== null && view.endedAt === null,
  )
  const next = front === undefined ? 'command' : front.view.state === 'reads' ? 'input' : 'waits'
  return {
    lines: shown.slice(-MAX_LINES).map(({ view }) => view),
    next,
    foreground: front?.view.number ?? null,
    endpoints: members.flatMap(({ name, identity }) =>
      identity.clientURLs.map((url) => ({ member: name, address: normalizeHostPort(url) })),
    ),
  }
}

function lineAt(line: TerminalLine, number: number, isPast: (pos: Pos | null) => boolean): ConsoleLine {
  const { text, typedAt, requests } = line
  const startedAt = isPast(line.startedAt) ? line.startedAt : null
  const endedAt = isPast(line.endedAt) ? line.endedAt : null
  const phase = line.phases.findLast(({ pos }) => isPast(pos))
  const state = startedAt === null ? 'queues' : endedAt !== null ? 'ended' : (phase?.does ?? 'waits')
  const pieces: { to: 'out' | 'err' | 'in'; text: string }[] = []
  for (const piece of line.pieces) {
    if (!isPast(piece.pos)) break
    const last = pieces.at(-1)
    if (last?.to === piece.to) last.text += piece.text
    else pieces.push({ to: piece.to, text: piece.text })
  }
  const exit = endedAt === null ? null : line.exit
  return {
    number,
    text,
    typedAt,
    startedAt,
    endedAt,
    state,
    exit,
    pieces,
    sendsRequest: startedAt !== null && requests.length > 0,
    target: contactedMember(line, isPast),
  }
}

function contactedMember({ asked }: TerminalLine, isPast: (pos: Pos | null) => boolean): Name | null {
  const now = new Map(asked.filter(({ pos }) => isPast(pos)).map(({ request, to }) => [request, to]))
  const names = [...new Set(now.values())]
  return names.length === 1 ? (names[0] ?? null) : null
}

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
  const lives = line.requests.slice(0, MAX_REQUESTS).map((request) => new RequestLife(request))
  const end = line.endedAt !== null && comparePos(line.endedAt, to) < 0 ? line.endedAt : to
  run.forEachEvent({ at: (line.startedAt ?? line.typedAt).at, seq: 0 }, end, (event) => {
    for (const life of lives) life.observe(event)
  })
  return lives
    .flatMap(listSteps)
    .sort((a, b) => comparePos(a.pos, b.pos) || STAGES.indexOf(a.stage) - STAGES.indexOf(b.stage))
    .slice(0, MAX_STEPS)
}

/** The stages whose step names the log index. */
const ENTRY_STAGES: readonly RequestLifecycleStep['stage'][] = ['appended', 'stored', 'committed', 'applied']

/** Lists the stages of a request until its client is done. */
function listSteps(life: RequestLife): readonly RequestLifecycleStep[] {
  const { request, entry } = life
  const server = life.find('client-sent')?.to
  if (server === undefined) return []
  const [sent, answered] = ['ClientRequest', 'ClientReply'].map((wanted) =>
    life.find('sent', ({ type }) => type === wanted),
  )
  const committed = life.find('committed', ({ member }) => member === entry?.leader)
  const doneId = life.find('client-done')?.id ?? Infinity

  const toStage = (event: TraceEvent): [RequestLifecycleStep['stage'], at: Name, other?: Name] | null => {
    switch (event.kind) {
      case 'sent':
        if (event === sent) return ['sent', event.from, event.to]
        if (event === answered) return ['answered', event.from, event.to]
        return event.type === 'MsgProp' ? ['forwarded', event.from, event.to] : null
      case 'received':
        return ['taken', event.to, event.from]
      case 'dropped':
        return ['lost', event.from, event.to]
      case 'appended':
        return ['appended', event.member]
      case 'synced':
        return event.id < (committed?.id ?? Infinity) ? ['stored', event.member] : null
      case 'committed':
        return event === committed ? ['committed', event.member] : null
      case 'applied':
        return event.member === server ? ['applied', event.member] : null
      case 'read-index':
        return [event.stage === 'asked' ? 'read-asked' : 'read-confirmed', event.member]
      case 'stream-response':
        return event.text === '' ? null : ['heard', event.client, server]
      case 'client-done':
        return [doneStage(event), event.client, server]
      default:
        return null
    }
  }
  return life.events.flatMap((event) => {
    const found = event.id <= doneId ? toStage(event) : null
    if (found === null) return []
    const [stage, at, other = ''] = found
    const index = entry !== null && ENTRY_STAGES.includes(stage) ? entry.index : 0
    const message = event.kind === 'sent' ? event.msg : 0
    return [{ stage, at, other, index, pos: { at: event.at, seq: event.seq }, message, request }]
  })
}

/** After a timeout or a lost connection the outcome is unknown, because the request may have reached a member. */
function doneStage({ status }: TraceEventOf<'client-done'>): RequestLifecycleStep['stage'] {
  return status === 'ok' ? 'done' : status === 'timeout' || status === 'lost' ? 'unknown' : 'failed'
}
