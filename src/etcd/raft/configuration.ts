import { assert } from '../../base/assert.ts'
import { ID_NONE } from '../../base/id64.ts'
import type { ConfChangeV2, ConfState, Snapshot } from '../pb/raftpb.ts'
import { Changer, type ConfigChangeResult, restoreConfig } from './confchange/changer.ts'
import { entersJoint, leavesJoint } from './confchange/conf-change-v2.ts'
import type { Raft } from './raft.ts'
import { bcastAppend, maybeCommit, maybeSendAppend } from './replicate.ts'
import { becomeFollower } from './roles.ts'
import { jointVoters } from './quorum/joint.ts'
import { toConfState, ProgressTracker } from './tracker/progress-tracker.ts'

/** Switches a node's active configuration when a conf change is applied or a snapshot is restored (Raft paper §6). */

/**
 * Applies a committed conf change and returns the new ConfState. Returns null, changing nothing, if the change is
 * invalid; etcd's raft panics in that case.
 */
export function applyConfChange(r: Raft, change: ConfChangeV2): ConfState | null {
  const changer = new Changer(r.trk, r.log.lastIndex())
  const joint = entersJoint(change)
  const changed = leavesJoint(change)
    ? changer.leaveJoint()
    : joint !== null
      ? changer.enterJoint(joint.autoLeave, change.changes)
      : changer.simple(change.changes)
  // The leader validates a change before proposing it, so a committed change fails only if committed entries were lost.
  if (changed.ok) return switchToConfig(r, changed.value)
  r.journal.checkInvariant(false, () => changed.error)
  return null
}

/** Installs a configuration from storage or a snapshot, resetting all progress. */
export function restoreConfState(r: Raft, confState: ConfState): void {
  r.trk = new ProgressTracker(r.trk.maxInflight, r.trk.maxInflightBytes, r.trk.majorityRule)
  const restored = restoreConfig(r.trk, r.log.lastIndex(), confState)
  assert(restored.ok, restored.ok ? '' : `unable to restore config: ${restored.error}`)
  switchToConfig(r, restored.value)
}

function switchToConfig(r: Raft, { config, progress }: ConfigChangeResult): ConfState {
  r.trk.config = config
  r.trk.progress = progress
  r.journal.info(`${r.name} switched to configuration ${r.describeConfig()}`)
  const confState = toConfState(config)
  const own = progress.get(r.id)
  r.isLearner = own?.isLearner ?? false
  if (r.role !== 'leader') return confState
  if (own === undefined || own.isLearner) {
    // The leader was removed or demoted. Unless it steps down, it keeps leading without a vote until another is
    // elected.
    if (r.settings.stepDownOnRemoval) becomeFollower(r, r.term, ID_NONE, { why: 'removed' })
    return confState
  }
  if (confState.voters.length === 0) return confState
  if (maybeCommit(r)) {
    // The smaller quorum committed more entries, so notify the followers.
    bcastAppend(r)
  } else {
    // Probe new members now instead of waiting for the next heartbeat.
    for (const id of progress.keys()) if (id !== r.id) maybeSendAppend(r, id, false)
  }
  if (r.leadTransferee !== ID_NONE && !jointVoters(config.voters).includes(r.leadTransferee)) {
    r.abortLeaderTransfer()
  }
  return confState
}

/** Replaces a follower's log and configuration with a snapshot. Returns false if the snapshot is ignored. */
export function restoreSnapshot(r: Raft, snapshot: Snapshot): boolean {
  const { index, term, confState } = snapshot.metadata
  if (index <= r.log.committed) {
    r.journal.emit({ kind: 'snapshot-ignored', index, why: 'committed', commit: r.log.committed })
    return false
  }
  // etcd's raft steps down here, and logs that it should never happen.
  assert(r.role === 'follower', 'only a follower handles a snapshot')
  // LearnersNext need no check, because they are also outgoing voters.
  const members = [...confState.voters, ...confState.learners, ...confState.votersOutgoing]
  if (!members.includes(r.id)) {
    r.journal.warn(
      `${r.name} attempted to restore snapshot but it is not in the ConfState ${r.journal.logFormat.confState(confState)}; should never happen`,
    )
    r.journal.emit({ kind: 'snapshot-ignored', index, why: 'not-a-member' })
    return false
  }
  const alreadyInLog = r.log.matchTerm({ term, index })
  if (alreadyInLog) {
    r.journal.info(`${describeLogEnd(r)} fast-forwarded commit to snapshot [index: ${index}, term: ${term}]`)
    r.journal.emit({ kind: 'snapshot-ignored', index, why: 'in-log' })
    r.log.commitTo(index)
    return false
  }
  r.log.restore(snapshot)
  restoreConfState(r, confState)
  r.journal.info(`${describeLogEnd(r)} restored snapshot [index: ${index}, term: ${term}]`)
  return true
}

function describeLogEnd(r: Raft): string {
  const last = r.log.last()
  return `${r.name} [commit: ${r.log.committed}, lastindex: ${last.index}, lastterm: ${last.term}]`
}
