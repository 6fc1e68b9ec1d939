/** The shape of each language's table of request causes, and the functions that read it. */
import type { Refusal, RequestObstacle } from '../model/frames/request-cause.ts'
import { asCaptionData, type BrandedCaptionData, partsToPlainText, type RichTextPart } from './text-part.ts'

type Parts = readonly RichTextPart[]
type OfKind<T, K> = T extends { readonly kind: infer Kinds }
  ? K extends Kinds
    ? BrandedCaptionData<T>
    : never
  : never

/** A sentence without its period, a few words for a narrow row, and a row's text if the sentence is too long for that. */
type ObstacleForms = readonly [sentence: Parts, brief: string, row?: string]

export interface RequestCauseTexts {
  readonly obstacles: {
    readonly [K in RequestObstacle['kind']]: (
      obstacle: OfKind<RequestObstacle, K>,
      isPast: boolean,
    ) => ObstacleForms
  }
  readonly refusals: { readonly [K in Refusal['kind']]: (refusal: OfKind<Refusal, K>) => Parts }
}

/** @param hasEnded Whether the request has ended, so that the words are in the past tense. */
export function describeObstacle(
  { obstacles }: RequestCauseTexts,
  obstacle: RequestObstacle,
  hasEnded: boolean,
): { readonly sentence: Parts; readonly row: string; readonly brief: string } {
  const describe = obstacles[obstacle.kind] as (obstacle: unknown, isPast: boolean) => ObstacleForms
  const [sentence, brief, row = partsToPlainText(sentence)] = describe(
    obstacle,
    hasEnded || 'isOver' in obstacle,
  )
  return { sentence, row, brief }
}

export function describeRefusal({ refusals }: RequestCauseTexts, refusal: Refusal): Parts {
  return (refusals[refusal.kind] as (refusal: unknown) => Parts)(asCaptionData(refusal))
}
