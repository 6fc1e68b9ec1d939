import type { Milestone } from '../../../model/activities/activity.ts'
import { getMilestoneRow } from '../../../model/activities/milestones.ts'
import type { ActivityRow } from '../../../model/activities/rows.ts'
import { hasWhyCard } from '../../../model/events/event-display.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import type { View } from '../../../model/view.ts'
import { findRowStop } from '../../../playback/shown-milestones.ts'
import type { Session } from '../../session/session.ts'

/** Pauses on a milestone's settled picture, until the next action or *Back to now*. */
export function goToMilestone(session: Session, { event: { at, seq } }: Milestone): Promise<void> {
  session.pause()
  return session.seek({ at, seq })
}

/** Returns to the end of what has been played, and plays on unless the reader has paused. */
export function goBackToNow(session: Session): void {
  const { run, view } = session.store.getState()
  void session.seek(posAtEndOfInstant(run.seenTo))
  if (view.motion === 'full') session.playFreely()
}

/** Returns the milestone that a row's *Why?* explains: its outcome, or the decision that has led to a success. */
export function findMilestoneToExplain(row: ActivityRow, view: View): Milestone {
  const outcome = findRowStop(row, view)
  const isSuccess = outcome.event.kind === 'client-done' && outcome.event.status === 'ok'
  const isDecision = (one: Milestone): boolean =>
    getMilestoneRow(one).rank !== 'motion' && hasWhyCard(one.event)
  return (isSuccess ? row.milestones.findLast(isDecision) : undefined) ?? outcome
}
