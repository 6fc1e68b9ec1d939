import { describeDamage as describeInEnglish } from '../../src/i18n/en/violations.ts'
import type { Damage } from '../../src/model/invariants.ts'
import type { ExplainedViolation } from '../../src/sim/cluster/checkers/checker-set.ts'

/** A violation that a checker has found, or a test's own oracle, which puts the damage into words itself. */
export interface TestViolation extends Pick<ExplainedViolation, 'at' | 'allowedBy'> {
  readonly invariant: string
  readonly damage: Damage | string
}

/** Returns a violation's damage in English, as its caption begins. */
export function describeDamage({ damage }: Pick<TestViolation, 'damage'>): string {
  return typeof damage === 'string' ? damage : describeInEnglish(damage)
}
