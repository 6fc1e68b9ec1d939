import type { MemberView, World } from '../../model/protocol/view/world.ts'
import type { EntryKind } from '../../model/events/trace.ts'
import {
  LOG_RING_RADII,
  LOG_RING_SLOT_COUNT,
  LOG_RING_SLOT_DEGREES,
  termFromTermRanges,
} from './member-glyph.ts'
import { sectorHatchPath, sectorPath } from './geometry.ts'
import { termColorIfShown, shapeMark, type Mark } from './mark.ts'
import type { EntryLookup } from './entry-lookup.ts'
import type { StageDetailLevel, StageLayer } from '../../model/protocol/view/layers.ts'

/** Entry kinds that come from client writes. All others are internal to the cluster. */
const WRITE_KINDS: ReadonlySet<EntryKind> = new Set(['put', 'delete', 'txn'])

export interface LoggedWrite {
  /** Zero-based position among the writes in the log. */
  readonly ordinal: number
  readonly index: number
  readonly term: number
  readonly key: string
  /** The value of a put, or '' for other writes. */
  readonly value: string
}

type Log = Pick<MemberView, 'name' | 'firstIndex' | 'last' | 'runs'>

/** Returns the client writes in a member's log, in order. */
export function findWritesInLog(
  { name, firstIndex, last, runs }: Log,
  entryAt: EntryLookup,
): readonly LoggedWrite[] {
  const writes: LoggedWrite[] = []
  for (let index = firstIndex; index <= last.index; index++) {
    const term = termFromTermRanges(runs, index)
    const entry = entryAt(index, term, name)
    if (entry !== undefined && WRITE_KINDS.has(entry.kind))
      writes.push({
        ordinal: writes.length,
        index,
        term,
        key: entry.key || entry.value,
        value: entry.kind === 'put' ? entry.value : '',
      })
  }
  return writes
}

/**
 * Returns the angle in degrees of the middle of a write's slot in the simplified ring, where only writes have slots.
 */
export function simpleRingSlotMidAngle(ordinal: number): number {
  return (ordinal % LOG_RING_SLOT_COUNT) * LOG_RING_SLOT_DEGREES + LOG_RING_SLOT_DEGREES / 2
}

/**
 * Draws the simplified log ring, with one slot per write, clockwise from the top. A write is filled once committed and
 * hatched while not on disk.
 */
export function simpleLogRingMarks(
  member: MemberView,
  layers: readonly StageLayer[],
  entryAt: EntryLookup,
): readonly Mark[] {
  const id = `member:${member.name}:write`
  const down = member.status === 'down'
  const [inner, outer] = [LOG_RING_RADII.inner + 1.5, LOG_RING_RADII.outer - 1.5]
  const slot = (ordinal: number): string => {
    const middle = simpleRingSlotMidAngle(ordinal)
    return sectorPath(
      inner,
      outer,
      middle - LOG_RING_SLOT_DEGREES / 2 + 1.4,
      middle + LOG_RING_SLOT_DEGREES / 2 - 1.4,
    )
  }
  const empty = Array.from({ length: LOG_RING_SLOT_COUNT }, (_, ordinal) => slot(ordinal)).join('')
  return [
    shapeMark(`${id}:slots`, empty, { z: 22, fill: 'bg3' }),
    ...findWritesInLog(member, entryAt)
      .slice(1 - LOG_RING_SLOT_COUNT)
      .flatMap(({ ordinal, index, term }) => {
        const hue = termColorIfShown(layers, term)
        const isKnown = index <= member.commit
        const isFilled = layers.includes('disk') ? isKnown && layers.includes('commit') : isKnown || down
        const isHatched =
          (layers.includes('memory') || layers.includes('disk')) && !isFilled && index > member.durable
        const mark = shapeMark(`${id}:${index}`, slot(ordinal), {
          z: 23,
          opacity: down ? 0.5 : 1,
          ...(isFilled ? { fill: hue } : { fill: 'bg1', stroke: hue, width: isHatched ? 0.8 : 1.8 }),
        })
        if (!isHatched) return [mark]
        const from = simpleRingSlotMidAngle(ordinal) - LOG_RING_SLOT_DEGREES / 2
        const hatch = sectorHatchPath(inner, outer, from + 1.4, from + LOG_RING_SLOT_DEGREES - 1.4)
        return [mark, shapeMark(`${id}:${index}:hatch`, hatch, { z: 23, stroke: hue, width: 1.2 })]
      }),
  ]
}

/**
 * Adjusts the world for lessons: an entry counts as committed on every member that has it on disk, even if that member
 * does not know yet or forgot it in a crash.
 */
export function simplifyCommitsForLesson(world: World, { arrangement }: StageDetailLevel): World {
  if (arrangement === undefined) return world
  const { last, runs } = world.cluster.committed
  const members = world.members.map((member) => {
    let commit = Math.min(last, member.durable)
    while (
      commit > member.commit &&
      termFromTermRanges(member.runs, commit) !== termFromTermRanges(runs, commit)
    )
      commit--
    return commit > member.commit ? { ...member, commit } : member
  })
  return { ...world, members }
}
