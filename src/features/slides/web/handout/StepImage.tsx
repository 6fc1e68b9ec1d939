import { useMemo } from 'react'

import type { StillFrame } from '../../../../story/queries.ts'
import type { PlayedStory, StoryStep } from '../../../../story/story.ts'
import type { StageSize } from '../../../../renderer/ring/layout/layout-constraints.ts'
import { buildStepFigure, drawStepPoster } from '../../../../web/ui/poster/step-poster.ts'
import { SvgMarks } from '../../../../web/ui/kit/SvgMarks.tsx'

/** A figure or a second run shares the image with the stage, so the image is laid out this much larger. */
const SHARED_SCALE = 1.4

/** Draws a story's step as an SVG for print. `size` is in the renderer's pixels, and the image scales to its box. */
export function StepImage({
  story,
  step,
  still,
  size,
}: {
  readonly story: PlayedStory
  readonly step: StoryStep
  readonly still: StillFrame
  readonly size: StageSize
}) {
  const { wide, alt, width, height } = useMemo(() => {
    const isShared = step.beside !== null || buildStepFigure(story, step, still) !== undefined
    const box = isShared ? { width: SHARED_SCALE * size.width, height: SHARED_SCALE * size.height } : size
    return { ...drawStepPoster(story, step, still, box), ...box }
  }, [story, step, still, size])
  return (
    <svg viewBox={`0 0 ${width} ${height}`} role="img" aria-label={alt} textRendering="geometricPrecision">
      <SvgMarks marks={wide} />
    </svg>
  )
}
