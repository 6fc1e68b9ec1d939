import { inCluster, info } from '../server-log-line.ts'
import { hexOf, type Id64, ID_NONE } from '../../../base/id64.ts'
import { NO_BYTES } from '../../../base/bytes.ts'
import { ok, refuse, type Result } from '../../../base/result.ts'
import { encodeMember } from '../../../model/pb/membership.ts'
import { decodeConfChange, encodeConfChange } from '../../../model/pb/raftpb-codec.ts'
import type { ConfChange, Entry, Snapshot } from '../../../model/pb/raftpb.ts'
import type { ServerOptions } from '../server-state.ts'
import type { Recovered } from './recover.ts'

/**
 * `--force-new-cluster` (etcd 3.4's restartAsStandaloneNode): what was not committed is dropped, and behind it the log gets, committed,
 * the removal of everybody else, durable at once. DIFF(etcd): a change of several members at once is passed over; etcd has none.
 */
export function standAlone(found: Recovered, { id, clusterId, etcd }: ServerOptions): Result<Recovered> {
  const { wal, snapshot, backend } = found
  const last = found.entries.at(-1)?.index ?? 0
  const end = Math.max(last, snapshot?.metadata.index ?? 0)
  if (backend.consistentIndex > end && !etcd.has('rescue-trusts-the-db')) {
    const problem = `adjusted commit index ${backend.consistentIndex} exceeds the last WAL entry index ${end}`
    return refuse(`discovery failed: ${problem}`)
  }
  const known = etcd.has('rescue-drops-applied') ? 0 : Math.min(backend.consistentIndex, last)
  const hardState = { ...found.hardState, commit: Math.max(found.hardState.commit, known) }
  const kept = found.entries.filter(({ index }) => index <= hardState.commit)
  const dropped = found.entries.length - kept.length
  const added = removals(idsIn(snapshot, kept, etcd.has('rescue-keeps-learners')), id).map(
    (change, place): Entry => {
      const index = hardState.commit + 1 + place
      return { type: 'EntryConfChange', term: hardState.term, index, data: encodeConfChange(change) }
    },
  )
  wal.save(null, added)
  wal.sync()
  const entries = [...kept, ...added]
  const commit = entries.at(-1)?.index ?? hardState.commit
  const lines = [...found.lines]
  if (dropped > 0) {
    const plain = `etcdserver: discarding ${dropped} uncommitted WAL entries`
    lines.push(info(plain, 'discarding uncommitted WAL entries', [['number-of-discarded-entries', dropped]]))
  }
  const plain = `etcdserver: forcing restart of member ${hexOf(id)} in cluster ${hexOf(clusterId)} at commit index ${commit}`
  lines.push(
    info(plain, 'forcing restart member', [...inCluster(hexOf(clusterId)), ['commit-index', commit]]),
  )
  return ok({ ...found, entries, hardState: { ...hardState, commit }, lines })
}

/** Members that the snapshot and the log know, ascending. `skipsLearners`: but for the snapshot's learners. */
function idsIn(
  snapshot: Snapshot | null,
  entries: readonly Entry[],
  skipsLearners: boolean,
): readonly Id64[] {
  const { voters = [], learners = [] } = snapshot?.metadata.confState ?? {}
  const ids = new Set<Id64>([...voters, ...(skipsLearners ? [] : learners)])
  for (const { type, data } of entries) {
    const change = type === 'EntryConfChange' ? decodeConfChange(data ?? NO_BYTES) : null
    if (change?.ok !== true) continue
    const { nodeId } = change.value
    if (change.value.type === 'ConfChangeRemoveNode') ids.delete(nodeId)
    else if (change.value.type !== 'ConfChangeUpdateNode') ids.add(nodeId)
  }
  return [...ids].sort()
}

function removals(ids: readonly Id64[], self: Id64): readonly ConfChange[] {
  const changes = ids
    .filter((id) => id !== self)
    .map((nodeId): ConfChange => ({ id: ID_NONE, type: 'ConfChangeRemoveNode', nodeId, context: null }))
  if (ids.includes(self)) return changes
  const urls = ['http://localhost:2380']
  const context = encodeMember({ id: self, name: '', peerURLs: urls, clientURLs: [], isLearner: false })
  return [...changes, { id: ID_NONE, type: 'ConfChangeAddNode', nodeId: self, context }]
}
