import type { Message } from '../../model/pb/raftpb.ts'
import type { ServerHost } from './server-host.ts'
import { lateHeartbeatLines, logLines } from './server-log.ts'
import type { ServerState } from './server-state.ts'

/**
 * A leader that sends a peer nothing for longer than two heartbeats says so (etcd's contention.TimeoutDetector): mostly it has waited for
 * its own disk.
 */
export function watchHeartbeats(server: ServerState, messages: readonly Message[], host: ServerHost): void {
  const { heartbeats, options } = server
  const interval = options.config.heartbeatMs * 1000
  for (const { type, to } of messages) {
    if (type !== 'MsgHeartbeat') continue
    const late = host.now - (heartbeats.get(to) ?? host.now) - 2 * interval
    heartbeats.set(to, host.now)
    if (late > 0) logLines(host, lateHeartbeatLines(to, interval, late))
  }
}
