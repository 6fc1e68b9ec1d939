import { markGlossaryTerms } from '../../web/i18n/mark-glossary-terms.ts'
import { partsToPlainText } from '../../web/i18n/text-part.ts'
import { proseToTextParts } from '../../web/i18n/prose-parts.ts'
import type { Glossary } from '../../web/i18n/story-texts.ts'
import type { StillFrame } from '../../model/protocol/view/guide.ts'
import { FULL_DETAIL_LEVEL } from '../../model/protocol/view/layers.ts'
import type { StoryStep } from '../../model/story/story.ts'
import type { PosterContent } from '../../web/ui/embed-dialog/poster.ts'
import { buildHighlights } from '../../web/ui/kit/build-highlights.ts'
import { stageLayersForCaption } from '../../web/ui/kit/layers-for-caption.ts'
import { stageLayersForEmbeddedRun } from '../../web/ui/kit/layers-for-run.ts'

/**
 * Prepares a story step for a poster, highlighting what its caption refers to. Shows only the layers that the step
 * needs, unless `isFullDetail` is set.
 */
export function storyStepPosterContent(
  { say, values, highlights, layers }: StoryStep,
  still: StillFrame,
  isFullDetail: boolean,
  { terms, lang }: Glossary,
): PosterContent {
  const captionParts = proseToTextParts(say, values, lang)
  const detail = isFullDetail
    ? FULL_DETAIL_LEVEL
    : stageLayersForCaption({ highlights, layers }, markGlossaryTerms(captionParts, terms, lang), still)
  return {
    still,
    highlights: buildHighlights(highlights, captionParts),
    detail,
    caption: partsToPlainText(captionParts),
  }
}

/** Prepares a poster for a moment of a run outside any story, with no caption or highlights. */
export function uncaptionedPosterContent(still: StillFrame, isFullDetail: boolean): PosterContent {
  return {
    still,
    highlights: null,
    detail: isFullDetail ? FULL_DETAIL_LEVEL : stageLayersForEmbeddedRun(FULL_DETAIL_LEVEL, [], still),
    caption: null,
  }
}
