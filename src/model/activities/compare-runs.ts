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
  /** When it begins, and when the two first take different courses, in the changed run's time. */
  readonly beginsAt: SimMicros
  readonly at: SimMicros
}

export interface Alignment {
  /** The most that a row may begin earlier or later than its counterpart. */
  readonly tolerance: SimMicros
  /** Converts a time of the original, if the changed run's actions have other times. */
  readonly toChangedTime?: (at: SimMicros) => SimMicros
  /** Whether the runs have different members, so that the name of an election's winner means nothing. */
  readonly hasOtherMembers?: boolean
}

/**
 * Lists the differences in the order of their beginnings. A row is compared with the nearest of its kind in the other
 * run. Traffic and the storage's routine are left out, because a few bytes move them.
 */
export function compareRuns(
  original: readonly Milestone[],
  changed: readonly Milestone[],
  { tolerance, toChangedTime = (at) => at, hasOtherMembers = false }: Alignment,
): readonly RunDifference[] {
  const [before, after] = [listComparedRows(original), listComparedRows(changed)]
  const unmatched = new Map(before.map((row): [string, ActivityRow[]] => [getLabel(row), []]))
  for (const row of before) unmatched.get(getLabel(row))?.push(row)
  const counterparts = new Map<ActivityRow, ActivityRow>()
  const expectedAt = (was: ActivityRow): SimMicros => toChangedTime(beginningOf(was))
  const endsAlike = (was: ActivityRow, row: ActivityRow): boolean =>
    getOutcome(was, hasOtherMembers) === getOutcome(row, hasOtherMembers)
  // An action comes exactly when it is expected, so one that was skipped must not take the place of the next.
  for (const [limit, mustEndAlike] of [
    [0, false],
    [tolerance, true],
    [tolerance, false],
  ] as const)
    for (const row of after.filter((one) => !counterparts.has(one))) {
      const candidates = unmatched.get(getLabel(row)) ?? []
      const index = candidates.findIndex(
        (was) =>
          Math.abs(expectedAt(was) - beginningOf(row)) <= limit && (!mustEndAlike || endsAlike(was, row)),
      )
      if (index >= 0) for (const was of candidates.splice(index, 1)) counterparts.set(row, was)
    }
  const differing = after.flatMap((row): RunDifference | readonly [] => {
    const was = counterparts.get(row) ?? null
    if (was !== null && endsAlike(was, row)) return []
    const beginsAt = beginningOf(row)
    return { row: row.id, was, beginsAt, at: was === null ? beginsAt : findParting(was, row, toChangedTime) }
  })
  const missing = [...unmatched.values()]
    .flat()
    .map((was) => ({ row: null, was, beginsAt: expectedAt(was), at: expectedAt(was) }))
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
function getOutcome(row: ActivityRow, isAnonymous: boolean): string {
  const fates = row.requests.map(({ sent, decided }) => {
    if (sent.event.what.verb === 'get' && decided?.view.state === 'ok') return `read ${decided.view.value}`
    const status = decided?.view.status?.kind
    return status === 'lost' || status === 'stale' ? status : (decided?.view.state ?? 'waiting')
  })
  if (fates.length > 0) return fates.join()
  const { name, event, summary } = findOutcome(row)
  if (row.series === 'campaign') {
    const isStale = row.milestones.some((one) => one.name === 'stale-log')
    if (name !== 'won' || event.kind !== 'election') return `no winner ${isStale}`
    return isAnonymous ? 'won' : `won by ${event.member}`
  }
  const consequence = summary?.kind === 'consequence' ? summary : row.milestones[0].summary
  return `${name === 'fatal-exit'} ${consequence?.kind === 'consequence' ? consequence.state : ''}`
}

/** Returns the time of the first milestone that only one of two rows has. */
function findParting(
  was: ActivityRow,
  row: ActivityRow,
  toChangedTime: (at: SimMicros) => SimMicros,
): SimMicros {
  const [longer, shorter] = was.milestones.length > row.milestones.length ? [was, row] : [row, was]
  const index = longer.milestones.findIndex(({ name }, i) => name !== shorter.milestones[i]?.name)
  const [before, after] = [was, row].map(({ milestones }) => milestones[Math.max(0, index)]?.event.at)
  return Math.min(before === undefined ? Infinity : toChangedTime(before), after ?? Infinity)
}
