import type { LogPoint } from '../../model/pb/raft-state.ts'
import { ID_NONE } from '../../base/id64.ts'
import type { Entry } from '../../model/pb/raftpb.ts'
import type { EntryFacts, TraceOf } from '../../model/events/trace.ts'
import { entryFacts, requestIdOf } from '../../etcd/server/payload.ts'
import type { Cluster } from './cluster.ts'
import { nameOfId } from './raft-trace.ts'
import { findRequest } from './requests.ts'
import type { TraceLog } from './trace-log.ts'

/** An entry that a leader appends, in the words of the trace: what it is, and who asked for it. */
export function tellEntry(cluster: Cluster, entry: Entry): EntryFacts {
  const facts = entryFacts(
    entry,
    nameOfId((id) => cluster.named(id)),
  )
  const request = requestBehind(cluster, entry)
  const client = request === 0 ? undefined : findRequest(cluster, request)?.client
  return client === undefined ? facts : { ...facts, asked: { client, request } }
}

/** By the member that waits for it; when the client gave up before, by the message that brought it here. */
function requestBehind({ members, trace, cause }: Cluster, { data, type }: Entry): number {
  const id = requestIdOf(data, type)
  if (id === ID_NONE) return 0
  for (const { server } of members) {
    const pending = server?.pending.get(id)
    if (pending !== undefined) return pending.kind === 'client' ? pending.request : 0
  }
  const brought = cause < trace.firstHeld ? null : trace.at(cause)
  if (brought?.kind !== 'received' || brought.type !== 'MsgProp' || brought.sent < trace.firstHeld) return 0
  const sent = trace.at(brought.sent)
  return sent.kind === 'sent' ? sent.request : 0
}

/** What was told of these entries when a leader appended them; without those that the trace no longer holds. */
export function toldEntries(trace: TraceLog, entries: readonly Entry[]): readonly EntryFacts[] {
  const wanted = new Set(entries.map(({ index, term }) => `${index} ${term}`))
  const found: EntryFacts[] = []
  const commits: TraceOf<'committed'>[] = []
  for (let id = trace.length - 1; id >= trace.firstHeld && found.length < wanted.size; id--) {
    const event = trace.at(id)
    if (event.kind === 'committed' && event.leads) commits.push(event)
    if (event.kind !== 'appended') continue
    for (const entry of event.entries)
      if (wanted.has(`${entry.index} ${entry.term}`))
        found.push(commits.some((one) => isIn(one, entry)) ? { ...entry, committed: true } : entry)
  }
  return found.sort((a, b) => a.index - b.index)
}

function isIn({ from, to, runs }: TraceOf<'committed'>, { index, term }: LogPoint): boolean {
  return from <= index && index <= to && runs.findLast((run) => run.index <= index)?.term === term
}
