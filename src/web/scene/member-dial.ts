import type { MemberView, World } from '../../model/protocol/view/world.ts'
import { dialMarks } from './dial.ts'
import type { StageLayout } from './layout.ts'
import type { Mark } from './mark.ts'
import { badgeMarks, type ReleaseBadge } from './release-badge.ts'
import { ghostRing, ringMarks } from './ring.ts'
import type { SceneTexts } from './scene-texts.ts'
import { sheetMarks } from './sheet.ts'
import type { EntryAt } from './entry-at.ts'
import { isWhole, type Sign } from '../../model/protocol/view/signs.ts'
import { writeMarks } from './writes.ts'

export interface MemberDial {
  readonly member: MemberView
  /** Highest last index of any live member. */
  readonly hi: number
  readonly layout: Pick<StageLayout, 'k' | 'detail' | 'letters'>
  readonly texts: SceneTexts
  readonly rush: boolean
  readonly badge: ReleaseBadge | null
  /** What is drawn of it. */
  readonly signs: readonly Sign[]
  /** Keys that the reader wrote. */
  readonly own: readonly string[]
  readonly entryAt: EntryAt
}

/** One member round 0,0 at k = 1: unchanged while its view, the window and the size are. */
export function memberMarks(dial: MemberDial): readonly Mark[] {
  const { member, hi, layout, texts, rush, badge, signs } = dial
  const { k, detail, letters } = layout
  const removed = isRemoved(member)
  const marks = [
    ...dialMarks({ member, hi, k, detail, letters, rush, texts, signs }),
    ...(removed ? ghostRing(member) : ringMarks(member, k, detail, signs)),
    ...listMarks(dial),
    ...(badge === null ? [] : badgeMarks(member.name, badge, letters / k)),
  ]
  const drawn = removed ? marks.map(faded) : marks
  return drawn.sort((a, b) => a.z - b.z)
}

/** What it has, as a list on its disc or as the log round its name; the whole dial has a band of its own for it. */
function listMarks({ member, layout, signs, own, entryAt }: MemberDial): readonly Mark[] {
  if (isWhole({ signs })) return []
  if (signs.includes('log')) return writeMarks(member, signs, entryAt)
  return signs.includes('list') ? sheetMarks({ member, k: layout.k, signs, own }) : []
}

/** A ghost's shapes are faint; its name has to be read. */
function faded(mark: Mark): Mark {
  return mark.kind === 'text' ? { ...mark, fill: 'i3' } : { ...mark, opacity: mark.opacity * 0.38 }
}

/** No longer of the cluster: it is drawn as a ghost of its last state. */
export function isRemoved({ isVoter, isLearner }: Pick<MemberView, 'isVoter' | 'isLearner'>): boolean {
  return !isVoter && !isLearner
}

/** Highest last index of any live member; of all when none lives. */
export function highestIndex(world: World): number {
  const live = world.members.filter((member) => member.status !== 'down' && !isRemoved(member))
  return Math.max(0, ...(live.length > 0 ? live : world.members).map((member) => member.last.index))
}
