import { termAtIndex, type MemberView } from '../../../model/frames/world.ts'

/** The reason that a log exercise's goal is out of reach. `term` is the only term in which it could be reached. */
export type ExerciseDeadEnd =
  | { readonly why: 'lost'; readonly member: string; readonly term: number }
  | { readonly why: 'keeps-entry'; readonly member: string; readonly index: number }
  | { readonly why: 'term-over'; readonly term: number }
  | { readonly why: 'second-election' }

/**
 * Returns why the members that are up can no longer meet a goal that allows one election or names a term, given as its
 * conditions. Returns null while they still can, and for any other goal.
 * @param campaigns The number of elections that the user has started.
 */
export function findExerciseDeadEnd(
  goals: readonly string[],
  members: readonly MemberView[],
  campaigns: number,
): ExerciseDeadEnd | null {
  const matchGoal = (pattern: RegExp): readonly number[] =>
    goals.flatMap((goal) => pattern.exec(goal)?.slice(1).map(Number) ?? [])
  const allowsOne = goals.includes('elections so far = 1')
  if (allowsOne && campaigns > 1) return { why: 'second-election' }
  const term = allowsOne
    ? members.find(({ name, vote }) => vote === name)?.term
    : matchGoal(/^term = (\d+)$/)[0]
  const [index, entryTerm] = matchGoal(/^(?:nobody has )?entry (\d+) of term (\d+)/)
  const up = members.filter(({ status }) => status !== 'down')
  if (term === undefined || up.length === 0) return null
  const inTerm = up.filter((one) => one.term === term)
  const leader = inTerm.find(({ role }) => role === 'leader')
  // A leader never overwrites its own log (Leader Append-Only).
  if (leader !== undefined)
    return index !== undefined && termAtIndex(leader, index) === entryTerm
      ? { why: 'keeps-entry', member: leader.name, index }
      : null
  const canStillCampaign = !allowsOne && up.some((one) => one.term < term)
  if (canStillCampaign || inTerm.some((one) => canStillWin(one, up))) return null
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
