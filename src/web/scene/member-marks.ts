import type { MemberView, World } from '../../model/protocol/view/world.ts'
import { memberGlyphBodyMarks } from './member-glyph.ts'
import type { StageLayout } from './layout.ts'
import type { Mark } from './mark.ts'
import { releaseBadgeMarks, type ReleaseBadge } from './release-badge.ts'
import { removedMemberRingMarks, roleRingMarks } from './role-ring.ts'
import type { StageTexts } from './scene-texts.ts'
import { keyListMarks } from './key-list.ts'
import type { EntryLookup } from './entry-lookup.ts'
import { isFullDetail, type StageLayer } from '../../model/protocol/view/layers.ts'
import { simpleLogRingMarks } from './write-ring.ts'

export interface MemberGlyphDrawParams {
  readonly member: MemberView
  /** Highest last index among running members. */
  readonly hi: number
  readonly layout: Pick<StageLayout, 'k' | 'sizeClass' | 'minFontSize'>
  readonly texts: StageTexts
  readonly isHighRate: boolean
  readonly badge: ReleaseBadge | null
  readonly layers: readonly StageLayer[]
  /** Keys written by the user. */
  readonly userKeys: readonly string[]
  readonly entryAt: EntryLookup
}

/**
 * Draws a complete member glyph, centered on the origin at scale 1. Depends only on the member's view, the log window
 * and the size.
 */
export function memberGlyphMarks(input: MemberGlyphDrawParams): readonly Mark[] {
  const { member, hi, layout, texts, isHighRate, badge, layers } = input
  const { k, sizeClass, minFontSize } = layout
  const removed = isRemovedMember(member)
  const marks = [
    ...memberGlyphBodyMarks({ member, hi, k, sizeClass, minFontSize, isHighRate, texts, layers }),
    ...(removed ? removedMemberRingMarks(member) : roleRingMarks(member, k, sizeClass, layers)),
    ...listMarks(input),
    ...(badge === null ? [] : releaseBadgeMarks(member.name, badge, minFontSize / k)),
  ]
  const drawn = removed ? marks.map(faded) : marks
  return drawn.sort((a, b) => a.z - b.z)
}

/**
 * Draws a member's data in the simplified view, as a key list or a ring of writes. Empty at full detail, which has the
 * log band.
 */
function listMarks({ member, layout, layers, userKeys, entryAt }: MemberGlyphDrawParams): readonly Mark[] {
  if (isFullDetail({ layers })) return []
  if (layers.includes('log')) return simpleLogRingMarks(member, layers, entryAt)
  return layers.includes('list') ? keyListMarks({ member, k: layout.k, layers, userKeys }) : []
}

/** Fades a removed member's shapes while keeping its text readable. */
function faded(mark: Mark): Mark {
  return mark.kind === 'text' ? { ...mark, fill: 'i3' } : { ...mark, opacity: mark.opacity * 0.38 }
}

/** Returns whether a member has been removed from the cluster. It is then drawn faded, in its last state. */
export function isRemovedMember({ isVoter, isLearner }: Pick<MemberView, 'isVoter' | 'isLearner'>): boolean {
  return !isVoter && !isLearner
}

/** Returns the highest last log index among members that are up, or among all members if none is. */
export function highestLogIndex(world: World): number {
  const live = world.members.filter((member) => member.status !== 'down' && !isRemovedMember(member))
  return Math.max(0, ...(live.length > 0 ? live : world.members).map((member) => member.last.index))
}
