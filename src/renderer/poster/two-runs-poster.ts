import { defined } from '../../base/assert.ts'
import { summarizeSideBySideRuns, type RunPaneSummary } from '../../i18n/side-by-side-summary.ts'
import type { StageSize } from '../layout/layout-constraints.ts'
import { transformMarks, shapeMark, textMark, type Mark } from '../graphics/mark.ts'
import { buildStillFrameDrawing } from '../still-drawing.ts'
import { estimateTextWidth, truncateText } from '../graphics/text-width.ts'
import type { StoryStep, PlayedStory } from '../../story/story.ts'
import { NARROW_POSTER_SIZE, type PosterContent, type PosterDrawing } from './poster.ts'
import { buildAltText } from './alt-text.ts'
import { FONT_SIZE, STROKE, WEIGHT } from '../graphics/measures.ts'

/** Heights in px of the header with a run's name, and of one of the outcomes under its stage. */
const [HEADER_HEIGHT, OUTCOME_HEIGHT] = [36, 44]
const PAD = 14

/**
 * Draws a step that compares two runs: both stages with their outcomes, or in the narrow layout the second run's stage
 * above the first outcome of each. `content` is for the story's own run. Returns null for a step with a single run.
 */
export function drawTwoRunsPoster(
  { runs, lang }: PlayedStory,
  step: StoryStep,
  { still, emphasis }: PosterContent,
  size: StageSize,
): PosterDrawing | null {
  const { beside } = step
  const config = runs[step.run]?.recording.config
  if (beside === null || config === undefined) return null
  const stills = [still, defined(still.beside, 'the frame of such a step has the second run')] as const
  const summaries = summarizeSideBySideRuns(config, beside, lang)
  // Half a poster has no room for messages, and the outcomes are its subject.
  const drawStage = (side: 0 | 1, width: number, height: number): readonly Mark[] =>
    buildStillFrameDrawing({ ...stills[side], flights: [] }, lang, {
      size: { width, height },
      emphasis,
    })

  const half = size.width / 2
  const footerY = size.height - 6 - OUTCOME_HEIGHT * Math.max(1, summaries[0].rows.length)
  const wide = ([0, 1] as const).flatMap((side) =>
    [
      ...transformMarks(drawStage(side, half, footerY - HEADER_HEIGHT), { x: side * half, y: HEADER_HEIGHT }),
      ...transformMarks(headerMarks(summaries[side], half), { x: side * half, y: 0 }),
      ...transformMarks(outcomeMarks(summaries[side], half), { x: side * half, y: footerY }),
    ].map((mark) => (side === 0 ? mark : { ...mark, id: `second:${mark.id}` })),
  )
  const dividers = `M0 ${HEADER_HEIGHT}H${2 * half}M0 ${footerY}H${2 * half}M${half} 0V${size.height}`

  const { width, height } = NARROW_POSTER_SIZE
  const labelHeight = HEADER_HEIGHT + OUTCOME_HEIGHT - 6
  const drawLabel = (side: 0 | 1): readonly Mark[] => {
    const summary = { ...summaries[side], rows: summaries[side].rows.slice(0, 1) }
    const outcome = transformMarks(outcomeMarks(summary, width), { x: 0, y: HEADER_HEIGHT - 12 })
    return transformMarks([...headerMarks(summary, width), ...outcome], { x: 0, y: side * labelHeight })
  }
  const narrow = [
    ...transformMarks(drawStage(1, width, height - 2 * labelHeight), { x: 0, y: 2 * labelHeight }),
    ...drawLabel(0),
    shapeMark('divider', `M0 ${labelHeight}H${width}`, { stroke: 'l2' }),
    ...drawLabel(1),
  ]
  const describe = (side: 0 | 1): string => {
    const { name, rows } = summaries[side]
    const outcomes = rows.map(({ about, is }) => `${about} → ${is}.`)
    return [`${name}:`, buildAltText(stills[side], lang), ...outcomes].join(' ')
  }
  return {
    wide: [...wide, shapeMark('dividers', dividers, { stroke: 'l2' })],
    narrow,
    alt: `${describe(0)} ${describe(1)}`,
    caption: '',
  }
}

function headerMarks({ name, note }: RunPaneSummary, width: number): readonly Mark[] {
  const noteX = PAD + estimateTextWidth(name, 17, WEIGHT.bold) + 10
  const line = { anchor: 'start', y: 24 } as const
  return [
    textMark('name', name, { ...line, x: PAD, size: 17, weight: WEIGHT.bold }),
    ...(noteX + estimateTextWidth(note, FONT_SIZE.body) < width - PAD
      ? [textMark('note', note, { ...line, x: noteX, fill: 'i2' })]
      : []),
  ]
}

function outcomeMarks({ violation, rows }: RunPaneSummary, width: number): readonly Mark[] {
  const hasViolation = violation !== null
  const x = hasViolation ? PAD + 32 : PAD
  const room = width - x - PAD
  const cross = shapeMark('violation', 'M0 0H22V22H0ZM6 6L16 16M16 6L6 16', {
    stroke: 'bad',
    width: STROKE.heavy,
    x: PAD,
    y: 14,
  })
  return [
    ...(hasViolation ? [cross] : []),
    ...rows.flatMap(({ about, is }, i) => {
      const y = i * OUTCOME_HEIGHT
      const size = Math.max(12, Math.min(16, room / estimateTextWidth(is, 1, WEIGHT.bold)))
      return [
        textMark(`about:${i}`, truncateText(about, room, 13, true), {
          anchor: 'start',
          x,
          y: y + 20,
          size: FONT_SIZE.note,
          mono: true,
          fill: 'i2',
        }),
        textMark(`is:${i}`, truncateText(is, room, size), {
          anchor: 'start',
          x,
          y: y + 40,
          size,
          weight: WEIGHT.bold,
        }),
      ]
    }),
  ]
}
