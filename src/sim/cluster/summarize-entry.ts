import type { TermAndIndex } from '../../model/raft-state.ts'
import { ID_NONE } from '../../base/id64.ts'
import type { Entry } from '../../etcd/pb/raftpb.ts'
import type { EntrySummary } from '../../model/events/entry-summary.ts'
import type { TraceEventOf } from '../../model/events/trace.ts'
import { summarizeEntryPayload, extractRequestId } from '../../etcd/server/payload.ts'
import type { SimClusterState } from './cluster-state.ts'
import { createMemberNameResolver } from './raft-trace.ts'
import { findClientRequest } from './clients/request-outcomes.ts'
import type { TraceLog } from './trace-log.ts'

/** Describes an appended entry for the trace, including the client request that caused it. */
export function summarizeEntry(cluster: SimClusterState, entry: Entry): EntrySummary {
  const facts = summarizeEntryPayload(
    entry,
    createMemberNameResolver((id) => cluster.resolveId(id)),
  )
  const request = findEntryRequest(cluster, entry)
  const client = request === 0 ? undefined : findClientRequest(cluster, request)?.client
  return client === undefined ? facts : { ...facts, asked: { client, request } }
}

/**
 * Finds an entry's client request through the member waiting on it or, if the client gave up, the MsgProp that carried
 * it. 0 if none.
 */
function findEntryRequest({ members, trace, cause }: SimClusterState, { data, type }: Entry): number {
  const id = extractRequestId(data, type)
  if (id === ID_NONE) return 0
  for (const { server } of members) {
    const pending = server?.pending.get(id)
    if (pending !== undefined) return pending.kind === 'client' ? pending.request : 0
  }
  const received = trace.get(cause)
  if (received?.kind !== 'received' || received.type !== 'MsgProp') return 0
  const sent = trace.get(received.sent)
  return sent?.kind === 'sent' ? sent.request : 0
}

/**
 * Looks up the descriptions that were traced when a leader appended these entries. Omits those evicted from the trace.
 */
export function findTracedEntrySummaries(
  trace: TraceLog,
  entries: readonly Entry[],
): readonly EntrySummary[] {
  const wanted = new Set(entries.map(({ index, term }) => `${index} ${term}`))
  const found: EntrySummary[] = []
  const commits: TraceEventOf<'committed'>[] = []
  for (let id = trace.length - 1; id >= trace.firstRetainedId && found.length < wanted.size; id--) {
    const event = trace.at(id)
    if (event.kind === 'committed' && event.leads) commits.push(event)
    if (event.kind !== 'appended') continue
    for (const entry of event.entries)
      if (wanted.has(`${entry.index} ${entry.term}`))
        found.push(commits.some((one) => commitCovers(one, entry)) ? { ...entry, committed: true } : entry)
  }
  return found.sort((a, b) => a.index - b.index)
}

function commitCovers({ from, to, runs }: TraceEventOf<'committed'>, { index, term }: TermAndIndex): boolean {
  return from <= index && index <= to && runs.findLast((run) => run.index <= index)?.term === term
}
