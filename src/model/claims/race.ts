import type { ElectionRace, RaceRow } from './claim.ts'

/** Lists the members that drew no longer a timeout than the first to time out, and so had started theirs later. */
export function listLaterStarters<Row extends Pick<RaceRow, 'timer'>>(race: {
  readonly start: ElectionRace['start']
  readonly rows: readonly Row[]
}): readonly Row[] {
  const [first, ...others] = race.rows
  const shortest = race.start === 'first' ? (first?.timer?.timeout ?? 0) : 0
  return others.filter(({ timer }) => timer !== null && timer.timeout <= shortest && timer.left > 0)
}
