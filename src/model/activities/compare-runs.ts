/** Compares two runs by their rows of *What happened*. */
import type { SimMicros } from '../position.ts'
import type { Milestone } from './activity.ts'
import { type ActivityRow, findOutcome, listActivityRows } from './rows.ts'

/** An activity that ends differently in two runs, or that only one of them has. */
export interface RunDifference {
  /** The ID of its row in the changed run, or null. */
  readonly row: number | null
  /** Its row in the original, or null. */
  readonly was: ActivityRow | null
  /** When it begins, and when the two first take different courses. */
  readonly beginsAt: SimMicros
  readonly at: SimMicros
}

/**
 * Lists the differences in the order of their beginnings. A row is compared with the nearest of its kind in the other
 * run. Traffic and the storage's routine are left out, because a few bytes move them.
 * @param tolerance The most that a row may begin earlier or later than its counterpart.
 */
export function compareRuns(
  original: readonly Milestone[],
  changed: readonly Milestone[],
  tolerance: SimMicros,
): readonly RunDifference[] {
  const [before, after] = [listComparedRows(original), listComparedRows(changed)]
  const unmatched = new Map(before.map((row): [string, ActivityRow[]] => [getLabel(row), []]))
  for (const row of before) unmatched.get(getLabel(row))?.push(row)
  const counterparts = new Map<ActivityRow, ActivityRow>()
  // An action has its original time, so one that was skipped must not take the place of the next.
  for (const limit of [0, tolerance])
    for (const row of after.filter((one) => !counterparts.has(one))) {
      const candidates = unmatched.get(getLabel(row)) ?? []
      const index = candidates.findIndex((one) => Math.abs(beginningOf(one) - beginningOf(row)) <= limit)
      if (index >= 0) for (const was of candidates.splice(index, 1)) counterparts.set(row, was)
    }
  const differing = after.flatMap((row): RunDifference | readonly [] => {
    const was = counterparts.get(row) ?? null
    if (was !== null && getOutcome(was) === getOutcome(row)) return []
    const beginsAt = beginningOf(row)
    return { row: row.id, was, beginsAt, at: was === null ? beginsAt : findParting(was, row) }
  })
  const missing = [...unmatched.values()]
    .flat()
    .map((was) => ({ row: null, was, beginsAt: beginningOf(was), at: beginningOf(was) }))
  return [...differing, ...missing].sort((a, b) => a.beginsAt - b.beginsAt)
}

function listComparedRows(milestones: readonly Milestone[]): readonly ActivityRow[] {
  return listActivityRows(milestones).filter(({ series }) => series === undefined || series === 'campaign')
}

function beginningOf({ milestones: [first] }: ActivityRow): SimMicros {
  return first.event.at
}

/** Returns what kind of thing a row is about. It names no member, since another may have the same role. */
function getLabel({ series, milestones: [{ name, event }] }: ActivityRow): string {
  if (event.kind === 'client-sent') return `${event.client} ${event.what.verb}`
  return series ?? (event.kind === 'input' ? event.input.kind : name)
}

/** Returns how a row ends: the fate of each request or the value that it read, the winner of an election, or whether a fault stops writes. */
function getOutcome(row: ActivityRow): string {
  const fates = row.requests.map(({ sent, decided }) => {
    if (sent.event.what.verb === 'get' && decided?.view.state === 'ok') return `read ${decided.view.value}`
    const status = decided?.view.status?.kind
    return status === 'lost' || status === 'stale' ? status : (decided?.view.state ?? 'waiting')
  })
  if (fates.length > 0) return fates.join()
  const { name, event, summary } = findOutcome(row)
  if (row.series === 'campaign') {
    const isStale = row.milestones.some((one) => one.name === 'stale-log')
    return name === 'won' && event.kind === 'election' ? `won by ${event.member}` : `no winner ${isStale}`
  }
  const consequence = summary?.kind === 'consequence' ? summary : row.milestones[0].summary
  return `${name === 'fatal-exit'} ${consequence?.kind === 'consequence' ? consequence.state : ''}`
}

/** Returns the time of the first milestone that only one of two rows has. */
function findParting(one: ActivityRow, other: ActivityRow): SimMicros {
  const [longer, shorter] = one.milestones.length > other.milestones.length ? [one, other] : [other, one]
  const index = longer.milestones.findIndex(({ name }, i) => name !== shorter.milestones[i]?.name)
  return Math.min(
    ...[one, other].map(({ milestones }) => milestones[Math.max(0, index)]?.event.at ?? Infinity),
  )
}
