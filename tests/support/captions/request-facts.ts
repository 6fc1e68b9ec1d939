/**
 * Checks what a caption's facts say became of a request, against the displayed logs and the run's requests, replies and appends.
 * A request's `status` is never among its evidence.
 */
import type { TraceEvent, TraceEventOf } from '../../../src/model/events/trace.ts'
import type { MemberView } from '../../../src/model/frames/world.ts'
import type { TermAndIndex } from '../../../src/model/raft-state.ts'
import type { CaptionFacts } from '../../../src/web/ui/captions/frame-caption.ts'
import type { PageSample } from './random-play.tsx'
import { isFateTrue } from './request-causes.ts'
import { termAt } from './world-checks.ts'

interface Request {
  readonly sent: TraceEventOf<'client-sent'>
  readonly done: TraceEventOf<'client-done'> | undefined
  /** `id` is the trace ID of the append. `isReused` is set if another entry later got the same index and term. */
  readonly entries: readonly (TermAndIndex & { readonly id: number; readonly isReused: boolean })[]
}

interface Evidence {
  readonly members: readonly MemberView[]
  readonly history: readonly TraceEvent[]
  readonly requests: readonly Request[]
}

type LostWrites = NonNullable<TraceEventOf<'outage-ended'>['lost']>
type Predicate = (request: Request, evidence: Evidence) => boolean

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

/** A member answered a read with a revision before that of a write of the key that was already acknowledged. */
const isStaleRead: Predicate = ({ sent: { id, what }, done: read }, { requests }) =>
  what.verb === 'get' &&
  read?.status === 'ok' &&
  requests.some(
    ({ done }) =>
      done?.status === 'ok' &&
      done.id < id &&
      done.revision > read.revision &&
      (done.what.verb === 'put' ? done.what.key === what.key : ['del', 'txn'].includes(done.what.verb)),
  )

/** The request has all of the properties, and at least `count` requests have the first. */
type Demand = readonly [{ readonly request: number; readonly count?: number }, Predicate, ...Predicate[]]

function demandLoss(lost: LostWrites): Demand {
  return [
    lost,
    isLost,
    { 'never-appended': isInNoLog, uncommitted: isSuperseded, acknowledged: isAcknowledged }[lost.why],
  ]
}

function listDemands(facts: CaptionFacts): readonly Demand[] {
  if (facts.kind === 'request') {
    const { obstacle, action } = facts
    if (obstacle.kind === 'overwritten') return [[facts, isWaiting, isSuperseded]]
    if (obstacle.kind === 'leader-changed') return [[facts, isWaiting, (...args) => !isInNoLog(...args)]]
    const isUnlogged =
      obstacle.kind === 'proposal-lost' || (obstacle.kind === 'no-leader' && action === 'write')
    return isUnlogged ? [[facts, isWaiting, isInNoLog]] : []
  }
  if (facts.kind !== 'milestone') return []
  const { event, summary } = facts
  switch (event.kind) {
    case 'write-lost':
      return [demandLoss(event)]
    case 'write-committed':
      return [[event, isCommitted, isUnanswered]]
    case 'outage-ended': {
      const { lost, survived } = event
      const late = survived?.isLate === true ? [isUnanswered] : []
      return [
        ...(lost ? [demandLoss(lost)] : []),
        ...(survived ? [[survived, hasSurvived, ...late] as const] : []),
      ]
    }
    case 'client-done':
      if (summary?.kind === 'lostWriteDone') return [[event, isLost]]
      return summary?.kind === 'readDone' && summary.verdict.kind === 'stale' ? [[event, isStaleRead]] : []
    default:
      return []
  }
}

export function areVerdictsTrue({
  caption: { facts, event },
  world: { members },
  listHistory,
}: PageSample): boolean {
  if (event?.kind === 'outage-ended' && findOutageEnd({ members, history: listHistory() }) < 0) return false
  if (facts.kind === 'request' && !isFateTrue(facts.request, facts.obstacle, listHistory)) return false
  const demands = listDemands(facts)
  if (demands.length === 0) return true
  const history = listHistory()
  const evidence = { members, history, requests: listRequests(history) }
  return demands.every(([{ request, count = 1 }, shared, ...own]) => {
    const found = evidence.requests.filter((one) => one.sent.isForeground && shared(one, evidence))
    return (
      found.length >= count &&
      found.some((one) => one.sent.request === request && own.every((holds) => holds(one, evidence)))
    )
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
