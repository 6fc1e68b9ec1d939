import { err, ok } from '../../base/result.ts'
import type { Milestone } from '../../model/activities/activity.ts'
import { compareRuns } from '../../model/activities/compare-runs.ts'
import { listActivityRows } from '../../model/activities/rows.ts'
import { getAvailability } from '../../model/frames/consequence.ts'
import type { Name } from '../../model/name.ts'
import { MAX_RUN_MICROS, posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import { getElectionMicros, type RecordedInput, type Recording } from '../../model/recording/recording.ts'
import type { WhatIfChange, WhatIfReport } from '../../model/what-if.ts'
import { INVARIANT_CHECKERS } from '../../sim/cluster/checkers/index.ts'
import { RecordingPlayer } from '../../sim/cluster/player.ts'
import { WorkBudgetExceededError } from '../../sim/story/budget.ts'
import { buildWorldFromSim } from '../frames/world.ts'
import type { QueryHandler } from '../query-handler.ts'
import { advanceWithinBudget } from '../run/load-budget.ts'
import { SeekableRun } from '../run/seekable-run.ts'
import { replayActions, splitActions } from './replay-actions.ts'

/** The election timeouts after the last action in which its consequences show, and by which two like activities may differ. */
const [SETTLING_TIMEOUTS, TOLERANCE_TIMEOUTS] = [3, 2]

/** Plays the actions of a run with one thing changed, and compares the two. */
export const handleWhatIf: QueryHandler<'what-if'> = ({ original, change, seenTo }) => {
  const race = change.kind === 'first' ? planFirstTimeout(original, change) : undefined
  if (race === null) return err({ why: 'no-leader' })
  return withinBudget(() => {
    const { recording, skipped } = replayActions(original, applyChange(original, change), race?.inputs)
    const from = splitActions(original).actions[0]?.pos.at ?? 0
    const settled =
      (recording.inputs.at(-1)?.pos.at ?? 0) + SETTLING_TIMEOUTS * getTimeout(original, recording)
    const until = Math.min(MAX_RUN_MICROS, Math.max(seenTo, settled))
    const [before, after] = [playUntil(original, until), playUntil(recording, until)]
    const skippedAt = new Set(skipped.map(({ pos }) => pos.at))
    const differences = compareRuns(
      before.milestones,
      after.milestones,
      TOLERANCE_TIMEOUTS * getTimeout(original, recording),
    ).filter(({ row, beginsAt }) => beginsAt >= from && (row !== null || !skippedAt.has(beginsAt)))
    const harm = (['violation', 'no-quorum', 'failed-requests'] as const).find(
      (kind) => after.harms[kind] > before.harms[kind],
    )
    return { recording, first: race?.member ?? null, from, until, skipped, differences, harm: harm ?? null }
  })
}

/** Finds when a run first takes another course than it would with every safety rule on. */
export const handleFindCause: QueryHandler<'find-cause'> = ({ recording, until }) =>
  withinBudget(() => {
    const safe = { ...recording, config: { ...recording.config, rulesOff: [] } }
    const [before, after] = [playUntil(safe, until), playUntil(recording, until)]
    const differences = compareRuns(
      before.milestones,
      after.milestones,
      TOLERANCE_TIMEOUTS * getTimeout(safe),
    )
    return differences.reduce<SimMicros | null>((first, { at }) => Math.min(first ?? at, at), null)
  })

function withinBudget<T>(compute: () => T) {
  try {
    return ok(compute())
  } catch (error) {
    if (error instanceof WorkBudgetExceededError) return err({ why: 'too-costly' } as const)
    throw error
  }
}

function getTimeout(...recordings: readonly Recording[]): SimMicros {
  return Math.max(...recordings.map((one) => getElectionMicros(one, posAtEndOfInstant(MAX_RUN_MICROS))))
}

function applyChange({ seed, config }: Recording, change: WhatIfChange): Pick<Recording, 'seed' | 'config'> {
  if (change.kind !== 'rule-off') return change.kind === 'setup' ? change : { seed, config }
  return { seed, config: { ...config, rulesOff: [...new Set([...config.rulesOff, change.rule])].sort() } }
}

/**
 * Returns the inputs with which another member beats the winner of an election: all timers are long, and it campaigns
 * once no member holds on to the old leader. Null if no timer began that election, or it had no such member.
 */
function planFirstTimeout(
  original: Recording,
  { member, at }: Extract<WhatIfChange, { readonly kind: 'first' }>,
): { readonly member: Name; readonly inputs: readonly RecordedInput[] } | null {
  const player = RecordingPlayer.start(original)
  player.runTo(posAtEndOfInstant(at))
  const { trace, config } = player.sim
  const won = trace.findLast((event) => event.kind === 'election' && event.result === 'won')
  const winner = won?.kind === 'election' ? won.member : null
  const fired = trace.findLast((event) => event.kind === 'timer-fired' && event.member === winner)
  if (fired?.kind !== 'timer-fired') return null
  const isVoter = (name: Name): boolean => player.sim.member(name).membershipStatus === 'voter'
  const [own, ...others] = fired.timers.toSorted(
    (a, b) => Number(b.member === winner) - Number(a.member === winner) || a.left - b.left,
  )
  const rival = others.find((one) => isVoter(one.member) && one.member === (member ?? one.member))?.member
  if (own === undefined || rival === undefined) return null
  const leaseEnd = Math.max(1, fired.at - own.timeout + 1000 * config.electionMs)
  // The members' ticks are not in step, so their timers began up to two ticks apart.
  const campaignAt = leaseEnd + 1000 * Math.min(2 * config.heartbeatMs, Math.floor(config.electionMs / 3))
  return {
    member: rival,
    inputs: [
      { pos: { at: leaseEnd - 1, seq: 0 }, input: { kind: 'long-timers' } },
      { pos: { at: campaignAt, seq: 0 }, input: { kind: 'campaign', member: rival } },
    ],
  }
}

function playUntil(recording: Recording, until: SimMicros) {
  const run = new SeekableRun(recording, INVARIANT_CHECKERS)
  if (!advanceWithinBudget(run, posAtEndOfInstant(until))) throw new WorkBudgetExceededError()
  const { milestones } = run.listActivities()
  const { state } = getAvailability(buildWorldFromSim(run.sim, run.analysisAt(run.sim.pos)))
  const harms: Record<NonNullable<WhatIfReport['harm']>, number> = {
    violation: run.violations.length,
    'no-quorum': Number(state === 'no-quorum'),
    'failed-requests': countFailedRequests(milestones),
  }
  return { milestones, harms }
}

/** Counts the requests that have not succeeded, including those that still wait. */
function countFailedRequests(milestones: readonly Milestone[]): number {
  return listActivityRows(milestones)
    .flatMap(({ requests }) => requests)
    .filter(({ decided }) => decided?.view.state !== 'ok').length
}
