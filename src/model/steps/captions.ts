import type { ActionCaptionFacts } from './action-captions.ts'
import type { ClusterCaptionFacts } from './cluster-captions.ts'
import type { StorageCaptionFacts } from './storage-captions.ts'
import type { TourCaptionFacts } from './tour.ts'

/** The facts from the run that each caption of a step states, by key. The texts are in `src/i18n/<lang>/steps`. */
export interface StepCaptionFacts
  extends ActionCaptionFacts, ClusterCaptionFacts, StorageCaptionFacts, TourCaptionFacts {}

/** A caption as plain data, which each language formats. */
export type StepCaption<K extends keyof StepCaptionFacts = keyof StepCaptionFacts> = {
  [P in K]: { readonly kind: P } & StepCaptionFacts[P]
}[K]
