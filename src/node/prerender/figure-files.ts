import { defined } from '../../base/assert.ts'
import type { Lang } from '../../base/lang.ts'
import type { PlaygroundView } from '../../embed/frame-url.ts'
import {
  DEMO_HEIGHTS,
  measureStageHeight,
  PLAYGROUND_HEIGHTS,
  SLIDER_HEIGHT,
  type FigureHeight,
} from '../../embed/heights.ts'
import { formatStepCaption } from '../../i18n/captions.ts'
import { partsToPlainText } from '../../i18n/text-part.ts'
import { createEmphasis, NO_EMPHASIS } from '../../model/frames/emphasis.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { StillFrame } from '../../story/queries.ts'
import { EMBEDDED_PLAYGROUNDS } from '../../story/guide/embedded-playgrounds.ts'
import { instantOf } from '../../model/playhead-time.ts'
import { posAtEndOfInstant, type Pos } from '../../model/position.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../model/recording/default-recordings.ts'
import type { DemoId } from '../../model/steps/demos.ts'
import type { StepView } from '../../model/steps/step.ts'
import { DEFAULT_STORY_SIDE_VIEW, type StorySideViewSpec } from '../../story/page/side-view.ts'
import { RecordingPlayer } from '../../sim/cluster/player.ts'
import { createCatalogTranslator } from '../../i18n/translator.ts'
import {
  drawStagePoster,
  type PosterContent,
  type PosterDrawing,
  type PosterSizes,
} from '../../renderer/poster/poster.ts'
import { buildStoryStillFrames } from '../../worker/story/stills.ts'
import { planDemo } from '../../worker/plan/demos/plan-demo.ts'
import { spotlightOf } from '../../web/session/steps/step-view.ts'

/** The widths in px that a still is drawn for: a typical documentation column, and a phone's. */
const WIDTHS = { wide: 688, narrow: 360 }

/** The step, counted from 1, that shows a demo's point best. By default it is the last. */
const KEY_STEPS: Partial<Record<DemoId, number>> = {
  election: 4,
  'rejected-vote': 3,
  'add-member': 2,
  'catch-up': 2,
  'replace-member': 2,
  'crash-recovery': 2,
}

/** Draws the moment at which a view of `<etcd-scope playground>` starts. */
export function drawPlaygroundPoster(view: PlaygroundView, lang: Lang): PosterDrawing {
  const { recording, at, sideView } = EMBEDDED_PLAYGROUNDS[view]
  const caption = createCatalogTranslator('guidePages', lang)('playground', { view })
  const { inside, ...rest } = buildStill(recording, at, sideView)
  // The live overview has followed the last write to the db.
  const still: StillFrame = { ...rest, ...(inside && { inside: { ...inside, half: 'store' } }) }
  const content = { still, emphasis: NO_EMPHASIS, caption }
  return drawFigureStill(content, PLAYGROUND_HEIGHTS[view], lang)
}

/** Draws the end of a demo's key step on a fresh playground, with that step's emphasis and caption. */
export function drawDemoPoster(id: DemoId, lang: Lang): PosterDrawing {
  const player = RecordingPlayer.start(DEFAULT_RECORDING)
  player.runTo(PLAYGROUND_START_POS)
  const plan = planDemo(player.sim, { kind: 'demo', id, isWhatIf: false, inside: null })
  if (!plan.ok) throw new Error(`the demo ${id} does not play on a fresh playground`)
  const { steps, inputs } = plan.value
  const step = defined(steps[(KEY_STEPS[id] ?? steps.length) - 1], `the demo ${id} has its key step`)
  const recording = { ...DEFAULT_RECORDING, inputs: [...DEFAULT_RECORDING.inputs, ...inputs] }
  const still = buildStill(recording, posAtEndOfInstant(instantOf(step.to.at)), toSideView(step.view))
  // The event that the step explains may be long past, but its tally stays in the picture.
  const earlier = step.explains !== undefined && step.explains.at < still.at ? [step.explains] : []
  const content = {
    still: { ...still, events: [...earlier, ...(still.events ?? [])] },
    emphasis: createEmphasis(spotlightOf(step.view)),
    caption: partsToPlainText(formatStepCaption(defined(step.caption, 'a demo has captions'), lang)),
  }
  // The caption says what the picture is there to show, which a list of its contents would not.
  const alt = createCatalogTranslator('poster', lang)('demo', {
    title: createCatalogTranslator('showMe', lang)(id),
    caption: content.caption,
  })
  return { ...drawFigureStill(content, DEMO_HEIGHTS[id], lang), alt }
}

function buildStill(recording: Recording, pos: Pos, sideView: StorySideViewSpec): StillFrame {
  const [still] = buildStoryStillFrames({ runs: [{ recording }], steps: [{ run: 0, pos, sideView }] })
  return defined(still, 'every step has a still frame')
}

/** Returns the sizes of the stage in a figure of this height. With a still of those, little moves when the figure starts. */
export function measureStill(height: FigureHeight, hasSlider = false): PosterSizes {
  const slider = hasSlider ? SLIDER_HEIGHT : 0
  const sizeAt = (width: number) => ({ width, height: measureStageHeight(height, width, false) - slider })
  return { wide: sizeAt(WIDTHS.wide), narrow: sizeAt(WIDTHS.narrow) }
}

function drawFigureStill(content: PosterContent, height: FigureHeight, lang: Lang): PosterDrawing {
  const sizes = measureStill(height)
  // Above an opened member, messages that do not move are only clutter.
  const still = content.still.inside === undefined ? content.still : { ...content.still, flights: [] }
  return { ...drawStagePoster({ ...content, still }, lang, sizes.wide, sizes.narrow), sizes }
}

/** Returns the `show` line of a story that has the same view. */
function toSideView(view: StepView | null): StorySideViewSpec {
  if (view !== null && 'inside' in view)
    return {
      view: view.focus ?? 'inside',
      args: [view.inside, ...(view.key === undefined ? [] : [view.key])],
    }
  return view?.stage === 'logs' ? { view: 'log', args: [] } : DEFAULT_STORY_SIDE_VIEW
}
