/** *Watch it in…*: plays the moment of a captioned event again, in another view. */
import type { TraceEvent } from '../../../model/events/trace.ts'
import { comparePos, posAtEndOfInstant } from '../../../model/position.ts'
import type { Session } from '../session.ts'

export type ReplayView = 'logs' | 'wal' | 'revisions'

/** The simulated microseconds before the event at which its replay starts. A reply comes well after its revision. */
const LEAD_IN_MICROS: Readonly<Record<ReplayView, number>> = { logs: 15_000, wal: 10_000, revisions: 45_000 }

/** Returns the view that shows an event better than the ring, or null if there is none. */
export function findReplayView(event: TraceEvent): ReplayView | null {
  switch (event.kind) {
    case 'wal-cut':
    case 'snapshot-saved':
      return 'wal'
    case 'client-done':
      return event.status === 'ok' && ['put', 'del'].includes(event.what.verb) ? 'revisions' : null
    case 'vote':
      return event.reason === 'stale-log' ? 'logs' : null
    case 'append-rejected':
    case 'truncated':
      return 'logs'
    default:
      return null
  }
}

/**
 * Opens a view and plays on from just before an event. It never goes back past an action that precedes the event. Later
 * actions play again, and acting before they do displaces them until Undo, as after any seek.
 * With reduced motion, it shows the event itself.
 */
export async function replayEvent(session: Session, event: TraceEvent, view: ReplayView): Promise<void> {
  const { moment, run, view: settings } = session.store.getState()
  if (view === 'logs') session.switchView('logs')
  else
    session.lookInside('member' in event ? event.member : (moment?.world.cluster.contactMember ?? null), view)
  if (settings.motion === 'reduced') return session.seek(posAtEndOfInstant(event.at))
  const actedAt = run.recording?.inputs.findLast(({ pos }) => comparePos(pos, event) < 0)?.pos.at ?? 0
  session.play()
  await session.seek(posAtEndOfInstant(Math.max(actedAt, event.at - LEAD_IN_MICROS[view])))
}
