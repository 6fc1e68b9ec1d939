import type { EventLogEntry } from '../../../../model/frames/event-log.ts'
import { comparePos, type Pos } from '../../../../model/position.ts'
import type { TraceEventOf } from '../../../../model/events/trace.ts'

/**
 * The events of one membership request: when it was sent and, if that has happened yet, its rejection and its response.
 */
export interface MemberChangeEvents {
  readonly sent: TraceEventOf<'client-sent'>
  readonly rejected: TraceEventOf<'member-change-rejected'> | null
  readonly done: TraceEventOf<'client-done'> | null
}

/** Returns the latest membership request as of `pos`, or null if there has been none. */
export function findLastMemberChange(
  eventLog: readonly EventLogEntry[],
  pos: Pos,
): MemberChangeEvents | null {
  const events = eventLog.filter((event) => event.kind !== 'log-line' && comparePos(event, pos) <= 0)
  const sent = events.findLast(
    (event) =>
      event.kind === 'client-sent' &&
      event.what.verb.startsWith('member-') &&
      event.what.verb !== 'member-list',
  )
  if (sent?.kind !== 'client-sent') return null
  const { request } = sent
  const rejected = events.findLast(
    (event) => event.kind === 'member-change-rejected' && event.request === request,
  )
  const done = events.findLast((event) => event.kind === 'client-done' && event.request === request)
  return {
    sent,
    rejected: rejected?.kind === 'member-change-rejected' ? rejected : null,
    done: done?.kind === 'client-done' ? done : null,
  }
}
