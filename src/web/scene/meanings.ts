import { DETAILS, EVERYTHING, isWhole, type Explained, type Shown } from '../../model/protocol/view/signs.ts'
import type { Flight, MemberView, World } from '../../model/protocol/view/world.ts'
import type { SimMicros } from '../../model/position.ts'
import { CALLOUTS } from './callouts.ts'
import { droppedSlots, needleAngle, slotMiddle, termAt } from './dial.ts'
import { NO_ENTRIES, type EntryAt } from './entry-at.ts'
import { highestIndex, isRemoved } from './member-dial.ts'
import type { Mark } from './mark.ts'
import { placeLabel, type LabelRoom, type Root } from './place-label.ts'
import { isUnheard } from './ring.ts'
import type { SceneTexts } from './scene-texts.ts'
import { cut } from './sheet.ts'
import { writeMiddle, writesOf } from './writes.ts'

/** So many writes are called by name. */
const NAMED = 4

/**
 * What a story's picture says of itself: the meaning of the sign that is new, and, where logs are rings of few slots, which write each slot
 * is. What finds no room is left out.
 */
export function meaningMarks(
  world: World,
  shown: Shown,
  room: LabelRoom,
  texts: SceneTexts,
  entryAt: EntryAt,
): readonly Mark[] {
  const marks: Mark[] = []
  const taken = [...room.taken]
  const lines = [...room.lines]
  const label = (
    id: string,
    words: readonly [string, string],
    roots: readonly Root[],
    mono = false,
  ): void => {
    const placed = placeLabel(id, words, roots, { ...room, taken, lines }, mono)
    if (placed === null) return
    marks.push(...placed.marks)
    taken.push(placed.box)
    lines.push(placed.line)
  }
  const members = world.members.filter((member) => !isRemoved(member))
  const { explains, named, signs } = shown
  const hi = highestIndex(world)
  // The newest snapshot is the one that is spoken of.
  const newest = Math.max(...members.map(({ status, firstIndex }) => (status === 'running' ? firstIndex : 0)))
  const rootsOf = (sign: Explained) =>
    members
      .filter(({ firstIndex }) => sign !== 'snapshot' || firstIndex === newest)
      .flatMap((one) => rootOf(sign, one, shown, hi, entryAt) ?? [])
  if (explains !== undefined) label('meaning', texts.meaning(explains), rootsOf(explains))
  // Where a callout has no room, the word of the newest sign stands wherever there is some.
  if (named !== null && room.layout.size.width < CALLOUTS) {
    const roots = rootsOf(named)
    const first = members.find(({ name }) => name === roots[0]?.member)
    if (first !== undefined) label('named', [texts.sign(named, first)[0], ''], roots)
  }
  if (isWhole(shown) || !(signs.includes('memory') || signs.includes('disk'))) return marks
  // Names stand at those that run, if they can.
  const slots = members
    .toSorted((a, b) => Number(a.status === 'down') - Number(b.status === 'down'))
    .flatMap((member) => writesOf(member, entryAt).map((write) => ({ ...write, member })))
  const ids = slots.map(({ index, term }) => `${index}:${term}`)
  for (const id of [...new Set(ids)].slice(-NAMED)) {
    const own = slots.filter((_, i) => ids[i] === id)
    const roots = own.map(({ member, place }) => ({ member: member.name, r: 50, angle: writeMiddle(place) }))
    const word = own[0]?.value || (own[0]?.key ?? '')
    label(`write:${id}`, [cut(word, 100, 14), ''], roots, true)
  }
  return marks
}

/** The details that whole dials have at a moment. The first entries are there for long: they wait until no entry and no vote is on its way. */
export function detailsOf(world: World, at: SimMicros, flights: Iterable<Flight>): readonly Explained[] {
  const isBusy = [...flights].some(
    ({ type, entries, sent, arrivesAt }) =>
      sent.at <= at && at < arrivesAt && (entries > 0 || type.includes('Vote')),
  )
  const hi = highestIndex(world)
  return DETAILS.filter(
    (detail) =>
      (detail !== 'founding' || !isBusy) &&
      world.members.some(
        (one) =>
          !isRemoved(one) &&
          rootOf(detail, one, EVERYTHING, hi, NO_ENTRIES) !== null &&
          (detail !== 'check' || isUnheard(one, at)),
      ),
  )
}

/** Where a member shows a sign now; null where it does not. */
function rootOf(sign: Explained, one: MemberView, shown: Shown, hi: number, entryAt: EntryAt): Root | null {
  if (one.status !== 'running') return null
  const at = (r: number, angle: number | null): Root => ({ member: one.name, r, angle })
  /** The slot of its newest write among these entries. */
  const slot = (after: number, upTo: number): Root | null => {
    const write = writesOf(one, entryAt).findLast(({ index }) => index > after && index <= upTo)
    if (write === undefined || needleAngle(write.index, hi) === null) return null
    return at(50, isWhole(shown) ? slotMiddle(write.index) : writeMiddle(write.place))
  }
  switch (sign) {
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
      const band = droppedSlots(one, hi)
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
      return termAt(one.runs, index) === 1 && needleAngle(index, hi) !== null
        ? at(50, slotMiddle(index))
        : null
    }
    default:
      return null
  }
}
