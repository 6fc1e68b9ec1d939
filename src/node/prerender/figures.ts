/** The figures that a page can embed, and the files that each needs: its still, and for a story its prebuilt copy. */
import { greatest, groups } from 'd3'

import { defined } from '../../base/assert.ts'
import type { Lang } from '../../base/lang.ts'
import { figureName, stillPath } from '../../embed/frame-url.ts'
import { type FigureHeight, DEMO_HEIGHTS, DEFAULT_HEIGHT } from '../../embed/heights.ts'
import { playgroundAttributes, type EmbedAttribute } from '../../embed/snippet.ts'
import { proseToTextParts } from '../../i18n/prose-parts.ts'
import { partsToPlainText } from '../../i18n/text-part.ts'
import { createCatalogTranslator } from '../../i18n/translator.ts'
import type { PosterDrawing, PosterSizes } from '../../renderer/poster/poster.ts'
import { drawStepPoster } from '../../renderer/poster/step-poster.ts'
import { hasFailed } from '../../renderer/shared/request-text.ts'
import { playStory } from '../../sim/story/play-story.ts'
import { formatStoryError } from '../../story/page/page.ts'
import { parseFrontMatter } from '../../story/page/parse-page.ts'
import { findRecordingName } from '../../story/recorded-session.ts'
import { pageNameToStoryRef } from '../../story/story-ref.ts'
import type { PlayedStory, StoryStep } from '../../story/story.ts'
import { type PrebuiltStory, encodePrebuiltFile } from '../../web/session/story/prebuilt-story.ts'
import { prebuiltStoryPath } from '../../web/session/story/prebuilt-request.ts'
import { buildStoryStillFrames } from '../../worker/story/stills.ts'
import { readColorTokens } from '../data-files.ts'
import { readSession } from '../read-guide.ts'
import type { FileContent } from '../static-files.ts'
import { drawPlaygroundPoster, measureStill } from './figure-files.ts'
import { buildHexPalettes } from './palette.ts'
import { serializePoster, type SvgPoster } from './poster-svg.ts'
import { PLAYGROUND_VIEWS } from '../../model/view.ts'

/** A generated file: its path relative to the site's root, and a function that renders it. Rendering may play a story. */
export type SiteFile = readonly [path: string, render: () => FileContent]

export interface Still {
  /** Relative to the site's root. */
  readonly path: string
  /** Draws it on the first call, with a layout for phones and a story's opening picture. */
  readonly draw: () => SvgPoster
  /** Draws a smaller file, with neither. */
  readonly drawPreview: () => SvgPoster
}

export interface Figure {
  /** The attributes of its `<etcd-scope>`. */
  readonly attributes: readonly EmbedAttribute[]
  /** The picture of its key moment. */
  readonly still: Still
}

export interface StoryFigure extends Figure {
  /** The name of its Markdown file, without `.md`. */
  readonly name: string
  /** Plays it on the first call. Throws an error that names the line if it fails. */
  readonly play: () => PlayedStory
  readonly prebuild: () => PrebuiltStory
  /**
   * Returns a picture for a figure of this height, with the subcaption and the path of `still`. It shows a step, counted
   * from 1, or else the key moment.
   */
  readonly fitStill: (height: FigureHeight, step?: number) => Still
}

export const PALETTES = buildHexPalettes(readColorTokens())

/** Returns the figures that need no story: the playground's views. */
export function listPlaygroundFigures(lang: Lang): readonly Figure[] {
  return PLAYGROUND_VIEWS.map((view) => {
    const attributes = playgroundAttributes(view)
    const name = figureName((key) => new Map(attributes).get(key) ?? null)
    return {
      attributes,
      still: createStill(lang, defined(name, 'a figure has a name'), () => drawPlaygroundPoster(view, lang)),
    }
  })
}

/** Returns the files with the prebuilt copies of stories. */
export function listPrebuiltFiles(figures: Iterable<StoryFigure>, lang: Lang): readonly SiteFile[] {
  return groups(figures, ({ name }) => prebuiltStoryPath(lang, name)).map(([path, stories]) => [
    path,
    () => encodePrebuiltFile(new Map(stories.map(({ name, prebuild }) => [name, prebuild()]))),
  ])
}

/** Returns the figure of a story, without playing it yet. `name` is that of its Markdown file, without `.md`. */
export function createStoryFigure(name: string, text: string, lang: Lang): StoryFigure {
  const { kind, id } = pageNameToStoryRef(name)
  const play = once(() => {
    const played = playStory(text, { seed: 1, readSession, withSolution: true })
    if (!played.ok) throw new Error(`${name}.md, ${formatStoryError(played.error)}`)
    return played.value
  })
  const draw = (sizes?: PosterSizes, stepNumber?: number): PosterDrawing => {
    const story = play()
    const chosen = stepNumber ?? parseFrontMatter(text).head.still?.[0]
    const index = chosen === undefined ? (findTrouble(story) ?? findKeyStep(story)) : Number(chosen) - 1
    const step = defined(story.steps[index], `${name} has a step ${index + 1}`)
    const frame = buildStoryStillFrames({ ...story, steps: story.steps.slice(0, index + 1) })[index]
    const still = defined(frame, 'every step has a still frame')
    const drawing = drawStepPoster(story, step, still, sizes?.wide, sizes?.narrow)
    if (sizes === undefined) return drawing
    const note = partsToPlainText(proseToTextParts(step.note ?? [], step.values, lang))
    const caption = `${drawing.caption} ${note}`.trim()
    // A demo's caption says what the picture is there to show, which a list of its contents would not.
    const alt =
      kind === 'demo'
        ? createCatalogTranslator('poster', lang)('demo', { title: story.title, caption })
        : drawing.alt
    return { ...drawing, sizes, caption, alt }
  }
  const prebuild = (): PrebuiltStory => {
    const recording = findRecordingName(text)
    return { text, session: recording === null ? undefined : readSession(recording), story: play() }
  }
  const createStoryStill = (drawKeyMoment: () => PosterDrawing): Still =>
    createStill(lang, name, drawKeyMoment, (sizes) => drawOpening(play(), sizes))
  const fitStill: StoryFigure['fitStill'] = (height, step) =>
    createStoryStill(() => draw(measureStill(height, play().slider !== undefined), step))
  const still =
    kind === 'demo'
      ? fitStill(DEMO_HEIGHTS[id] ?? DEFAULT_HEIGHT)
      : createStoryStill(() =>
          draw(play().isPlain && measureStill(DEFAULT_HEIGHT, play().slider !== undefined)),
        )
  return { name, attributes: [[kind, id]], still, play, prebuild, fitStill }
}

/** Draws the moment from which a story's first step plays. An exercise has none, since its still is its start. */
function drawOpening(story: PlayedStory, sizes?: PosterSizes): PosterDrawing | undefined {
  if (story.task !== null) return undefined
  const { why: _why, stop: _stop, ...first } = defined(story.steps[0], 'a story has a step')
  const step = { ...first, pos: first.begins ?? first.pos }
  const still = defined(buildStoryStillFrames({ ...story, steps: [step] })[0], 'every step has a still frame')
  return drawStepPoster(story, step, still, sizes?.wide, sizes?.narrow)
}

/**
 * Returns the index of a story's key moment: the last step in the view that most of its steps have. Questions are left
 * out, since they may hide the cluster. An exercise's key moment is its start, which is its last step.
 */
export function findKeyStep({ steps, task }: PlayedStory): number {
  const statements = steps.filter(({ answers }) => answers.length === 0)
  if (task !== null || statements.length === 0) return steps.length - 1
  const countAlike = (step: StoryStep): number =>
    statements.filter(({ sideView }) => sideView.view === step.sideView.view).length
  return steps.indexOf(defined(greatest(statements.toReversed(), countAlike), 'there is a statement'))
}

/**
 * Returns the index of a plain story's last step with a failed or stale request, or else with a fault in the ring. Its
 * end is often just a healthy cluster again.
 */
function findTrouble(story: PlayedStory): number | undefined {
  if (story.isPlain !== true) return undefined
  const frames = buildStoryStillFrames(story)
  const failure = frames.findLastIndex(({ world }, i) =>
    world.clients
      .flatMap(({ requests }) => requests)
      .some(
        (one) =>
          story.steps[i]?.emphasis?.requests?.includes(one.request) === true &&
          (hasFailed(one) || one.status?.kind === 'stale'),
      ),
  )
  const fault = frames.findLastIndex(
    ({ world: { links, members }, inside, logs }) =>
      (inside ?? logs) === undefined &&
      (links.groups !== null ||
        links.cuts.length > 0 ||
        members.some(({ isVoter, status }) => isVoter && status !== 'running')),
  )
  return [failure, fault].find((index) => index >= 0)
}

export function toStillFile({ path, draw }: Still): SiteFile {
  return [path, () => draw().svg]
}

function createStill(
  lang: Lang,
  name: string,
  drawKeyMoment: () => PosterDrawing,
  drawStart?: (sizes?: PosterSizes) => PosterDrawing | undefined,
): Still {
  const getDrawing = once(drawKeyMoment)
  return {
    path: stillPath(lang, name),
    draw: once(() => serializePoster(getDrawing(), PALETTES, { opening: drawStart?.(getDrawing().sizes) })),
    drawPreview: () => serializePoster(getDrawing(), PALETTES, { hasNarrowLayout: false }),
  }
}

function once<T>(compute: () => T): () => T {
  let value: T | undefined
  return () => (value ??= compute())
}
