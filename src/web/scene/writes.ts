import type { MemberView, World } from '../../model/protocol/view/world.ts'
import type { EntryKind } from '../../model/events/trace.ts'
import { LOG_BAND, SLOTS, SLOT_DEGREES, termAt } from './dial.ts'
import { sectorHatchPath, sectorPath } from './geometry.ts'
import { hueIn, shape, type Mark } from './mark.ts'
import type { EntryAt } from './entry-at.ts'
import type { Shown, Sign } from '../../model/protocol/view/signs.ts'

/** What somebody wrote; the other entries are the cluster's own. */
const WRITES: ReadonlySet<EntryKind> = new Set(['put', 'delete', 'txn'])

export interface Write {
  /** How many were written before it. */
  readonly place: number
  readonly index: number
  readonly term: number
  readonly key: string
  /** Of a put; '' else. */
  readonly value: string
}

type Log = Pick<MemberView, 'name' | 'firstIndex' | 'last' | 'runs'>

/** The writes of a member's log, in order. */
export function writesOf({ name, firstIndex, last, runs }: Log, entryAt: EntryAt): readonly Write[] {
  const writes: Write[] = []
  for (let index = firstIndex; index <= last.index; index++) {
    const term = termAt(runs, index)
    const entry = entryAt(index, term, name)
    if (entry !== undefined && WRITES.has(entry.kind))
      writes.push({
        place: writes.length,
        index,
        term,
        key: entry.key || entry.value,
        value: entry.kind === 'put' ? entry.value : '',
      })
  }
  return writes
}

/** Degrees of the middle of a write's slot, while only writes have slots. */
export function writeMiddle(place: number): number {
  return (place % SLOTS) * SLOT_DEGREES + SLOT_DEGREES / 2
}

/** A log of which only the writes were introduced: one slot each, from the top on; filled once it is known to stand, hatched while it is on no disk. */
export function writeMarks(member: MemberView, signs: readonly Sign[], entryAt: EntryAt): readonly Mark[] {
  const id = `member:${member.name}:write`
  const down = member.status === 'down'
  const [inner, outer] = [LOG_BAND.inner + 1.5, LOG_BAND.outer - 1.5]
  const slot = (place: number): string => {
    const middle = writeMiddle(place)
    return sectorPath(inner, outer, middle - SLOT_DEGREES / 2 + 1.4, middle + SLOT_DEGREES / 2 - 1.4)
  }
  const empty = Array.from({ length: SLOTS }, (_, place) => slot(place)).join('')
  return [
    shape(`${id}:slots`, empty, { z: 22, fill: 'bg3' }),
    ...writesOf(member, entryAt)
      .slice(1 - SLOTS)
      .flatMap(({ place, index, term }) => {
        const hue = hueIn(signs, term)
        const isKnown = index <= member.commit
        const stands = signs.includes('disk') ? isKnown && signs.includes('commit') : isKnown || down
        const isHatched =
          (signs.includes('memory') || signs.includes('disk')) && !stands && index > member.durable
        const mark = shape(`${id}:${index}`, slot(place), {
          z: 23,
          opacity: down ? 0.5 : 1,
          ...(stands ? { fill: hue } : { fill: 'bg1', stroke: hue, width: isHatched ? 0.8 : 1.8 }),
        })
        if (!isHatched) return [mark]
        const from = writeMiddle(place) - SLOT_DEGREES / 2
        const hatch = sectorHatchPath(inner, outer, from + 1.4, from + SLOT_DEGREES - 1.4)
        return [mark, shape(`${id}:${index}:hatch`, hatch, { z: 23, stroke: hue, width: 1.2 })]
      }),
  ]
}

/**
 * In a lesson a slot is filled once its write is committed, wherever it is on a disk. That a server may not know it, or forgets it in a
 * crash, is for those who see the whole dial.
 */
export function asLessonsShow(world: World, { stand }: Shown): World {
  if (stand === undefined) return world
  const { last, runs } = world.cluster.committed
  const members = world.members.map((member) => {
    let commit = Math.min(last, member.durable)
    while (commit > member.commit && termAt(member.runs, commit) !== termAt(runs, commit)) commit--
    return commit > member.commit ? { ...member, commit } : member
  })
  return { ...world, members }
}
