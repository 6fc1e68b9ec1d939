import type { World } from '../../../model/protocol/view/world.ts'
import type { EntryFacts, TraceEvent } from '../../../model/events/trace.ts'
import { entryKey } from '../../session/store/entry-texts.ts'
import { termAt } from '../../../model/explain/term-at.ts'
import { logShape, type Entries } from '../panels/log/log-shape.ts'
import { struckAt } from '../kit/struck.ts'

/** An index of the log as a lecture hall sees it. */
export interface LogRow {
  readonly index: number
  /** What members had there and lost since the last sentence, by their names. */
  readonly struck: ReadonlyMap<string, EntryFacts>
}

/** The newest indexes, `most` lines of them. A row from which something was struck takes two. */
export function logRows(
  world: World,
  entries: Entries,
  events: readonly TraceEvent[],
  since: number,
  most: number,
): readonly LogRow[] {
  const { folded, lastIndex } = logShape(world, entries, false, firstStruck(events, since))
  const rows: LogRow[] = []
  let lines = 0
  for (let index = lastIndex; index > folded; index--) {
    const struck = struckAt(events, since, index)
    if (struck.size === 0 && isHousekeeping(world, entries, index)) continue
    lines += struck.size > 0 ? 2 : 1
    if (lines > most) break
    rows.unshift({ index, struck })
  }
  return rows
}

/** How a cluster began, what members write about themselves, and the first entry of a term that everybody has or had: no lecture speaks of it. */
function isHousekeeping(world: World, entries: Entries, index: number): boolean {
  const members = world.members.filter(({ firstIndex }) => firstIndex <= index)
  const terms = members.map((member) => termAt(member, index))
  const kinds = terms.map((term, i) => entries.get(entryKey(index, term), members[i]?.name)?.kind)
  return (
    terms.every(
      (term, i) =>
        term === 0 ||
        (term === 1 && kinds[i] === 'conf-change') ||
        kinds[i] === 'attributes' ||
        kinds[i] === 'version',
    ) ||
    (kinds[0] === 'no-op' && terms.every((term) => term === terms[0]))
  )
}

function firstStruck(events: readonly TraceEvent[], since: number): number {
  return Math.min(
    ...events.flatMap((event) => (event.kind === 'truncated' && event.at >= since ? [event.from] : [])),
  )
}
