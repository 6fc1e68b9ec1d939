import { assert } from '../../../base/assert.ts'
import { idToHex, ID_NONE, type Id64 } from '../../../base/id64.ts'
import { ok, err, type Result } from '../../../base/result.ts'
import type { ConfChangeSingle, ConfChangeType, ConfState } from '../../pb/raftpb.ts'
import { Progress } from '../tracker/progress.ts'
import { type ProgressMap, type TrackerConfig, ProgressTracker } from '../tracker/progress-tracker.ts'

/** The result of a configuration change: the new configuration and the matching progress map. */
export interface ConfigChangeResult {
  readonly config: TrackerConfig
  readonly progress: ProgressMap
}

/** A mutable working copy of a configuration while changes are applied. */
interface Draft {
  incoming: Set<Id64>
  outgoing: Set<Id64>
  learners: Set<Id64>
  learnersNext: Set<Id64>
  autoLeave: boolean
  progress: Map<Id64, Progress>
}

/**
 * Computes configuration changes (etcd's `confchange` package). It only reads the tracker; the caller installs the
 * result. A new member's probing starts at `lastIndex`, so the leader soon finds out if it needs a snapshot.
 */
export class Changer {
  private readonly tracker: ProgressTracker
  private readonly lastIndex: number

  constructor(tracker: ProgressTracker, lastIndex: number) {
    this.tracker = tracker
    this.lastIndex = lastIndex
  }

  /** Enters joint consensus: the current voters become the outgoing set, and the changes apply to the incoming set. */
  enterJoint(autoLeave: boolean, changes: readonly ConfChangeSingle[]): Result<ConfigChangeResult> {
    const draft = this.draft()
    if (draft.outgoing.size > 0) return err('config is already joint')
    if (draft.incoming.size === 0) return err("can't make a zero-voter config joint")
    draft.outgoing = new Set(draft.incoming)
    const error = this.apply(draft, changes)
    if (error !== null) return err(error)
    draft.autoLeave = autoLeave
    return finishDraft(draft)
  }

  /** Leaves joint consensus: keeps only the incoming voters and the learners, and drops everyone else's progress. */
  leaveJoint(): Result<ConfigChangeResult> {
    const draft = this.draft()
    if (draft.outgoing.size === 0) return err("can't leave a non-joint config")
    for (const id of draft.learnersNext) {
      draft.learners.add(id)
      requireProgress(draft, id).isLearner = true
    }
    draft.learnersNext = new Set()
    for (const id of draft.outgoing) {
      if (!draft.incoming.has(id) && !draft.learners.has(id)) draft.progress.delete(id)
    }
    draft.outgoing = new Set()
    draft.autoLeave = false
    return finishDraft(draft)
  }

  /**
   * Applies changes without joint consensus. At most one voter may change, so that old and new majorities always
   * overlap.
   */
  simple(changes: readonly ConfChangeSingle[]): Result<ConfigChangeResult> {
    const draft = this.draft()
    if (draft.outgoing.size > 0) return err("can't apply simple config change in joint config")
    const error = this.apply(draft, changes)
    if (error !== null) return err(error)
    if (symmetricDifference(this.tracker.config.voters[0], draft.incoming) > 1) {
      return err('more than one voter changed without entering joint config')
    }
    return finishDraft(draft)
  }

  private draft(): Draft {
    const { voters, learners, learnersNext, autoLeave } = this.tracker.config
    const draft: Draft = {
      incoming: new Set(voters[0]),
      outgoing: new Set(voters[1]),
      learners: new Set(learners),
      learnersNext: new Set(learnersNext),
      autoLeave,
      progress: new Map([...this.tracker.progress].map(([id, pr]) => [id, pr.clone()])),
    }
    assertInvariants(draft)
    return draft
  }

  private apply(draft: Draft, changes: readonly ConfChangeSingle[]): string | null {
    for (const { type, nodeId } of changes) {
      // The application sets the ID to None to turn a committed change into a no-op.
      if (nodeId === ID_NONE) continue
      if (type === 'ConfChangeAddNode') this.makeVoter(draft, nodeId)
      else if (type === 'ConfChangeAddLearnerNode') this.makeLearner(draft, nodeId)
      else if (type === 'ConfChangeRemoveNode') remove(draft, nodeId)
    }
    return draft.incoming.size === 0 ? 'removed all voters' : null
  }

  private makeVoter(draft: Draft, id: Id64): void {
    const pr = draft.progress.get(id)
    if (pr === undefined) this.initProgress(draft, id, false)
    else pr.isLearner = false
    draft.learners.delete(id)
    draft.learnersNext.delete(id)
    draft.incoming.add(id)
  }

  /** Makes a node a learner. An outgoing voter remains a voter until the joint configuration ends. */
  private makeLearner(draft: Draft, id: Id64): void {
    const pr = draft.progress.get(id)
    if (pr === undefined) {
      this.initProgress(draft, id, true)
      draft.learners.add(id)
      return
    }
    if (pr.isLearner) return
    remove(draft, id)
    draft.progress.set(id, pr)
    if (draft.outgoing.has(id)) {
      draft.learnersNext.add(id)
    } else {
      pr.isLearner = true
      draft.learners.add(id)
    }
  }

  private initProgress(draft: Draft, id: Id64, isLearner: boolean): void {
    const pr = new Progress(Math.max(this.lastIndex, 1), this.tracker.newInflights(), isLearner)
    // Start as active, so that CheckQuorum does not count the new member as down before it can respond.
    pr.recentActive = true
    draft.progress.set(id, pr)
  }
}

function remove(draft: Draft, id: Id64): void {
  if (!draft.progress.has(id)) return
  draft.incoming.delete(id)
  draft.learners.delete(id)
  draft.learnersNext.delete(id)
  if (!draft.outgoing.has(id)) draft.progress.delete(id)
}

function symmetricDifference(before: readonly Id64[], after: ReadonlySet<Id64>): number {
  const former = new Set(before)
  let difference = 0
  for (const id of former) if (!after.has(id)) difference++
  for (const id of after) if (!former.has(id)) difference++
  return difference
}

function requireProgress(draft: Draft, id: Id64): Progress {
  const pr = draft.progress.get(id)
  assert(pr !== undefined, `no progress for ${idToHex(id)}`)
  return pr
}

function finishDraft(draft: Draft): Result<ConfigChangeResult> {
  assertInvariants(draft)
  const sorted = (ids: ReadonlySet<Id64>): readonly Id64[] => [...ids].sort()
  return ok({
    config: {
      voters: [sorted(draft.incoming), sorted(draft.outgoing)],
      autoLeave: draft.autoLeave,
      learners: sorted(draft.learners),
      learnersNext: sorted(draft.learnersNext),
    },
    progress: new Map([...draft.progress].sort(([a], [b]) => (a < b ? -1 : 1))),
  })
}

function assertInvariants(draft: Draft): void {
  for (const ids of [draft.incoming, draft.outgoing]) for (const id of ids) requireProgress(draft, id)
  for (const id of draft.learnersNext) {
    assert(draft.outgoing.has(id), `${idToHex(id)} is in LearnersNext, but not Voters[1]`)
    assert(
      !requireProgress(draft, id).isLearner,
      `${idToHex(id)} is in LearnersNext, but is already marked as learner`,
    )
  }
  for (const id of draft.learners) {
    assert(!draft.outgoing.has(id), `${idToHex(id)} is in Learners and Voters[1]`)
    assert(!draft.incoming.has(id), `${idToHex(id)} is in Learners and Voters[0]`)
    assert(
      requireProgress(draft, id).isLearner,
      `${idToHex(id)} is in Learners, but is not marked as learner`,
    )
  }
  if (draft.outgoing.size > 0) return
  assert(draft.learnersNext.size === 0, 'LearnersNext must be nil when not joint')
  assert(!draft.autoLeave, 'AutoLeave must be false when not joint')
}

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
