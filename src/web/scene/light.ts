import type { LogPoint } from '../../model/pb/raft-state.ts'
import type { Flight, MemberView, World } from '../../model/protocol/view/world.ts'
import type { Name } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import { termAt } from './dial.ts'
import type { EntryAt } from './entry-at.ts'
import type { StageTarget } from './selection.ts'

/** What a sentence speaks of: it stands out, on the stage as in the log. */
export interface Light {
  /** Members that it names; in a table of logs the others step back. On the stage only who is down is pale. Empty: nobody does. */
  readonly named: readonly Name[]
  /** Whose newest entry is meant. */
  readonly ends: readonly Name[]
  readonly entries: readonly LitEntry[]
  /** Entries that are meant wherever they stand. */
  readonly writes: readonly LogPoint[]
  readonly targets: readonly StageTarget[]
}

export interface LitEntry extends LogPoint {
  readonly member: Name
}

/** Whether a member steps back, for the sentence speaks of others. */
export function isPale(light: Light | null, member: Name): boolean {
  return light !== null && light.named.length > 0 && !light.named.includes(member)
}

/** Whether an entry of a member's log is meant. */
export function isLitEntry(light: Light | null, { name, last }: MemberView, at: LogPoint): boolean {
  if (light === null) return false
  const isEnd = light.ends.includes(name) && last.index === at.index
  return (
    isEnd ||
    light.entries.some((one) => one.member === name && isSame(one, at)) ||
    light.writes.some((one) => isSame(one, at))
  )
}

/** The entries that are meant and that their members have now: one on its way there is not lit yet. */
export function litEntries(light: Light | null, { members }: Pick<World, 'members'>): readonly LitEntry[] {
  if (light === null) return []
  return members.flatMap(({ name, last, runs }) => {
    const meant = light.entries.filter(({ member }) => member === name)
    const written = light.writes.filter((write) => !meant.some((one) => isSame(one, write)))
    const has = [
      ...meant,
      ...written.map((write) => ({ member: name, index: write.index, term: write.term })),
    ].filter(({ index, term }) => index <= last.index && termAt(runs, index) === term)
    const ends = light.ends.includes(name) && last.index > 0 && !has.some((one) => isSame(one, last))
    return ends ? [...has, { member: name, index: last.index, term: last.term }] : has
  })
}

/** A message that arrives within so many µs is drawn on whoever gets it. */
const ARRIVING = 500

/**
 * Whether a sentence could be about a message. It is about none that is over or has to do with a member that is down, nor about the
 * cluster's own entries, an append without any, an election that has ended, or an answer that changes nothing.
 */
export function isWorthTelling(
  flight: Flight,
  at: SimMicros,
  members: readonly Pick<MemberView, 'name' | 'status' | 'role' | 'commit'>[],
  entryAt: EntryAt,
): boolean {
  const [from, to] = [flight.from, flight.to].map((end) => members.find(({ name }) => name === end))
  const isOwn = (index: number, term: number): boolean =>
    ['attributes', 'version', 'no-op'].includes(entryAt(index, term)?.kind ?? '')
  if (at >= (flight.died?.at ?? flight.arrivesAt - ARRIVING)) return false
  if (from?.status === 'down' || to?.status === 'down') return false
  switch (flight.type) {
    case 'MsgApp':
      return Array.from({ length: flight.entries }).some(
        (_, i) => !isOwn(flight.index + 1 + i, flight.entriesTerm),
      )
    case 'MsgAppResp':
      return flight.reject || (flight.index > (to?.commit ?? 0) && !isOwn(flight.index, flight.term))
    case 'MsgVote':
    case 'MsgPreVote':
      return from?.role.endsWith('candidate') === true
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      return to?.role.endsWith('candidate') === true
    case 'MsgHeartbeatResp':
      return flight.reads
    default:
      return true
  }
}

function isSame(a: LogPoint, b: LogPoint): boolean {
  return a.index === b.index && a.term === b.term
}
