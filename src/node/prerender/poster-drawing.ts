import type { Lang } from '../../base/lang.ts'
import type { StillFrame } from '../../model/protocol/view/guide.ts'
import { FULL_DETAIL_LEVEL } from '../../model/protocol/view/layers.ts'
import { getCaptionDetailLevel } from '../../model/story/story-layers.ts'
import type { PlayedStory, StoryStep } from '../../model/story/story.ts'
import { proseToTextParts } from '../../web/i18n/prose-parts.ts'
import { partsToPlainText } from '../../web/i18n/text-part.ts'
import { shapeMark, transformMarks } from '../../web/renderer/mark.ts'
import { addCaptionSubjects } from '../../web/ui/embed-dialog/alt-text.ts'
import {
  drawStagePoster,
  NARROW_POSTER_SIZE,
  POSTER_SIZE,
  type PosterContent,
  type PosterDrawing,
} from '../../web/ui/embed-dialog/poster.ts'
import { buildHighlights } from '../../web/ui/kit/build-highlights.ts'
import {
  buildPosterFigure,
  describePosterFigure,
  drawMemberRow,
  drawPosterFigure,
  FIGURE_WIDTH,
  MEMBER_ROW_HEIGHT,
  type PosterFigure,
} from './figure-poster.ts'
import { drawTwoRunsPoster } from './two-runs-poster.ts'

/** Draws what an embed shows at a story's step, whose frame is `still`. */
export function drawStepPoster(
  story: PlayedStory,
  step: StoryStep,
  still: StillFrame,
  selected: string | null = null,
): PosterDrawing {
  const { lang } = story
  const captionParts = proseToTextParts(step.headline, step.values, lang)
  const caption = partsToPlainText(captionParts)
  const content: PosterContent = {
    still,
    highlights: buildHighlights(step.highlights, captionParts),
    detail: getCaptionDetailLevel(step),
    caption,
  }
  const figure = buildPosterFigure(story, step, still)
  const isCovered = step.sideView.view === 'only clients' && step.answers.length > 0
  const drawing =
    drawTwoRunsPoster(story, step, content) ??
    (figure === null
      ? drawStagePoster(content, lang, selected)
      : drawFigurePoster(figure, isCovered ? null : content, lang, selected))
  return {
    ...drawing,
    caption,
    alt: addCaptionSubjects(drawing.alt, caption, still, drawing.wide, lang),
  }
}

/** Draws a moment outside any story. */
export function drawRunPoster(still: StillFrame, lang: Lang, selected: string | null = null): PosterDrawing {
  return drawStagePoster(
    { still, highlights: null, detail: FULL_DETAIL_LEVEL, caption: null },
    lang,
    selected,
  )
}

/**
 * Draws a figure beside the stage, or in the narrow layout under a row of members. `stage` is null while a question
 * hides the cluster.
 */
function drawFigurePoster(
  figure: PosterFigure,
  stage: PosterContent | null,
  lang: Lang,
  selected: string | null,
): PosterDrawing {
  const { marks, height } = drawPosterFigure(figure)
  const place = (x: number, y: number, bottom: number) =>
    transformMarks(marks, { x, y, scale: Math.min(1, (bottom - y) / height) })
  const stageWidth = POSTER_SIZE.width - FIGURE_WIDTH
  if (stage === null)
    return {
      wide: place(
        stageWidth / 2,
        Math.max(0, Math.round((POSTER_SIZE.height - height) / 2)),
        POSTER_SIZE.height,
      ),
      narrow: place(0, 0, NARROW_POSTER_SIZE.height),
      alt: describePosterFigure(figure),
      caption: '',
    }
  const { wide, alt, caption } = drawStagePoster(stage, lang, selected, {
    ...POSTER_SIZE,
    width: stageWidth,
  })
  return {
    wide: [
      ...wide,
      shapeMark('divider', `M0 0V${POSTER_SIZE.height}`, { x: stageWidth, stroke: 'l1' }),
      ...place(stageWidth, 0, POSTER_SIZE.height),
    ],
    narrow: [
      ...drawMemberRow(stage.still.world.members),
      ...place(0, MEMBER_ROW_HEIGHT, NARROW_POSTER_SIZE.height),
    ],
    alt: `${alt} ${describePosterFigure(figure)}`,
    caption,
  }
}
