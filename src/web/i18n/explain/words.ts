import type { Lang } from '../../../base/lang.ts'
import type { Claim, ClaimOf } from '../../../model/claims/claim.ts'
import type { Carried, Part } from '../part.ts'

/** The question about a claim, and the answer in this run's numbers. What is true of every run is a rule's to say. */
export type Ask<K extends Claim['kind']> = Readonly<
  Record<
    Lang,
    {
      readonly asks: (claim: Carried<ClaimOf<K>>) => readonly Part[]
      readonly because: (claim: Carried<ClaimOf<K>>) => readonly Part[]
    }
  >
>

/** The questions and answers of one topic, by the kind of claim that they explain. */
export type AskTable = { readonly [K in Claim['kind']]?: Ask<K> }
