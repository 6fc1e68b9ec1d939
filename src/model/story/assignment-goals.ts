import type { Lang } from '../../base/lang.ts'
import type { Name } from '../name.ts'

/** A goal that an assignment's author can choose: its condition, and the instruction that students see. */
export interface AssignmentGoal {
  readonly condition: string
  readonly assignment: Readonly<Record<Lang, string>>
  /** Whether the goal is listed even when it cannot be chosen. */
  readonly alwaysListed: boolean
}

const COMMON_GOALS: readonly (readonly [condition: string, en: string, zh: string])[] = [
  ['writes are answered', 'Make writes succeed again.', '让写入重新成功。'],
  [
    'writes are answered and everybody is up to date',
    'Make writes succeed, and bring every member up to date.',
    '让写入成功，并让每个成员都跟上。',
  ],
  ['somebody leads', 'Get a leader elected again.', '让集群重新选出领导者。'],
]

/** Returns the goals offered to an assignment's author, in display order. */
export function listAssignmentGoals(members: readonly Name[]): readonly AssignmentGoal[] {
  const rare = [
    ['everybody is up to date', 'Bring every member up to date.', '让每个成员都跟上。'] as const,
    ...members
      .filter((name) => /^n\d{1,2}$/.test(name))
      .flatMap((name) => [
        [`${name} leads`, `Make ${name} the leader.`, `让 ${name} 成为领导者。`] as const,
        [`${name} is removed`, `Take ${name} out of the cluster.`, `把 ${name} 移出集群。`] as const,
      ]),
  ]
  return [...COMMON_GOALS, ...rare].map(([condition, en, zh], index) => ({
    condition,
    assignment: { en, zh },
    alwaysListed: index < COMMON_GOALS.length,
  }))
}
