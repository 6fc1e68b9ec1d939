import type { Name } from '../name.ts'

export type GoalInstructionKey =
  | 'writes'
  | 'writesAndUpToDate'
  | 'leader'
  | 'upToDate'
  | 'memberLeads'
  | 'memberRemoved'

/** A goal that an assignment's author can choose. */
export interface AssignmentGoal {
  readonly condition: string
  /** Key of the instruction that students see. */
  readonly instruction: GoalInstructionKey
  /** The member that the goal is about, or an empty string. */
  readonly member: Name
  /** Whether the goal is listed even when it cannot be chosen. */
  readonly alwaysListed: boolean
}

/** Splits a goal that an author typed into conditions to reach in order. `then` separates them, except in quotes. */
export function splitGoalSequence(goal: string): readonly string[] {
  return goal
    .replaceAll(/\s+/g, ' ')
    .split(/,? then (?=(?:[^"]*"[^"]*")*[^"]*$)/)
    .map((condition) => condition.trim())
}

/** Returns the goals offered to an assignment's author, in display order. */
export function listAssignmentGoals(members: readonly Name[]): readonly AssignmentGoal[] {
  const common = { member: '', alwaysListed: true }
  return [
    { ...common, condition: 'writes are answered', instruction: 'writes' },
    {
      ...common,
      condition: 'writes are answered and everybody is up to date',
      instruction: 'writesAndUpToDate',
    },
    { ...common, condition: 'somebody leads', instruction: 'leader' },
    { ...common, condition: 'everybody is up to date', instruction: 'upToDate', alwaysListed: false },
    ...members
      .filter((name) => /^n\d{1,2}$/.test(name))
      .flatMap((member): readonly AssignmentGoal[] => [
        { condition: `${member} leads`, instruction: 'memberLeads', member, alwaysListed: false },
        { condition: `${member} is removed`, instruction: 'memberRemoved', member, alwaysListed: false },
      ]),
  ]
}
