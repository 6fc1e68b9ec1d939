import type { TraceEvent, TraceEventKind, TraceEventOf } from '../../model/events/trace.ts'
import type { Name } from '../../model/name.ts'
import type { TermAndIndex } from '../../model/raft-state.ts'
import { findLastEvent, type PastEvents } from '../explain/explain-context.ts'
import { comparePos, posAtEndOfInstant } from '../../model/position.ts'
import type { WriteStage } from '../../model/panels/write-stages.ts'
import type { RunWithPosition } from './run-at-moment.ts'

/** How far past the playhead a write is followed, in simulated microseconds. This outlasts a client's default timeout. */
const HORIZON_MICROS = 8_000_000

/** Returns the stages of a client's write in order, including future ones. Empty if the request is unknown. */
export function buildWriteStages({ run, at }: RunWithPosition, request: number): readonly WriteStage[] {
  // If the request has been evicted from the trace at the playhead, the run is replayed from when it was sent.
  for (const from of [at.at, run.history.requestTimes.get(request) ?? 0]) {
    const { trace } = run.peek(posAtEndOfInstant(from + HORIZON_MICROS))
    const sent = findLastEvent(trace, 'client-sent', (event) => event.request === request)
    if (sent !== null && sent.id >= trace.firstRetainedId) return followRequest(trace, sent)
  }
  return []
}

function followRequest(trace: PastEvents, sent: TraceEventOf<'client-sent'>): readonly WriteStage[] {
  const { request } = sent
  const appended = findNext(trace, sent, 'appended', ({ entries }) =>
    entries.some(({ asked }) => asked?.request === request),
  )
  const summary = appended?.entries.find(({ asked }) => asked?.request === request)
  const entry = summary === undefined ? null : { index: summary.index, term: summary.term }
  const done = findNext(trace, sent, 'client-done', (event) => event.request === request)
  const stages = [
    ...toStage('sent', sent, null, sent.to),
    ...(appended === undefined || entry === null ? [] : followEntry(trace, appended, entry)),
    ...toStage(done?.status === 'ok' ? 'answered' : 'failed', done, entry, sent.to),
  ].sort((a, b) => comparePos(a.pos, b.pos))
  const last = stages.at(-1) as WriteStage
  const replaced = stages.find(({ stage }) => stage === 'replaced')
  if (replaced !== undefined) return [...stages.filter((one) => one !== replaced), replaced]
  if (stages.some(({ stage }) => stage === 'committed')) return stages
  return [...stages, { ...last, stage: entry === null ? 'unlogged' : 'pending' }]
}

function followEntry(
  trace: PastEvents,
  appended: TraceEventOf<'appended'>,
  entry: TermAndIndex,
): readonly WriteStage[] {
  const { index, term } = entry
  const leader = appended.member
  // Only the leader that created the entry replicates it in its term.
  const ack = findNext(
    trace,
    appended,
    'sent',
    (m) => m.type === 'MsgAppResp' && !m.reject && m.term === term && m.index >= index,
  )
  const crash = findNext(trace, appended, 'crashed', ({ member }) => member === leader)
  const synced = findNext(
    trace,
    appended,
    'synced',
    ({ member, durable }) => member === leader && durable >= index,
  )
  const logged = [
    ...toStage('appended', appended, entry),
    ...toStage('synced', (synced?.id ?? 0) < (crash?.id ?? Infinity) ? synced : undefined, entry),
    ...toStage('acknowledged', ack, entry, ack?.from),
  ]
  const committed = findNext(trace, appended, 'committed', ({ leads, to }) => leads && to >= index)
  if (committed === undefined) return logged
  if (committed.runs.findLast((run) => run.index <= index)?.term !== term) {
    const truncated = findNext(
      trace,
      committed,
      'truncated',
      ({ member, from }) => member === leader && from <= index,
    )
    return [...logged, ...toStage('replaced', truncated ?? committed, entry)]
  }
  const { member } = committed
  const applied = findNext(
    trace,
    appended,
    'applied',
    (event) => event.member === member && event.index === index,
  )
  // A snapshot commits the backend too.
  const [stored] = (['db-committed', 'snapshot-saved'] as const)
    .flatMap(
      (kind) =>
        findNext(trace, committed, kind, (event) => event.member === member && event.index >= index) ?? [],
    )
    .sort(comparePos)
  const revision = applied?.change === undefined ? {} : { revision: applied.revision }
  return [
    ...logged,
    ...toStage('committed', committed, entry),
    ...toStage('applied', applied, entry).map((stage) => ({ ...stage, ...revision })),
    ...toStage('stored', stored, entry),
  ]
}

/** Returns a list with the stage, or an empty one if its event never happened. */
function toStage(
  stage: WriteStage['stage'],
  event: TraceEvent | undefined,
  entry: TermAndIndex | null,
  member: Name = event !== undefined && 'member' in event ? event.member : '',
): readonly WriteStage[] {
  return event === undefined ? [] : [{ stage, pos: { at: event.at, seq: event.seq }, member, entry }]
}

function findNext<K extends TraceEventKind>(
  trace: PastEvents,
  after: TraceEvent,
  kind: K,
  matches: (event: TraceEventOf<K>) => boolean,
): TraceEventOf<K> | undefined {
  for (let id = after.id + 1; id < trace.length; id++) {
    const event = trace.at(id)
    if (event.kind === kind && matches(event as TraceEventOf<K>)) return event as TraceEventOf<K>
  }
  return undefined
}
