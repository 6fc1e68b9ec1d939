/**
 * Checks the facts of a request's row and of its reply's caption against what its command printed, its exit code, and
 * whether it still runs. The patterns match only the terminal. `request-text.test.ts` has the words for these facts.
 */
import type { ReplyFinding } from '../../../src/model/events/reply.ts'
import type { TraceEvent } from '../../../src/model/events/trace.ts'
import type { ClientRequestView } from '../../../src/model/frames/world.ts'
import { awaitsRelease, isReadOnlyRequest, readsOneValue } from '../../../src/model/input/client-request.ts'
import { comparePos, type Pos } from '../../../src/model/position.ts'
import type { TerminalLine } from '../../../src/sim/script/terminal.ts'
import type { ConsoleRun } from './console-play.ts'

type Facts = Pick<
  ClientRequestView,
  'request' | 'what' | 'state' | 'value' | 'revision' | 'finding' | 'failure'
> &
  Partial<Pick<ClientRequestView, 'status' | 'responseCount' | 'eventCount'>>

/** The state of a request's command at one moment. */
interface Evidence {
  readonly command: string
  /** Both stdout and stderr. */
  readonly printed: string
  readonly exit: number | null
  /** Whether the request is the command's latest. Earlier ones only prepare it. */
  readonly isLatest: boolean
  /** Whether the facts are those of a row, and the command sends no other request. */
  readonly isOnlyRow: boolean
  readonly history: readonly TraceEvent[]
}

const READ_ONLY = /^(?:get|endpoint|\w+ (?:list|get|status|timetolive)|snapshot save)\b/
const WAS_INTERRUPTED = 130

const finds =
  (...kinds: readonly ReplyFinding['kind'][]) =>
  ({ finding }: Facts): boolean =>
    finding !== undefined && kinds.includes(finding.kind)
const findsNoKey = (facts: Facts): boolean =>
  finds('no-keys')(facts) || (readsOneValue(facts.what) && facts.value === null)
const listAlarms = ({ finding }: Facts) => (finding?.kind === 'alarms' ? finding.alarms : undefined)
/** Returns whether a finding makes a command fail, as an alarm does `endpoint health` and a follower `move-leader`. */
const impliesNonzeroExit = (facts: Facts): boolean =>
  finds('lease-expired', 'not-leader', 'no-leader')(facts) || (listAlarms(facts)?.length ?? 0) > 0

/** What the terminal shows when a command has ended, and what must then be true of its latest request. */
const RESULTS: readonly (readonly [command: RegExp, printed: RegExp, holds: (facts: Facts) => boolean])[] = [
  [/txn/, /^FAILURE/, finds('condition-failed')],
  [/txn/, /^SUCCESS/, ({ finding }) => finding === undefined],
  [
    /value\("missing"\)/,
    /^FAILURE/,
    ({ finding }) => finding?.kind === 'condition-failed' && finding.isKeyMissing,
  ],
  [/^del/, /^0\n/, finds('nothing-deleted')],
  [/^get(?!.*-w)/, /^$/, findsNoKey],
  [/^get empty/, /^empty\n\n$/, ({ value }) => value === ''],
  [/^get.*--count-only/, /"Count" : [1-9]/, (facts) => !findsNoKey(facts)],
  [/^alarm list/, /^$/, (facts) => listAlarms(facts)?.length === 0],
  [
    /^(?:alarm list|endpoint health(?!.*--cluster))/,
    /NOSPACE/,
    (facts) => listAlarms(facts)?.includes('NOSPACE') === true,
  ],
  [/^endpoint status(?!.*--cluster)/, /^[^\n]*no leader[^\n]*\n$/, finds('no-leader', 'alarms')],
  [/^move-leader/, /no leader endpoint given/, finds('not-leader', 'no-leader', 'alarms')],
  [/^auth status/, /Status: false/, finds('auth-off')],
  [/^auth status/, /Status: true/, finds('auth-on')],
  [/^lease (?:timetolive|keep-alive)/, /already expired|lease not found/, finds('lease-expired')],
  [
    /^lease keep-alive/,
    /expired or revoked/,
    (facts) => finds('lease-expired')(facts) || facts.failure === 'interrupted',
  ],
  [/^watch/, /watch (?:was|is) canceled/, ({ failure }) => failure !== 'interrupted'],
]

/** Returns what a command that has succeeded must have printed, if the facts have a number or a value. */
function findQuote({ what, finding, value, revision }: Facts, command: string): string {
  if (finding?.kind === 'lease-left' && command.startsWith('lease timetolive'))
    return `remaining(${finding.seconds}s)`
  if (finding?.kind === 'leases') return `found ${finding.count} leases`
  if (readsOneValue(what) && value !== null && /^get(?!.*-w)/.test(command)) return `\n${value}\n`
  return /^put.*-w json/.test(command) ? `"revision":${revision},` : ''
}

const CHECKS: Readonly<Record<string, (facts: Facts, evidence: Evidence) => boolean>> = {
  'is ongoing, but the command has ended': ({ state }, { exit }) => exit === null || state !== 'waiting',
  'is a success, but the command failed': (facts, { exit, isLatest, command, history }) =>
    // With --cluster, another endpoint's request has failed. Ctrl-C releases a lock with a request of its own.
    !isLatest ||
    !exit ||
    /--cluster|^(?:lock|elect)/.test(command) ||
    // Ctrl-C has interrupted the request to a slower endpoint.
    (exit === WAS_INTERRUPTED &&
      command.startsWith('endpoint') &&
      history.some((one) => one.kind === 'client-done' && one.failure === 'interrupted')) ||
    facts.state !== 'ok' ||
    impliesNonzeroExit(facts) ||
    facts.what.verb === 'watch',
  'is a failure, but the command succeeded': ({ state, failure }, { exit, isLatest }) =>
    !isLatest || exit !== 0 || (failure === undefined ? state === 'ok' : failure === 'interrupted'),
  'has ended, but the command still runs': ({ state }, { exit, isOnlyRow }) =>
    !isOnlyRow || exit !== null || state === 'waiting',
  'hides that the command waits for its turn': (
    { state, what, responseCount },
    { command, printed, exit, isLatest },
  ) =>
    responseCount === undefined ||
    !isLatest ||
    exit !== null ||
    printed !== '' ||
    !/^(?:lock|elect)(?!.*--listen)/.test(command) ||
    (state === 'waiting' && (responseCount === 0 || awaitsRelease(what))),
  'omits the result': (facts, { command, printed, exit, isLatest }) =>
    !isLatest ||
    exit === null ||
    exit === WAS_INTERRUPTED ||
    RESULTS.every(([typed, shown, holds]) => !typed.test(command) || !shown.test(printed) || holds(facts)),
  'quotes what was not printed': (facts, { command, printed, exit, isLatest }) =>
    !isLatest || exit !== 0 || printed.includes(findQuote(facts, command)),
  'miscounts the events': ({ state, eventCount }, { command, printed }) =>
    state !== 'waiting' ||
    eventCount === undefined ||
    !command.startsWith('watch') ||
    eventCount === printed.match(/^(?:PUT|DELETE)$/gm)?.length,
  'doubts the outcome of a read': ({ what, state }, { command }) =>
    !READ_ONLY.test(command) || !['timeout', 'lost'].includes(state) || isReadOnlyRequest(what),
  'counts as a read, but takes effect': ({ request, what }, { history }) =>
    !isReadOnlyRequest(what) || !createsRevision(request, history),
  'is saved, but changes nothing': ({ request, what, state, status }, { history }) =>
    !(status?.kind === 'committed' ? status.revision > 0 : state === 'ok' && what.verb === 'put') ||
    createsRevision(request, history),
}

/** Returns the contradictions, each as its kind and its details. */
export function listCommandContradictions({
  samples,
  history,
  lines,
}: ConsoleRun): readonly (readonly [string, string])[] {
  const sentAt = new Map(history.flatMap((one) => (one.kind === 'client-sent' ? [[one.request, one]] : [])))
  const check = (source: 'row' | 'reply', facts: Facts, pos: Pos) => {
    const line = lines.find(({ requests }) => requests.includes(facts.request))
    if (line === undefined) return []
    const sent = line.requests.filter((one) => sentAt.has(one) && comparePos(sentAt.get(one)!, pos) <= 0)
    const terminal = readTerminal(line, pos)
    const isOnlyRow = source === 'row' && line.requests.length === 1
    const evidence = { ...terminal, isLatest: sent.at(-1) === facts.request, isOnlyRow, history }
    return Object.keys(CHECKS)
      .filter((name) => !CHECKS[name]!(facts, evidence))
      .map(
        (name) =>
          [`the ${source} of ${facts.what.verb} ${name}`, JSON.stringify({ facts, terminal })] as const,
      )
  }
  return [
    ...samples.flatMap(({ world, pos }) =>
      world.clients
        .flatMap(({ requests }) => requests)
        // Within an instant, the command may not have seen the reply yet.
        .filter(({ doneAt, sentAt }) => doneAt !== pos.at && sentAt !== pos.at)
        .flatMap((request) => check('row', request, pos)),
    ),
    // Stepping shows the caption of any reply, and a command reacts to one within the same instant.
    ...history
      .filter((event) => event.kind === 'client-done')
      .flatMap(({ status, ...reply }) =>
        check('reply', { ...reply, state: status }, { at: reply.at, seq: Infinity }),
      ),
  ]
}

function readTerminal(
  { text, pieces, endedAt, exit }: TerminalLine,
  now: Pos,
): Pick<Evidence, 'command' | 'printed' | 'exit'> {
  const isPast = (pos: Pos | null): boolean => pos !== null && comparePos(pos, now) <= 0
  return {
    command: text.replace(/^(?:as \w+ )?etcdctl /, ''),
    printed: pieces.flatMap((piece) => (piece.to !== 'in' && isPast(piece.pos) ? piece.text : [])).join(''),
    exit: isPast(endedAt) ? exit : null,
  }
}

function createsRevision(request: number, history: readonly TraceEvent[]): boolean {
  const entries = history.flatMap((event) =>
    event.kind === 'appended' && event.own
      ? event.entries.filter(({ asked }) => asked?.request === request)
      : [],
  )
  return history.some(
    (event) =>
      event.kind === 'applied' &&
      event.change !== undefined &&
      entries.some(({ index, term }) => index === event.index && term === event.term),
  )
}
