import {
  MEMBER_GLYPH_DETAILS,
  FULL_DETAIL_LEVEL,
  isFullDetail,
  type CalloutTarget,
  type StageDetailLevel,
} from '../../model/protocol/view/layers.ts'
import type { Flight, MemberView, World } from '../../model/protocol/view/world.ts'
import type { SimMicros } from '../../model/position.ts'
import { MIN_CALLOUT_STAGE_WIDTH } from './callouts.ts'
import { snapshotArc, commitNeedleAngle, logRingSlotMidAngle, termFromTermRanges } from './member-glyph.ts'
import { EMPTY_ENTRY_LOOKUP, type EntryLookup } from './entry-lookup.ts'
import { highestLogIndex, isRemovedMember } from './member-marks.ts'
import type { Mark } from './mark.ts'
import { placeLabel, type LabelPlacementConstraints, type LabelAnchor } from './place-label.ts'
import { isLosingQuorum } from './role-ring.ts'
import type { StageTexts } from './scene-texts.ts'
import { truncateMonospaceToWidth } from './key-list.ts'
import { simpleRingSlotMidAngle, findWritesInLog } from './write-ring.ts'

const MAX_LABELED_WRITES = 4

/**
 * Draws a story's stage annotations: an explanation of the newly introduced element and, in the simplified view, the
 * names of the writes in the log. Labels that do not fit are omitted.
 */
export function annotationMarks(
  world: World,
  shown: StageDetailLevel,
  space: LabelPlacementConstraints,
  texts: StageTexts,
  entryAt: EntryLookup,
): readonly Mark[] {
  const marks: Mark[] = []
  const taken = [...space.taken]
  const lines = [...space.lines]
  const label = (
    id: string,
    words: readonly [string, string],
    anchors: readonly LabelAnchor[],
    mono = false,
  ): void => {
    const placed = placeLabel(id, words, anchors, { ...space, taken, lines }, mono)
    if (placed === null) return
    marks.push(...placed.marks)
    taken.push(placed.box)
    lines.push(placed.line)
  }
  const members = world.members.filter((member) => !isRemovedMember(member))
  const { explains, named, layers } = shown
  const hi = highestLogIndex(world)
  // Point at the members with the newest snapshot, which is the one the caption describes.
  const newest = Math.max(...members.map(({ status, firstIndex }) => (status === 'running' ? firstIndex : 0)))
  const anchorsFor = (target: CalloutTarget) =>
    members
      .filter(({ firstIndex }) => target !== 'snapshot' || firstIndex === newest)
      .flatMap((one) => anchorFor(target, one, shown, hi, entryAt) ?? [])
  if (explains !== undefined) label('meaning', texts.annotation(explains), anchorsFor(explains))
  // If the stage is too narrow for a callout, put the newest layer's name wherever it fits.
  if (named !== null && space.layout.size.width < MIN_CALLOUT_STAGE_WIDTH) {
    const anchors = anchorsFor(named)
    const first = members.find(({ name }) => name === anchors[0]?.member)
    if (first !== undefined) label('named', [texts.layerCallout(named, first)[0], ''], anchors)
  }
  if (isFullDetail(shown) || !(layers.includes('memory') || layers.includes('disk'))) return marks
  // Prefer to attach labels to running members.
  const slots = members
    .toSorted((a, b) => Number(a.status === 'down') - Number(b.status === 'down'))
    .flatMap((member) => findWritesInLog(member, entryAt).map((write) => ({ ...write, member })))
  const ids = slots.map(({ index, term }) => `${index}:${term}`)
  for (const id of [...new Set(ids)].slice(-MAX_LABELED_WRITES)) {
    const matching = slots.filter((_, i) => ids[i] === id)
    const anchors = matching.map(({ member, ordinal }) => ({
      member: member.name,
      r: 50,
      angle: simpleRingSlotMidAngle(ordinal),
    }))
    const word = matching[0]?.value || (matching[0]?.key ?? '')
    label(`write:${id}`, [truncateMonospaceToWidth(word, 100, 14), ''], anchors, true)
  }
  return marks
}

/**
 * Returns the glyph details that are visible at a moment and could be explained. Bootstrap entries stay visible for
 * long, so they wait until no append or vote is in flight.
 */
export function findVisibleGlyphDetails(
  world: World,
  at: SimMicros,
  flights: Iterable<Flight>,
): readonly CalloutTarget[] {
  const isBusy = [...flights].some(
    ({ type, entries, sent, arrivesAt }) =>
      sent.at <= at && at < arrivesAt && (entries > 0 || type.includes('Vote')),
  )
  const hi = highestLogIndex(world)
  return MEMBER_GLYPH_DETAILS.filter(
    (detail) =>
      (detail !== 'founding' || !isBusy) &&
      world.members.some(
        (one) =>
          !isRemovedMember(one) &&
          anchorFor(detail, one, FULL_DETAIL_LEVEL, hi, EMPTY_ENTRY_LOOKUP) !== null &&
          (detail !== 'check' || isLosingQuorum(one, at)),
      ),
  )
}

/** Returns the point on a member's glyph where an element is currently shown, or null if it is not. */
function anchorFor(
  target: CalloutTarget,
  one: MemberView,
  shown: StageDetailLevel,
  hi: number,
  entryAt: EntryLookup,
): LabelAnchor | null {
  if (one.status !== 'running') return null
  const at = (r: number, angle: number | null): LabelAnchor => ({ member: one.name, r, angle })
  /** Returns the anchor of the member's newest write in the given index range. */
  const slot = (after: number, upTo: number): LabelAnchor | null => {
    const write = findWritesInLog(one, entryAt).findLast(({ index }) => index > after && index <= upTo)
    if (write === undefined || commitNeedleAngle(write.index, hi) === null) return null
    return at(
      50,
      isFullDetail(shown) ? logRingSlotMidAngle(write.index) : simpleRingSlotMidAngle(write.ordinal),
    )
  }
  switch (target) {
    case 'list':
      return { ...at(50, 90), mirrors: true }
    case 'crown':
      return one.role === 'leader' ? { ...at(82, 10), mirrors: true } : null
    case 'timer':
      return one.role === 'follower' ? at(66, 25) : null
    case 'votes':
      return one.ballots === null ? null : at(66, 30)
    case 'log':
      return at(50, null)
    case 'memory':
      return slot(one.durable, Infinity)
    case 'disk':
      return slot(one.commit, one.durable)
    case 'commit':
      return slot(0, one.commit)
    case 'term':
      return one.role === 'follower' && one.lead === null ? null : { ...at(30, 115), mirrors: true }
    case 'snapshot': {
      const band = snapshotArc(one, hi)
      return band === null
        ? null
        : { ...at(50, (band.from + band.to) / 2), spread: (band.to - band.from) / 2 - 10 }
    }
    case 'check':
      return one.quorumCheck !== null && one.quorumCheck.active.length < one.quorumCheck.quorum
        ? at(66, 18)
        : null
    case 'founding': {
      const index = (one.runs[1]?.index ?? one.last.index + 1) - 1
      return termFromTermRanges(one.runs, index) === 1 && commitNeedleAngle(index, hi) !== null
        ? at(50, logRingSlotMidAngle(index))
        : null
    }
    default:
      return null
  }
}
