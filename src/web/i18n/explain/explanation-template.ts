import type { Lang } from '../../../base/lang.ts'
import type { Claim, ClaimOf } from '../../../model/claims/claim.ts'
import type { CaptionData, TextPart } from '../text-part.ts'

/**
 * Question and answer templates for one kind of claim, per language. The answer uses this run's values; general
 * statements belong to the cited rule.
 */
export type ExplanationTemplate<K extends Claim['kind']> = Readonly<
  Record<
    Lang,
    {
      readonly question: (claim: CaptionData<ClaimOf<K>>) => readonly TextPart[]
      readonly answer: (claim: CaptionData<ClaimOf<K>>) => readonly TextPart[]
    }
  >
>

/** Why-card templates for one topic, keyed by the kind of claim they explain. */
export type ExplanationTable = { readonly [K in Claim['kind']]?: ExplanationTemplate<K> }
