import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'
import type { Name } from '../../model/name.ts'
import type { TermAndIndex } from '../../model/raft-state.ts'
import { findLastEvent } from '../explain/explain-context.ts'
import { comparePos, posAtEndOfInstant } from '../../model/position.ts'
import type { WriteStage } from '../../model/panels/write-stages.ts'
import type { RunWithPosition } from '../query-handler.ts'
import { RequestLife } from '../run/request-life.ts'

/** How far past the playhead a write is followed, in simulated microseconds. This outlasts a client's default timeout. */
const HORIZON_MICROS = 8_000_000

/** Returns the stages of a client's write in order, including future ones. Empty if the request is unknown. */
export function buildWriteStages({ run, at }: RunWithPosition, request: number): readonly WriteStage[] {
  // If the request has been evicted from the trace at the playhead, the run is replayed from when it was sent.
  for (const from of [at.at, run.history.requestTimes.get(request) ?? 0]) {
    const { trace } = run.peek(posAtEndOfInstant(from + HORIZON_MICROS))
    const sent = findLastEvent(trace, 'client-sent', (event) => event.request === request)
    if (sent === null || sent.id < trace.firstRetainedId) continue
    const life = new RequestLife(request)
    for (let id = sent.id; id < trace.length; id++) life.observe(trace.at(id))
    return listWriteStages(life, sent)
  }
  return []
}

function listWriteStages(life: RequestLife, sent: TraceEventOf<'client-sent'>): readonly WriteStage[] {
  const entry = life.entry && { index: life.entry.index, term: life.entry.term }
  const done = life.find('client-done')
  const stages = [
    ...toStage('sent', sent, null, sent.to),
    ...(entry === null ? [] : listEntryStages(life, entry)),
    ...toStage(done?.status === 'ok' ? 'answered' : 'failed', done, entry, sent.to),
  ].sort((a, b) => comparePos(a.pos, b.pos))
  const last = stages.at(-1) as WriteStage
  const replaced = stages.find(({ stage }) => stage === 'replaced')
  if (replaced !== undefined) return [...stages.filter((one) => one !== replaced), replaced]
  if (stages.some(({ stage }) => stage === 'committed')) return stages
  return [...stages, { ...last, stage: entry === null ? 'unlogged' : 'pending' }]
}

function listEntryStages(life: RequestLife, entry: TermAndIndex): readonly WriteStage[] {
  // Only the leader that created the entry replicates it in its term.
  const ack = life.find('sent', ({ type, term }) => type === 'MsgAppResp' && term === entry.term)
  const crashId = life.find('crashed')?.id ?? Infinity
  const synced = life.find('synced', ({ member, id }) => member === life.entry?.leader && id < crashId)
  const logged = [
    ...toStage('appended', life.find('appended'), entry),
    ...toStage('synced', synced, entry),
    ...toStage('acknowledged', ack, entry, ack?.from),
  ]
  const committed = life.find('committed', ({ leads }) => leads)
  if (committed === undefined) return logged
  if (life.isReplacedBy(committed)) {
    const truncated = life.find('truncated', ({ id }) => id > committed.id)
    return [...logged, ...toStage('replaced', truncated ?? committed, entry)]
  }
  const isOnCommitter = ({ member }: { readonly member: Name }): boolean => member === committed.member
  const applied = life.find('applied', isOnCommitter)
  // A snapshot commits the backend too.
  const [stored] = (['db-committed', 'snapshot-saved'] as const)
    .flatMap((kind) => life.find(kind, isOnCommitter) ?? [])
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
