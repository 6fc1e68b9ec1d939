import type { SlotValues } from './pattern.ts'

/** Syntax tree of a story condition, as plain data, from which a language can build its translation. */
export type ConditionSyntax =
  | { readonly kind: 'and' | 'or'; readonly parts: readonly ConditionSyntax[] }
  | { readonly kind: 'not'; readonly operand: ConditionSyntax }
  | ({ readonly kind: 'cluster' } & PatternMatch)
  | { readonly kind: 'member'; readonly subject: SubjectSyntax; readonly predicate: PatternMatch }
  | {
      readonly kind: 'comparison'
      readonly left: OperandSyntax
      readonly operator: string
      readonly right: OperandSyntax
    }

export type SubjectSyntax =
  | { readonly kind: 'somebody' | 'nobody' | 'everybody' | 'leader' }
  | { readonly kind: 'count'; readonly count: string }
  | { readonly kind: 'names'; readonly names: readonly string[]; readonly isOnly: boolean }

export type OperandSyntax =
  | { readonly kind: 'literal'; readonly text: string }
  | ({ readonly kind: 'metric' } & PatternMatch)
  | { readonly kind: 'seconds-since'; readonly line: string }
  | { readonly kind: 'how-many'; readonly predicate: PatternMatch }

/** A pattern such as `follows MEMBER` and the values of its slots. Predicates use their singular pattern. */
export interface PatternMatch {
  readonly pattern: string
  readonly slots: SlotValues
}
