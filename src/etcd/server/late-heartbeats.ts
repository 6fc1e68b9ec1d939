import type { Message } from '../pb/raftpb.ts'
import type { ServerHost } from './server-host.ts'
import { lateHeartbeatLogLines, writeServerLogLines } from './server-log.ts'
import type { ServerState } from './server-state.ts'

/**
 * Logs a warning if the leader's heartbeats to a peer are more than two intervals apart (etcd's
 * `contention.TimeoutDetector`). The usual cause is a slow disk.
 */
export function detectLateHeartbeats(
  server: ServerState,
  messages: readonly Message[],
  host: ServerHost,
): void {
  const { heartbeats, options } = server
  const interval = options.config.heartbeatMs * 1000
  for (const { type, to } of messages) {
    if (type !== 'MsgHeartbeat') continue
    const late = host.now - (heartbeats.get(to) ?? host.now) - 2 * interval
    heartbeats.set(to, host.now)
    if (late > 0) writeServerLogLines(host, lateHeartbeatLogLines(to, interval, late))
  }
}
