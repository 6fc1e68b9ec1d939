import type { TermAndIndex } from '../../model/raft-state.ts'
import type { EntryLookup, Flight, MemberView, World } from '../../model/frames/world.ts'
import type { Name } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import { termAtIndex } from '../../model/frames/term-at-index.ts'
import type { SelectableStageItem } from './selection.ts'

/** The things that a caption refers to, which are highlighted on the stage. */
export interface CaptionHighlights {
  /** Members that the caption names. */
  readonly members: readonly Name[]
  /** Members whose last entry is highlighted. */
  readonly logEnds: readonly Name[]
  readonly entries: readonly HighlightedEntry[]
  /** Entries that are highlighted in every log that has them. */
  readonly writes: readonly TermAndIndex[]
  readonly targets: readonly SelectableStageItem[]
}

export interface HighlightedEntry extends TermAndIndex {
  readonly member: Name
}

/** Returns the highlighted entries that are already in their members' logs. Entries still in flight are excluded. */
export function findHighlightedEntries(
  highlights: CaptionHighlights | null,
  { members }: Pick<World, 'members'>,
): readonly HighlightedEntry[] {
  if (highlights === null) return []
  return members.flatMap((member) => {
    const { name, last } = member
    const requested = highlights.entries.filter((entry) => entry.member === name)
    const written = highlights.writes.filter((write) => !requested.some((one) => isSame(one, write)))
    const has = [
      ...requested,
      ...written.map((write) => ({ member: name, index: write.index, term: write.term })),
    ].filter(({ index, term }) => termAtIndex(member, index) === term)
    const ends = highlights.logEnds.includes(name) && last.index > 0 && !has.some((one) => isSame(one, last))
    return ends ? [...has, { member: name, index: last.index, term: last.term }] : has
  })
}

/** A message due within this many microseconds overlaps its receiver, so a caption does not highlight it. */
const ARRIVING_MICROS = 500

/**
 * Returns whether a caption could be about a message. Excludes messages that have ended or involve a down member,
 * appends that are empty or carry only internal entries, votes for a finished election, and responses that change
 * nothing.
 */
export function isFlightRelevantToCaption(
  flight: Flight,
  at: SimMicros,
  members: readonly Pick<MemberView, 'name' | 'status' | 'role' | 'commit'>[],
  entryAt: EntryLookup,
): boolean {
  const [from, to] = [flight.from, flight.to].map((end) => members.find(({ name }) => name === end))
  const isInternal = (index: number, term: number): boolean =>
    ['attributes', 'version', 'no-op'].includes(entryAt(index, term)?.kind ?? '')
  if (at >= (flight.dropped?.at ?? flight.arrivesAt - ARRIVING_MICROS)) return false
  if (from?.status === 'down' || to?.status === 'down') return false
  switch (flight.type) {
    case 'MsgApp':
      return Array.from({ length: flight.entries }).some(
        (_, i) => !isInternal(flight.index + 1 + i, flight.entriesTerm),
      )
    case 'MsgAppResp':
      return flight.reject || (flight.index > (to?.commit ?? 0) && !isInternal(flight.index, flight.term))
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

function isSame(a: TermAndIndex, b: TermAndIndex): boolean {
  return a.index === b.index && a.term === b.term
}
