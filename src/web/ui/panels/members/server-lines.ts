import type { EventLogEntry } from '../../../../model/frames/event-log.ts'
import type { MemberView } from '../../../../model/frames/world.ts'
import type { Name } from '../../../../model/name.ts'
import { comparePos, type Pos } from '../../../../model/position.ts'
import type { TraceEventOf } from '../../../../model/events/trace.ts'

export type ServerLogLineEvent = TraceEventOf<'log-line'>

/** Returns the server log lines up to `pos`, oldest first, for one member or (with null) for all. */
export function serverLogUpTo(
  eventLog: readonly EventLogEntry[],
  pos: Pos,
  member: Name | null,
): readonly ServerLogLineEvent[] {
  return eventLog.filter(
    (event): event is ServerLogLineEvent =>
      event.kind === 'log-line' &&
      (member === null || event.member === member) &&
      comparePos(event, pos) <= 0,
  )
}

/**
 * Returns a function that replaces member IDs in a log line with names. etcd prints IDs in hex, and in decimal inside
 * configurations.
 */
export function createMemberIdReplacer(
  members: readonly Pick<MemberView, 'id' | 'name'>[],
): (text: string) => string {
  const names = new Map<string, Name>()
  for (const { id, name } of members) {
    const hex = id.replace(/^0+/, '')
    names.set(hex, name)
    names.set(BigInt(`0x${hex === '' ? '0' : hex}`).toString(), name)
  }
  return (text) => text.replace(/[0-9a-f]{8,20}/g, (id) => names.get(id) ?? id)
}
