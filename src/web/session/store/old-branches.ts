import type { RunResetMessage } from '../../../model/protocol/messages.ts'
import { findRecordingDivergence } from '../../../model/recording/recording-divergence.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { AbandonedRunBranch, RunState } from './app-state.ts'

export const MAX_ABANDONED_BRANCHES = 8

/**
 * Returns the old branches after a reset, oldest first, with the run just abandoned as the newest. A branch
 * contained in the current run or in another branch is dropped.
 */
export function updateAbandonedBranches(
  before: RunState,
  { reason, recording }: RunResetMessage,
): readonly AbandonedRunBranch[] {
  const { branches, recording: left, userActions, seenTo, markers } = before
  if (reason === 'load') return left !== null && isSame(left, recording) ? branches : []
  if (reason === 'seek' || left === null) return branches
  const all = [
    ...branches,
    { recording: left, userActions, seenTo, markers: markers.filter(({ at }) => at <= seenTo) },
  ]
  return all
    .filter((branch) => !isContainedIn(branch, recording, Infinity))
    .filter((branch, i, old) => !old.some((other, j) => j !== i && isRedundantWith(branch, other, j > i)))
    .slice(-MAX_ABANDONED_BRANCHES)
}

/** Returns the old branch that has the same inputs as a recording, if any. */
export function findAbandonedBranch(
  branches: readonly AbandonedRunBranch[],
  recording: Recording,
): AbandonedRunBranch | undefined {
  return branches.find((branch) => findRecordingDivergence(branch.recording, recording) === null)
}

/**
 * Returns whether everything recorded or played in a branch is contained in another run that was played up to `seenTo`:
 * it is the same run, or a prefix not played past that run's next input.
 */
function isContainedIn(
  { recording, seenTo: seen }: AbandonedRunBranch,
  other: Recording,
  seenTo: number,
): boolean {
  const fork = findRecordingDivergence(recording, other)
  if (fork === null) return seen <= seenTo
  return fork === other.inputs[recording.inputs.length]?.pos && seen <= fork.at
}

/** Returns whether another branch makes this one redundant. If each contains the other, the newer one is kept. */
function isRedundantWith(branch: AbandonedRunBranch, other: AbandonedRunBranch, isNewer: boolean): boolean {
  return (
    isContainedIn(branch, other.recording, other.seenTo) &&
    (isNewer || !isContainedIn(other, branch.recording, branch.seenTo))
  )
}

function isSame(one: Recording, other: Recording): boolean {
  return JSON.stringify(one) === JSON.stringify(other)
}
