/** Every text of a violation names the damage first. The invariant follows as a demand, which cannot be read as a fact. */
import type { Damage, DamageFacts, InvariantName } from '../model/invariants.ts'
import type { BrandedCaptionData, RichTextPart, StateClaimTemplate } from './text-part.ts'

/** Each is a bold headline with the checker's values. Only an error message follows it. */
export type DamageTexts = { readonly [K in keyof DamageFacts]: StateClaimTemplate<DamageFacts[K]> }

export interface InvariantText {
  readonly name: string
  /** What must hold, as a clause. */
  readonly demand: string
  /** The damage in a few words, for a place that has no room for its values. */
  readonly harm: string
}

export type InvariantTexts = Readonly<Record<InvariantName, InvariantText>>

export function formatDamage(
  texts: DamageTexts,
  damage: BrandedCaptionData<Damage>,
): readonly RichTextPart[] {
  return (texts[damage.kind] as (facts: typeof damage) => readonly RichTextPart[])(damage)
}
