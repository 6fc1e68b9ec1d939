import { defined } from '../../base/assert.ts'
import type { Lang } from '../../base/lang.ts'
import { summarizeSideBySideRuns, type RunPaneSummary } from '../../web/i18n/side-by-side-summary.ts'
import type { StillFrame } from '../../model/protocol/view/guide.ts'
import { hasLayer, type StageDetailLevel } from '../../model/protocol/view/layers.ts'
import { transformMarks, shapeMark, textMark, type Mark } from '../../web/scene/mark.ts'
import { buildStillFrameScene } from '../../web/scene/still-scene.ts'
import { estimateTextWidth } from '../../web/scene/text-width.ts'
import type { ComparedValuePair } from '../../model/story/side-by-side.ts'
import type { StoryStep, PlayedStory } from '../../model/story/story.ts'
import {
  marksToThemedSvg,
  DEFAULT_POSTER_SIZE,
  type ThemePalettes,
  type PosterContent,
} from '../../web/ui/embed-dialog/poster.ts'
import { buildStoryStillFrames } from '../../worker/guide/stills.ts'

/** Heights in px of the header with the run names and of the footer with their outcomes. */
const [HEADER_HEIGHT, FOOTER_HEIGHT] = [44, 66]
const PAD = 16
/** The detail that fits in half a poster: member names, stored keys and values, and the leader icon. */
const COMPACT_DETAIL: StageDetailLevel = { layers: ['list', 'value', 'name', 'crown'], named: null }

/**
 * Renders a step that compares two runs as one SVG, showing only their most significant difference. The scene argument
 * is for the story's own run. Returns null for a step with a single run.
 */
export function renderTwoRunsPoster(
  { runs, lang }: PlayedStory,
  stop: StoryStep,
  { still, detail, caption }: PosterContent,
  palettes: ThemePalettes,
): string | null {
  const { beside } = stop
  const config = runs[stop.run]?.recording.config
  if (beside === null || config === undefined) return null
  const [second] = buildStoryStillFrames({
    runs: [{ recording: beside.recording }],
    steps: [{ ...stop, run: 0 }],
  })
  const labels = summarizeSideBySideRuns(config, beside, lang)
  const marks = twoRunsMarks(
    [still, defined(second, 'every step has a still frame')],
    labels,
    hasLayer(detail, 'menu') ? detail : COMPACT_DETAIL,
    lang,
  )
  const title = labels.map(({ name, rows }) => [name, rows[0]?.about, rows[0]?.is].join(' ')).join(' | ')
  return marksToThemedSvg(marks, DEFAULT_POSTER_SIZE, palettes, { title, desc: caption ?? '' })
}

function twoRunsMarks(
  stills: ComparedValuePair<StillFrame>,
  labels: ComparedValuePair<RunPaneSummary>,
  shown: StageDetailLevel,
  lang: Lang,
): readonly Mark[] {
  const { width, height } = DEFAULT_POSTER_SIZE
  const half = { width: width / 2, height: height - HEADER_HEIGHT - FOOTER_HEIGHT }
  const sides = ([0, 1] as const).flatMap((side) => {
    const { world } = stills[side]
    // Omit the clients, because their output is shown in full below the image.
    const still = hasLayer(shown, 'menu')
      ? stills[side]
      : { ...stills[side], world: { ...world, clients: [] }, flights: [] }
    const scene = buildStillFrameScene(still, lang, { size: half, detail: shown })
    return [
      ...transformMarks(scene, { x: side * half.width, y: HEADER_HEIGHT }),
      ...transformMarks(labelMarks(labels[side], half.width, height), { x: side * half.width, y: 0 }),
    ]
  })
  return [
    shapeMark(
      'rules',
      `M0 ${HEADER_HEIGHT}H${width}M0 ${height - FOOTER_HEIGHT}H${width}M${half.width} 0V${height}`,
      {
        stroke: 'l2',
      },
    ),
    ...sides,
  ]
}

function labelMarks(
  { name, note, hasViolation, rows: [row] }: RunPaneSummary,
  width: number,
  height: number,
): readonly Mark[] {
  const start = { anchor: 'start' } as const
  const noteAt = PAD + estimateTextWidth(name, 20, 660) + 10
  const marks: Mark[] = [textMark('name', name, { ...start, x: PAD, y: 29, size: 20, weight: 660 })]
  if (noteAt + estimateTextWidth(note, 17) < width - PAD)
    marks.push(textMark('note', note, { ...start, x: noteAt, y: 29, size: 17, fill: 'i2' }))
  const top = height - FOOTER_HEIGHT
  if (hasViolation)
    marks.push(
      shapeMark('broken', 'M0 0H22V22H0ZM6 6L16 16M16 6L6 16', {
        stroke: 'bad',
        width: 3,
        x: PAD,
        y: top + 22,
      }),
    )
  if (row === undefined) return marks
  const x = hasViolation ? PAD + 36 : PAD
  const fitted = (labels: string, size: number, weight: number, mono: boolean): number =>
    Math.min(size, (size * (width - x - PAD)) / estimateTextWidth(labels, size, weight, mono))
  return [
    ...marks,
    textMark('about', row.about, {
      ...start,
      x,
      y: top + 26,
      size: fitted(row.about, 16, 420, true),
      mono: true,
      fill: 'i2',
    }),
    textMark('is', row.is, { ...start, x, y: top + 51, size: fitted(row.is, 20, 660, false), weight: 660 }),
  ]
}
