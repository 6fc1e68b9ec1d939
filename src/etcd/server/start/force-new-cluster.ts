import { clusterIdLogFields, infoLogLine } from '../server-log-line.ts'
import { idToHex, type Id64, ID_NONE } from '../../../base/id64.ts'
import { EMPTY_BYTES } from '../../../base/bytes.ts'
import { ok, err, type Result } from '../../../base/result.ts'
import { encodeMember } from '../../pb/membership.ts'
import { decodeConfChange, encodeConfChange } from '../../pb/raftpb-codec.ts'
import type { ConfChange, Entry, Snapshot } from '../../pb/raftpb.ts'
import type { ServerOptions } from '../server-state.ts'
import type { RecoveredState } from './recover.ts'

/**
 * Implements `--force-new-cluster` (etcd 3.4's `restartAsStandaloneNode`): drops uncommitted entries, then durably
 * appends and commits the removal of all other members. DIFF(etcd): joint changes are ignored, since etcd has none.
 */
export function restartAsStandalone(
  recovered: RecoveredState,
  { id, clusterId, etcd }: ServerOptions,
): Result<RecoveredState> {
  const { wal, snapshot, backend } = recovered
  const last = recovered.entries.at(-1)?.index ?? 0
  const end = Math.max(last, snapshot?.metadata.index ?? 0)
  if (backend.consistentIndex > end && !etcd.has('force-new-cluster-trusts-db')) {
    const problem = `adjusted commit index ${backend.consistentIndex} exceeds the last WAL entry index ${end}`
    return err(`discovery failed: ${problem}`)
  }
  const known = etcd.has('force-new-cluster-drops-applied') ? 0 : Math.min(backend.consistentIndex, last)
  const hardState = { ...recovered.hardState, commit: Math.max(recovered.hardState.commit, known) }
  const kept = recovered.entries.filter(({ index }) => index <= hardState.commit)
  const dropped = recovered.entries.length - kept.length
  const ids = collectMemberIds(snapshot, kept, etcd.has('force-new-cluster-keeps-learners'))
  const others = collectMemberIds(snapshot, kept, false).filter((one) => one !== id)
  const forced = {
    removed: others.filter((one) => ids.includes(one)),
    keptLearners: others.filter((one) => !ids.includes(one)),
  }
  const added = buildRemovalChanges(ids, id).map((change, position): Entry => {
    const index = hardState.commit + 1 + position
    return { type: 'EntryConfChange', term: hardState.term, index, data: encodeConfChange(change) }
  })
  wal.save(null, added)
  wal.sync()
  const entries = [...kept, ...added]
  const commit = entries.at(-1)?.index ?? hardState.commit
  const lines = [...recovered.lines]
  if (dropped > 0) {
    const plain = `etcdserver: discarding ${dropped} uncommitted WAL entries`
    lines.push(
      infoLogLine(plain, 'discarding uncommitted WAL entries', [['number-of-discarded-entries', dropped]]),
    )
  }
  const plain = `etcdserver: forcing restart of member ${idToHex(id)} in cluster ${idToHex(clusterId)} at commit index ${commit}`
  lines.push(
    infoLogLine(plain, 'forcing restart member', [
      ...clusterIdLogFields(idToHex(clusterId)),
      ['commit-index', commit],
    ]),
  )
  return ok({ ...recovered, entries, hardState: { ...hardState, commit }, lines, forced })
}

/**
 * Returns the sorted IDs of the members in the snapshot and the log. With `skipsLearners`, the snapshot's learners are
 * left out.
 */
function collectMemberIds(
  snapshot: Snapshot | null,
  entries: readonly Entry[],
  skipsLearners: boolean,
): readonly Id64[] {
  const { voters = [], learners = [] } = snapshot?.metadata.confState ?? {}
  const ids = new Set<Id64>([...voters, ...(skipsLearners ? [] : learners)])
  for (const { type, data } of entries) {
    const change = type === 'EntryConfChange' ? decodeConfChange(data ?? EMPTY_BYTES) : null
    if (change?.ok !== true) continue
    const { nodeId } = change.value
    if (change.value.type === 'ConfChangeRemoveNode') ids.delete(nodeId)
    else if (change.value.type !== 'ConfChangeUpdateNode') ids.add(nodeId)
  }
  return [...ids].sort()
}

function buildRemovalChanges(ids: readonly Id64[], self: Id64): readonly ConfChange[] {
  const changes = ids
    .filter((id) => id !== self)
    .map((nodeId): ConfChange => ({ id: ID_NONE, type: 'ConfChangeRemoveNode', nodeId, context: null }))
  if (ids.includes(self)) return changes
  const urls = ['http://localhost:2380']
  const context = encodeMember({ id: self, name: '', peerURLs: urls, clientURLs: [], isLearner: false })
  // The member adds itself first, so that there is always a voter.
  return [{ id: ID_NONE, type: 'ConfChangeAddNode', nodeId: self, context }, ...changes]
}
