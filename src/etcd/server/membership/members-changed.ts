import { flushRaftEvents } from '../leadership.ts'
import type { MemberChange } from './membership.ts'
import type { ServerHost } from '../server-host.ts'
import { memberChangedLogLine, writeServerLogLines, peerChangeLogLines } from '../server-log.ts'
import type { ServerState } from '../server-state.ts'

const STOP_AFTER_MICROS = 1_000_000

/**
 * Propagates an applied membership change to the backend, the server log and the host, and schedules a stop if this
 * member was removed.
 */
export function onMembershipChanged(
  server: ServerState,
  index: number,
  changes: readonly MemberChange[],
  host: ServerHost,
): void {
  const { id: self, clusterId } = server.options
  flushRaftEvents(server, host)
  server.backend.markDirty(host)
  for (const change of changes) {
    host.log(memberChangedLogLine(change, server.membership.member(change.id), clusterId))
    if (change.id !== self) writeServerLogLines(host, peerChangeLogLines(change.kind, change.id))
  }
  host.onConfigApplied(index, changes, server.confState)
  if (changes.some(({ kind, id }) => kind === 'removed' && id === self)) scheduleStopAfterRemoval(host)
}

/** Stops a member that has applied its own removal. It waits a moment, so that its pending messages are still sent. */
export function scheduleStopAfterRemoval(host: ServerHost): void {
  host.clearTimer('stop')
  host.setTimer(host.now + STOP_AFTER_MICROS, 'stop')
}
