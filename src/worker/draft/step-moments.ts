import type { Milestone } from '../../model/activities/activity.ts'
import { MILESTONES } from '../../model/activities/milestones.ts'
import type { OpenedMember } from '../../model/frames/storage.ts'
import { comparePos, type Pos, posAtEndOfInstant } from '../../model/position.ts'
import { findTopMilestone, timeMilestone } from '../../playback/milestone-timing.ts'
import type { StoryDraftMoment } from '../../story/draft.ts'
import { buildWorldFromSim } from '../frames/world.ts'
import type { SeekableRun } from '../run/seekable-run.ts'

const NAMES = Object.keys(MILESTONES)

/** Returns the milestone that says best what the action at `actedAt` was. */
function findAction(
  milestones: readonly Milestone[],
  actedAt: number,
  opened: OpenedMember | null,
): Milestone | undefined {
  const first = findTopMilestone(
    milestones.filter(({ event }) => event.at === actedAt),
    opened,
  )
  const own = milestones.filter(({ activity }) => activity === first?.activity)
  // A membership change says more than its request, and only a burst's last has its total.
  const better =
    first?.name === 'change-sent'
      ? own.find(({ name }) => name === 'configured' || name === 'member-change-rejected')
      : own.findLast(({ summary }) => summary?.kind === 'writesSent')
  return better ?? first
}

/** Returns the last of the milestones that come first in the table. Inside a member, its storage comes before all. */
function findOutcome(milestones: readonly Milestone[], opened: OpenedMember | null): Milestone | undefined {
  const requests = new Set(
    milestones.flatMap(({ activity, status }) => (status === undefined ? [] : activity)),
  )
  const isStorage = (one: Milestone): boolean =>
    !requests.has(one.activity) && timeMilestone(one, opened)?.rank === 'motion'
  const isNews = (one: Milestone): boolean =>
    ['news', 'urgent'].includes(timeMilestone(one, null)?.rank ?? '')
  const [storage, news] = [milestones.filter(isStorage), milestones.filter(isNews)]
  return (storage.length > 0 ? storage : news)
    .toReversed()
    .toSorted((a, b) => NAMES.indexOf(a.name) - NAMES.indexOf(b.name))[0]
}

/**
 * Returns the moments that caption the step from `from` to `to`: its action, and its outcome if it has one. `run` must
 * have been simulated to its end.
 */
export function findStepMoments(
  run: SeekableRun,
  from: Pos,
  to: Pos,
  opened: OpenedMember | null,
): readonly StoryDraftMoment[] {
  const milestones = run.listActivities(from).milestones.filter(({ event }) => comparePos(event, to) <= 0)
  const actedAt = run.recording.inputs.find(({ pos }) => comparePos(pos, from) >= 0)?.pos.at ?? from.at
  const action = findAction(milestones, actedAt, opened)
  const outcome = findOutcome(
    milestones.filter((one) => one.event.at > actedAt && one !== action),
    opened,
  )
  return [action, ...(outcome ? [outcome] : [])].map((milestone) => {
    const end = posAtEndOfInstant(milestone?.event.at ?? actedAt)
    const pos = comparePos(end, to) < 0 ? end : to
    return { milestone, world: buildWorldFromSim(run.simAt(pos), run.analysisAt(pos)) }
  })
}
