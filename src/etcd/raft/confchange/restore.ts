import type { Id64 } from '../../../base/id64.ts'
import { ok, type Result } from '../../../base/result.ts'
import type { ConfChangeSingle, ConfChangeType, ConfState } from '../../pb/raftpb.ts'
import { ProgressTracker } from '../tracker/progress-tracker.ts'
import { Changer, type ConfigChangeResult } from './changer.ts'

/** Rebuilds the configuration that `confState` describes by applying changes to an empty one. */
export function restoreConfig(
  empty: ProgressTracker,
  lastIndex: number,
  confState: ConfState,
): Result<ConfigChangeResult> {
  const tracker = new ProgressTracker(empty.maxInflight, empty.maxInflightBytes, empty.majorityRule)
  const { outgoing, incoming } = toConfChanges(confState)
  const simple = outgoing.length === 0 ? incoming : outgoing
  for (const change of simple) {
    const next = new Changer(tracker, lastIndex).simple([change])
    if (!next.ok) return next
    installConfig(tracker, next.value)
  }
  if (outgoing.length > 0) return new Changer(tracker, lastIndex).enterJoint(confState.autoLeave, incoming)
  return ok({ config: tracker.config, progress: tracker.progress })
}

function installConfig(tracker: ProgressTracker, { config, progress }: ConfigChangeResult): void {
  tracker.config = config
  tracker.progress = progress
}

/**
 * Converts a ConfState to changes: those that add the outgoing voters, and the joint change from them to the incoming
 * voters and learners.
 */
function toConfChanges(confState: ConfState): { outgoing: ConfChangeSingle[]; incoming: ConfChangeSingle[] } {
  const each = (type: ConfChangeType, ids: readonly Id64[]): ConfChangeSingle[] =>
    ids.map((nodeId) => ({ type, nodeId }))
  return {
    outgoing: each('ConfChangeAddNode', confState.votersOutgoing),
    incoming: [
      ...each('ConfChangeRemoveNode', confState.votersOutgoing),
      ...each('ConfChangeAddNode', confState.voters),
      ...each('ConfChangeAddLearnerNode', confState.learners),
      ...each('ConfChangeAddLearnerNode', confState.learnersNext),
    ],
  }
}
