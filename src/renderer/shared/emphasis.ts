/** Interprets the emphasis: what the picture leaves out, enlarges and outlines. */
import type { TermAndIndex } from '../../model/raft-state.ts'
import {
  type EntryLookup,
  type Flight,
  type MemberView,
  type World,
  termAtIndex,
} from '../../model/frames/world.ts'
import type { SimMicros } from '../../model/position.ts'
import type { HighlightedEntry, Emphasis, FeaturedPart } from '../../model/frames/emphasis.ts'
import { WORKLOAD_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { StageOptions } from './input.ts'

type Emphasized = Pick<StageOptions, 'emphasis'>

export function isSpotlight({ emphasis }: Emphasized): boolean {
  return emphasis.mode === 'spotlight'
}

export function isFeatured({ emphasis }: Emphasized, part: FeaturedPart): boolean {
  return emphasis.parts.includes(part)
}

/**
 * Returns the index up to which a member's entries are filled, in every view and with any layers: what it knows to be
 * committed or, while it is down, what it last knew.
 */
export function lastFilledIndex({ commit, lastKnownCommit }: MemberView): number {
  return lastKnownCommit ?? commit
}

/** Returns whether a message is among those that the emphasis leaves in the picture. */
export function isFlightEmphasized(flight: Flight, options: StageOptions, { clients }: World): boolean {
  const { messages, subject } = options.emphasis
  if (messages === null) return true
  const { type, from, to, dropped } = flight
  const background = clients.find(({ name }) => name === WORKLOAD_CLIENT_NAME)?.requests ?? []
  return (
    messages.includes(type) &&
    (subject === undefined || subject === from || subject === to) &&
    // The loss of a message to a member that is down matters only to a commit.
    (dropped?.why !== 'down' || isFeatured(options, 'commit')) &&
    !background.some(({ request }) => request === flight.request)
  )
}

/** Returns the highlighted entries that are already in their members' logs. Entries still in flight are excluded. */
export function findHighlightedEntries(
  emphasis: Emphasis,
  { members }: Pick<World, 'members'>,
): readonly HighlightedEntry[] {
  if (emphasis.mode !== 'outline') return []
  return members.flatMap((member) => {
    const { name, last } = member
    const requested = emphasis.entries.filter((entry) => entry.member === name)
    const written = emphasis.writes.filter((write) => !requested.some((one) => isSame(one, write)))
    const has = [
      ...requested,
      ...written.map((write) => ({ member: name, index: write.index, term: write.term })),
    ].filter(({ index, term }) => termAtIndex(member, index) === term)
    const ends = emphasis.logEnds.includes(name) && last.index > 0 && !has.some((one) => isSame(one, last))
    return ends ? [...has, { member: name, index: last.index, term: last.term }] : has
  })
}

/** Returns the term of an append's entry. An append can span terms but records only the last, so the others come from its sender's log. */
export function termInAppend(flight: Flight, sender: MemberView | undefined, index: number): number {
  const isLast = index >= flight.index + flight.entries
  return (!isLast && sender !== undefined && termAtIndex(sender, index)) || flight.entriesTerm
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
  members: readonly MemberView[],
  entryAt: EntryLookup,
): boolean {
  const [from, to] = [flight.from, flight.to].map((end) => members.find(({ name }) => name === end))
  const isInternal = (index: number, term: number): boolean =>
    ['attributes', 'version', 'no-op'].includes(entryAt(index, term)?.kind ?? '')
  if (at >= (flight.dropped?.at ?? flight.arrivesAt - ARRIVING_MICROS)) return false
  if (from?.status === 'down' || to?.status === 'down') return false
  switch (flight.type) {
    case 'MsgApp':
      return Array.from({ length: flight.entries }, (_, i) => flight.index + 1 + i).some(
        (index) => !isInternal(index, termInAppend(flight, from, index)),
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
