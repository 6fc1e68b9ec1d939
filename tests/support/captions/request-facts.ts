/**
 * Checks what a caption says became of a request, against the displayed logs and the run's requests, replies and appends.
 * It reads none of the page's own verdicts: not a request's `status`, nor the events of `write-fates.ts`.
 */
import { codeTextPart, formatClientCommand } from '../../../src/i18n/text-part.ts'
import { abridge } from '../../../src/model/events/abridge.ts'
import type { TraceEvent, TraceEventOf } from '../../../src/model/events/trace.ts'
import type { MemberView } from '../../../src/model/frames/world.ts'
import type { TermAndIndex } from '../../../src/model/raft-state.ts'
import { termAt } from './claims.ts'
import type { PageSample } from './random-play.tsx'

interface Request {
  readonly sent: TraceEventOf<'client-sent'>
  readonly done: TraceEventOf<'client-done'> | undefined
  /** `id` is the trace ID of the append. `isReused` is set if another entry later got the same index and term. */
  readonly entries: readonly (TermAndIndex & { readonly id: number; readonly isReused: boolean })[]
}

interface Evidence {
  readonly text: string
  readonly members: readonly MemberView[]
  readonly history: readonly TraceEvent[]
  readonly requests: readonly Request[]
}

type Predicate = (request: Request, evidence: Evidence) => boolean

/** The headline of several writes names none of them. */
const isNamed: Predicate = ({ sent }, { text }) =>
  /^[^.]*\d+ (?:of your )?writes [^.]*\.$/.test(text) ||
  text.includes(codeTextPart(formatClientCommand(abridge(sent.what))).text)
const isWaiting: Predicate = ({ sent, done }) => done === undefined && sent.what.verb !== 'get'
const isAcknowledged: Predicate = ({ done }) => done?.status === 'ok'
const isUnanswered: Predicate = ({ done }) =>
  done !== undefined &&
  (done.status === 'timeout' || done.status === 'lost' || done.text === 'Error: interrupted')
const isInNoLog: Predicate = ({ entries }) => entries.length === 0

const isCommitted: Predicate = ({ entries }, { members, history }) =>
  entries.some(
    ({ index, term, isReused }) =>
      !isReused &&
      members.some((member) =>
        index < member.firstIndex
          ? history.findLast(
              (one): one is TraceEventOf<'applied'> => one.kind === 'applied' && one.index === index,
            )?.term === term
          : // A leader that crashes may forget its commit index.
            (member.commit >= index ||
              history.some(
                (one) => one.kind === 'committed' && one.leads && one.term === term && one.to >= index,
              )) &&
            termAt(member, index) === term,
      ),
  )

/** A member has committed an entry of a later term without the request, or no log has it any longer. */
const isSuperseded: Predicate = ({ entries }, { members }) =>
  entries.length > 0 &&
  entries.every(({ index, term, isReused }) => {
    const lacking = members.filter((member) => isReused || termAt(member, index) !== term)
    return (
      lacking.length === members.length ||
      lacking.some((member) => (termAt(member, member.commit) ?? 0) > term)
    )
  })

const isLost: Predicate = (...args) =>
  isInNoLog(...args) ? isUnanswered(...args) : isSuperseded(...args) && !isCommitted(...args)

const hasSurvived: Predicate = (request, evidence) =>
  isCommitted(request, evidence) && request.entries.some(({ id }) => id < findOutageEnd(evidence))

/** The named member answered a read with a revision before that of a write of the key that was already acknowledged. */
const isStaleRead: Predicate = ({ sent: { id, what, to }, done: read }, { text, requests }) =>
  what.verb === 'get' &&
  read?.status === 'ok' &&
  text.includes(to) &&
  requests.some(
    ({ done }) =>
      done?.status === 'ok' &&
      done.id < id &&
      done.revision > read.revision &&
      (done.what.verb === 'put' ? done.what.key === what.key : ['del', 'txn'].includes(done.what.verb)),
  )

/** Each pattern that matches needs a request with all of these properties, or as many as it has captured. */
const VERDICT_CLAIMS: readonly (readonly [RegExp, ...Predicate[]])[] = [
  [/^[^.:]* (?:is|are|was|were) lost(?: in this outage)?\./, isNamed, isLost],
  [/(\d+) of your writes \w+ lost/, isLost],
  [/never reached a log/, isNamed, isUnanswered, isInNoLog],
  [/not in the new leader’s log/, isNamed, isSuperseded, isLost],
  [/was acknowledged, but/, isNamed, isAcknowledged, isLost],
  [/committed after all/, isNamed, isUnanswered, isCommitted],
  [/survived the outage/, isNamed, hasSurvived],
  [/(?:(\d+) (?:others?|writes|of your writes) )?survived/, hasSurvived],
  [/never reached the leader/, isWaiting, isInNoLog],
  [/^Your (?:earlier )?write .* needs a leader first/, isWaiting, isInNoLog],
  [/A leader took it/, isWaiting, (...args) => !isInNoLog(...args)],
  [/has committed without it/, isWaiting, isSuperseded],
  [/(?<!log )(?:was|is) stale/, isStaleRead],
]

export function areVerdictsTrue({ caption: { text }, world: { members }, listHistory }: PageSample): boolean {
  const claims = VERDICT_CLAIMS.filter(([pattern]) => pattern.test(text))
  if (text.includes('outage') && findOutageEnd({ members, history: listHistory() }) < 0) return false
  if (claims.length === 0) return true
  const history = listHistory()
  const evidence = { text, members, history, requests: listRequests(history) }
  return claims.every(([pattern, ...predicates]) => {
    const found = evidence.requests.filter(
      (one) => one.sent.isForeground && predicates.every((holds) => holds(one, evidence)),
    )
    return found.length >= Number(pattern.exec(text)?.[1] ?? 1)
  })
}

function listRequests(history: readonly TraceEvent[]): readonly Request[] {
  const replies = history.filter((event) => event.kind === 'client-done')
  const appended = history.flatMap((event) =>
    event.kind === 'appended' && event.own ? event.entries.map((entry) => ({ ...entry, id: event.id })) : [],
  )
  const latest = new Map(appended.map(({ index, term, id }) => [`${index} ${term}`, id]))
  return history
    .filter((event) => event.kind === 'client-sent')
    .map((sent) => ({
      sent,
      done: replies.find(({ request }) => request === sent.request),
      entries: appended
        .filter(({ asked }) => asked?.request === sent.request)
        .map((entry) => ({ ...entry, isReused: latest.get(`${entry.index} ${entry.term}`) !== entry.id })),
    }))
}

/** Returns the trace ID of the last start of a member while crashes had left no majority, or -1. */
function findOutageEnd({ members, history }: Pick<Evidence, 'members' | 'history'>): number {
  const voters = members.filter(({ isVoter }) => isVoter)
  const up = new Set<string>()
  let [end, hasCrashed] = [-1, false]
  for (const event of history) {
    if (event.kind === 'crashed' || event.kind === 'stopped') {
      up.delete(event.member)
      hasCrashed = true
    } else if (event.kind === 'started') {
      if (hasCrashed && voters.filter(({ name }) => up.has(name)).length * 2 <= voters.length) end = event.id
      up.add(event.member)
    }
  }
  return end
}
