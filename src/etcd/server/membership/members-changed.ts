import { tellRaftEvents } from '../leadership.ts'
import type { MemberChange } from './membership.ts'
import type { ServerHost } from '../server-host.ts'
import { changedLine, logLines, peerLines } from '../server-log.ts'
import type { ServerState } from '../server-state.ts'

const STOP_AFTER_MICROS = 1_000_000

/** An applied entry has changed who is a member, and raft's configuration with it: everybody who must know is told. */
export function membersChanged(
  server: ServerState,
  index: number,
  changes: readonly MemberChange[],
  host: ServerHost,
): void {
  const { id: self, clusterId } = server.options
  tellRaftEvents(server, host)
  server.backend.changed(host)
  for (const change of changes) {
    host.log(changedLine(change, server.membership.member(change.id), clusterId))
    if (change.id !== self) logLines(host, peerLines(change.kind, change.id))
  }
  host.configured(index, changes, server.confState)
  if (!changes.some(({ kind, id }) => kind === 'removed' && id === self)) return
  // Removed for good: etcd stops a moment later, so that what it has to send still leaves.
  host.unwake('stop')
  host.wake(host.now + STOP_AFTER_MICROS, 'stop')
}
