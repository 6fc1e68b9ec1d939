import type { PatternSlotValues } from './pattern.ts'

/** Syntax tree of a story condition, as plain data, from which a language can build its translation. */
export type StoryConditionAst =
  | { readonly kind: 'and' | 'or'; readonly parts: readonly StoryConditionAst[] }
  | { readonly kind: 'not'; readonly operand: StoryConditionAst }
  | ({ readonly kind: 'cluster' } & ConditionPatternMatch)
  | {
      readonly kind: 'member'
      readonly subject: ConditionSubjectAst
      readonly predicate: ConditionPatternMatch
    }
  | {
      readonly kind: 'comparison'
      readonly left: ConditionOperandAst
      readonly operator: string
      readonly right: ConditionOperandAst
    }

export type ConditionSubjectAst =
  | { readonly kind: 'somebody' | 'nobody' | 'everybody' | 'leader' }
  | { readonly kind: 'count'; readonly count: string }
  | { readonly kind: 'names'; readonly names: readonly string[]; readonly isOnly: boolean }

export type ConditionOperandAst =
  | { readonly kind: 'literal'; readonly text: string }
  | ({ readonly kind: 'metric' } & ConditionPatternMatch)
  | { readonly kind: 'seconds-since'; readonly line: string }
  | { readonly kind: 'how-many'; readonly predicate: ConditionPatternMatch }

/** A pattern such as `follows MEMBER` and the values of its slots. Predicates use their singular pattern. */
export interface ConditionPatternMatch {
  readonly pattern: string
  readonly slots: PatternSlotValues
}
