import { termAtIndex, type MemberView } from '../../../model/frames/world.ts'

/** The reason that a log exercise's goal is out of reach. `term` is the term that the goal requires. */
export type ExerciseDeadEnd =
  | { readonly why: 'lost'; readonly member: string; readonly term: number }
  | { readonly why: 'keeps-entry'; readonly member: string; readonly index: number }
  | { readonly why: 'term-over'; readonly term: number }

/**
 * Returns why the members that are up can no longer meet the goal of `buildLogExercise`, given as its conditions.
 * Returns null while they still can, and for a goal that names no term, since that allows another election.
 */
export function findExerciseDeadEnd(
  goals: readonly string[],
  members: readonly MemberView[],
): ExerciseDeadEnd | null {
  const matchGoal = (pattern: RegExp): readonly number[] =>
    goals.flatMap((goal) => pattern.exec(goal)?.slice(1).map(Number) ?? [])
  const [term] = matchGoal(/^term = (\d+)$/)
  const [index, entryTerm] = matchGoal(/^nobody has entry (\d+) of term (\d+)$/)
  const up = members.filter(({ status }) => status !== 'down')
  if (term === undefined || up.length === 0) return null
  const inTerm = up.filter((one) => one.term === term)
  const leader = inTerm.find(({ role }) => role === 'leader')
  // A leader never overwrites its own log (Leader Append-Only).
  if (leader !== undefined)
    return index !== undefined && termAtIndex(leader, index) === entryTerm
      ? { why: 'keeps-entry', member: leader.name, index }
      : null
  if (up.some((one) => one.term < term) || inTerm.some((one) => canStillWin(one, up))) return null
  const candidate = inTerm.find(({ name, vote }) => vote === name)
  return candidate !== undefined && inTerm.every(({ lead }) => lead === null)
    ? { why: 'lost', member: candidate.name, term }
    : { why: 'term-over', term }
}

/** Returns whether a member is a candidate whose granted and outstanding votes add up to a quorum. */
function canStillWin({ ballots }: MemberView, up: readonly MemberView[]): boolean {
  if (ballots === null) return false
  const possible = ballots.voters.filter(
    (name) =>
      ballots.votes.find(({ voter }) => voter === name)?.granted ?? up.some((one) => one.name === name),
  )
  return possible.length >= ballots.quorum
}
