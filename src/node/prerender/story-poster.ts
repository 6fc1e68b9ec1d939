import type { StoryPoster } from '../../web/boot/story-poster.ts'
import { partsToPlainText } from '../../i18n/text-part.ts'
import { proseToTextParts } from '../../i18n/prose-parts.ts'
import { getTranslator } from '../../i18n/translator.ts'
import type { StillFrame } from '../../story/queries.ts'
import { getDisabledSafetyRules } from '../../model/recording/config.ts'
import type { StageSize } from '../../renderer/layout/layout-constraints.ts'
import { buildStillFrameDrawing, drawWithNote } from '../../renderer/still-drawing.ts'
import { escapeXml, marksToSvg } from '../../renderer/to-svg-string.ts'
import { hasStoryFigure } from '../../story/page/side-view.ts'
import type { PlayedStory } from '../../story/story.ts'
import { buildCaptionEmphasis } from '../../renderer/caption-emphasis.ts'
import { formatDisabledRules, formatRecordingNote } from '../../i18n/captions.ts'

/** Typical stage sizes in px for each layout. On other screens the poster is scaled. */
const STAGE_SIZES = {
  alone: { width: 1440, height: 620 },
  desktop: { width: 820, height: 600 },
  phone: { width: 390, height: 400 },
}

/**
 * Returns the JSON of a story step's title, image and caption, which are shown while the app loads. `step` counts from 0, and
 * `still` is that step's frame.
 */
export function buildLoadingPoster(
  name: string,
  story: PlayedStory,
  step: number,
  still: StillFrame,
): string {
  const { title, lang, steps, runs } = story
  const storyStep = steps[step]
  const config = runs[storyStep?.run ?? 0]?.recording.config
  if (storyStep === undefined || config === undefined) throw new Error(`${name} has no step ${step + 1}`)
  const headline = proseToTextParts(storyStep.headline, storyStep.values, lang)
  const rulesOff = formatDisabledRules(getDisabledSafetyRules(config), getTranslator(lang))
  const renderSvg = (size: StageSize): string => {
    // No image if a question hides the members, or if the step shows two runs side by side.
    if (storyStep.sideView.view === 'only clients' || storyStep.beside !== null) return ''
    const marks = drawWithNote(formatRecordingNote(story, lang), size, (rest) =>
      buildStillFrameDrawing(still, lang, {
        size: rest,
        rulesOff,
        emphasis: buildCaptionEmphasis(storyStep, headline),
      }),
    )
    return marksToSvg(marks, size, (token) => `var(--${token})`, { minify: true })
  }
  const hasFigure = hasStoryFigure(storyStep.sideView)
  const poster: StoryPoster = {
    title: escapeXml(title),
    caption: escapeXml(partsToPlainText(headline)),
    isAlone: !hasFigure,
    desktop: renderSvg(hasFigure ? STAGE_SIZES.desktop : STAGE_SIZES.alone),
    // On a phone, the step's figure replaces the stage.
    phone: hasFigure ? '' : renderSvg(STAGE_SIZES.phone),
  }
  return JSON.stringify(poster)
}
