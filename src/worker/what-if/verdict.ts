/** Decides whether what goes wrong in a what-if is due to its change. */
import type { SimMicros } from '../../model/position.ts'
import type { Mismatch, WhatIfReport } from '../../model/what-if.ts'
import type { ObservedAction } from '../run/action-log.ts'
import { findLargestGroup } from '../run/situation.ts'
import { scaleProgress, type SlicedWork } from '../run/sliced-work.ts'
import { listNamedMembers } from './cast.ts'
import type { ObservedRun } from './observed-run.ts'
import { hasSameTiming, type Replay, replayActions, type ReplaySetup } from './replay-actions.ts'

/** The number of other seeds on which a harm must occur with the change, and not without it. Chance passes that at most once in 4ⁿ. */
const CONTROL_SEEDS = 3

/** Whether each harm has followed an action. */
const HARMS = {
  'no-quorum': ({ keepsQuorum }: ObservedAction) => !keepsQuorum,
  'failed-requests': ({ input, success }: ObservedAction) => input.kind === 'client' && success === undefined,
}

export interface Trial {
  readonly original: ObservedRun
  readonly setup: ReplaySetup
  readonly replay: Replay & ObservedRun
  /** Whether the replay is a stored one, whose actions may not have waited for a leader. */
  readonly isStored: boolean
  /** Whether the change may redraw all random timeouts and delays, as another setup does. */
  readonly isRedrawn: boolean
  /** The time up to which the original was observed. */
  readonly until: SimMicros
}

/** Returns the harm that the change has done, or else why the runs cannot be compared, if they cannot. */
export function* judgeReplay(trial: Trial): SlicedWork<Pick<WhatIfReport, 'harm' | 'mismatch'>> {
  const { original, setup, replay } = trial
  const repeated = listRepeated(replay)
  const sameTiming = hasSameTiming(original.recording.config, setup)
  const mismatches = original.actions.map((was): Mismatch | null => {
    const now = repeated.get(was)
    if (now === undefined) return replay.skipped.has(was) ? 'skipped' : null
    if (!was.situation.hasQuorum || !now.situation.hasQuorum) return null
    const [hadLeader, hasLeader] = [was.situation.leader !== null, now.situation.leader !== null]
    // With other timing, it is the change that ends an election sooner, or never.
    if (hadLeader !== hasLeader) return sameTiming || (hadLeader && trial.isStored) ? 'election' : null
    return hitsLeader(was) === hitsLeader(now) ? null : 'role'
  })
  let isChance = false
  for (const harm of ['no-quorum', 'failed-requests'] as const) {
    const follows = HARMS[harm]
    const isQuorum = harm === 'no-quorum'
    if (
      !isQuorum &&
      [...repeated.values()].filter(follows).length <= [...repeated.keys()].filter(follows).length
    )
      continue
    // Whether a majority is left does not depend on who leads.
    const end = mismatches.findIndex((one) => (isQuorum ? one === 'skipped' : one !== null))
    const harmed = original.actions.slice(0, end < 0 ? undefined : end).filter((was) => {
      const now = repeated.get(was)
      return now !== undefined && follows(now) && !follows(was)
    })
    if (harmed.length === 0) continue
    const isResized = setup.config.initialCluster.length !== original.recording.config.initialCluster.length
    if (!trial.isRedrawn || (isQuorum && isResized) || (yield* isReproducible(trial, harmed, follows)))
      return { harm, mismatch: null }
    isChance = true
  }
  return { harm: null, mismatch: mismatches.find((one) => one !== null) ?? (isChance ? 'chance' : null) }
}

/** Returns whether, on other seeds, a harm follows one of these actions every time with the change, and never without it. */
function* isReproducible(
  { original, setup, until }: Trial,
  harmed: readonly ObservedAction[],
  follows: (action: ObservedAction) => boolean,
): SlicedWork<boolean> {
  let left = harmed
  let played = 0
  for (let i = 1; i <= CONTROL_SEEDS; i++)
    for (const [config, isHarmed] of [
      [setup.config, true],
      [original.recording.config, false],
    ] as const) {
      const replay = replayActions(original, { seed: (setup.seed % 2 ** 32) + i, config }, until)
      const share = 1 / (2 * CONTROL_SEEDS)
      const repeated = listRepeated(yield* scaleProgress(replay, share * played, share * ++played))
      left = left.filter((was) => {
        const now = repeated.get(was)
        return now !== undefined && follows(now) === isHarmed
      })
      if (left.length === 0) return false
    }
  return true
}

/** Returns each repeated action of the original as it went in a replay. */
function listRepeated({ pairs, actions }: Replay & ObservedRun): ReadonlyMap<ObservedAction, ObservedAction> {
  return new Map(
    [...pairs].flatMap(([was, index]) => (actions[index] === undefined ? [] : [[was, actions[index]]])),
  )
}

/** Returns whether a fault or a repair names the leader. A partition names the members outside its largest side. */
function hitsLeader({ input, situation: { leader } }: ObservedAction): boolean {
  const named =
    input.kind === 'partition'
      ? input.groups.toSpliced(findLargestGroup(input.groups), 1).flat()
      : listNamedMembers(input)
  return leader !== null && named.includes(leader)
}
