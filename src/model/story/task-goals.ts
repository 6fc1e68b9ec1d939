import type { Lang } from '../../base/lang.ts'
import type { Name } from '../name.ts'

/** A goal that is offered to whoever makes a task: its condition, and how it is asked of the one who gets it. */
export interface TaskGoal {
  readonly condition: string
  readonly assignment: Readonly<Record<Lang, string>>
  /** It is named even where it cannot be chosen. */
  readonly usual: boolean
}

const USUAL: readonly (readonly [condition: string, en: string, zh: string])[] = [
  ['writes are answered', 'Get writes answered again.', '让写入重新成功。'],
  [
    'writes are answered and everybody is up to date',
    'Get writes answered, and every member up to date.',
    '让写入成功，并让每个成员都跟上。',
  ],
  ['somebody leads', 'Get the cluster a leader again.', '让集群重新选出领导者。'],
]

/** In the order in which they are offered. */
export function taskGoals(members: readonly Name[]): readonly TaskGoal[] {
  const rare = [
    ['everybody is up to date', 'Get every member up to date.', '让每个成员都跟上。'] as const,
    ...members
      .filter((name) => /^n\d{1,2}$/.test(name))
      .flatMap((name) => [
        [`${name} leads`, `Make ${name} the leader.`, `让 ${name} 成为领导者。`] as const,
        [`${name} is removed`, `Take ${name} out of the cluster.`, `把 ${name} 移出集群。`] as const,
      ]),
  ]
  return [...USUAL, ...rare].map(([condition, en, zh], place) => ({
    condition,
    assignment: { en, zh },
    usual: place < USUAL.length,
  }))
}
