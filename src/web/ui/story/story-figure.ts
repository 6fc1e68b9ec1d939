import type { TermAndIndex } from '../../../model/raft-state.ts'
import type { HighlightTarget } from '../../../story/highlight-target.ts'
import type { RichTextPart } from '../../../i18n/text-part.ts'
import type { World } from '../../../model/frames/world.ts'
import type { VoterTally } from '../../../model/claims/claim.ts'
import {
  tallyCurrentVotes,
  tallyVotersWithEntry,
  tallyRunningVoters,
} from '../../../model/frames/voter-tallies.ts'
import { getEntryReplicationStatus } from '../../../model/frames/entry-status.ts'

/** Figure shown next to a caption: a quorum tally or a comparison of log ends. */
export type CaptionFigureData =
  /** One tally for each voter set that needs a majority. */
  | { readonly kind: 'counts'; readonly counts: readonly VoterTally[]; readonly write: string | null }
  | { readonly kind: 'ends'; readonly ends: readonly MemberLogEnd[] }

export interface MemberLogEnd {
  readonly name: string
  readonly at: TermAndIndex
}

/** A caption's text, placeholder names and highlight targets. */
export interface CaptionContent {
  readonly text: readonly RichTextPart[]
  readonly placeholders: readonly string[]
  readonly highlighted: readonly HighlightTarget[]
}

/** Placeholders that show a caption is about how many members are running. */
const RUNNING_COUNT_PLACEHOLDERS = ['how many are up', 'how many are down']

/**
 * Returns the figure for a caption, or null if it refers to no count. Computed from the displayed moment, so it updates
 * during playback.
 */
export function buildCaptionFigureData(
  { text, placeholders, highlighted }: CaptionContent,
  world: World,
  nameOf: (entry: TermAndIndex) => string | null = () => null,
): CaptionFigureData | null {
  const written = text.find((part) => part.kind === 'write')
  const entry = written ?? highlighted.find((one) => one.kind === 'entry')
  const status = entry === undefined ? null : getEntryReplicationStatus(world, entry.index, entry.term)
  if (entry !== undefined && status !== null)
    return countsOf(tallyVotersWithEntry(status, world), written?.text ?? nameOf(entry))
  const candidates = highlighted.flatMap((one) => (one.kind === 'votes' ? [one.member] : []))
  if (candidates.length > 0)
    return countsOf(
      world.members
        .filter(({ name }) => candidates.includes(name))
        .flatMap((one) => tallyCurrentVotes(one, world)),
    )
  const ends = highlighted.flatMap((one) => (one.kind === 'log-end' ? [one.member] : []))
  if (ends.length === 2)
    return {
      kind: 'ends',
      ends: world.members
        .filter(({ name }) => ends.includes(name))
        .map(({ name, last }) => ({ name, at: last })),
    }
  const countsRunning =
    highlighted.some(({ kind }) => kind === 'quorum') ||
    placeholders.some((name) => RUNNING_COUNT_PLACEHOLDERS.includes(name))
  return countsRunning ? countsOf(tallyRunningVoters(world)) : null
}

/** Wraps tallies in a figure. `write` names the write whose copies are counted. */
function countsOf(counts: readonly VoterTally[], write: string | null = null): CaptionFigureData | null {
  return counts.length === 0 ? null : { kind: 'counts', counts, write }
}
