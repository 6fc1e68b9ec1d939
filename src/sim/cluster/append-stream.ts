import type { SimMicros } from '../../model/position.ts'

/** rafthttp's read timeout: how long an idle connection survives, and thus how long a silent cut goes unnoticed. */
export const UNREACHABLE_AFTER_MICROS = 5_000_000

/** rafthttp writes a link heartbeat to every stream at this interval, so that an idle one does not time out. */
const LINK_HEARTBEAT_MICROS = Math.floor(UNREACHABLE_AFTER_MICROS / 3)

/**
 * The read timer of the stream that carries only MsgApp from one member to another (`streamTypeMsgAppV2` in rafthttp).
 *
 * A rise in latency leaves a gap in the stream. An idle stream already has gaps of 1.7 s between its link heartbeats, so
 * a rise of more than 3.3 s makes the reader time out and redial, and the messages on the old connection are lost.
 *
 * DIFF(etcd): the stream for the other messages never times out this way, a redial succeeds at any latency, and the
 * peer does not count as inactive meanwhile.
 */
export interface AppendStream {
  /** The time up to which writes are accounted for. Link heartbeats are not tasks, and are added lazily. */
  readonly updatedAt: SimMicros
  /** When the last data written so far reaches the reader. */
  readonly lastReadAt: SimMicros
  /** When the reader times out, or last did. A message written before then is lost. */
  readonly timesOutAt: SimMicros
}

/**
 * Returns the stream with the link heartbeats up to `now`. `latency` must have applied since `stream.updatedAt`, or
 * since the start of the run if `stream` is undefined.
 */
export function addLinkHeartbeats(
  stream: AppendStream | undefined,
  now: SimMicros,
  latency: SimMicros,
): AppendStream {
  const lastHeartbeatAt = (at: SimMicros): SimMicros => at - (at % LINK_HEARTBEAT_MICROS)
  const last = lastHeartbeatAt(now)
  if (stream === undefined) return { updatedAt: now, lastReadAt: last + latency, timesOutAt: 0 }
  if (last <= stream.updatedAt) return { ...stream, updatedAt: now }
  // At a constant latency, only the first heartbeat can follow a long gap.
  const first = lastHeartbeatAt(stream.updatedAt) + LINK_HEARTBEAT_MICROS
  const { lastReadAt, timesOutAt } = writeToStream(stream, first, latency)
  return { updatedAt: now, lastReadAt: Math.max(lastReadAt, last + latency), timesOutAt }
}

/** Returns the stream after a write at `now`. All earlier link heartbeats must have been added. */
export function writeToStream(stream: AppendStream, now: SimMicros, latency: SimMicros): AppendStream {
  const deadline = stream.lastReadAt + UNREACHABLE_AFTER_MICROS
  // After a timeout, the next data is the response to the redial.
  return now + latency > deadline
    ? { updatedAt: now, lastReadAt: deadline + latency, timesOutAt: deadline }
    : { ...stream, updatedAt: now, lastReadAt: Math.max(stream.lastReadAt, now + latency) }
}
