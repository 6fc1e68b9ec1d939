import { defined } from '../../base/assert.ts'
import type { Lang } from '../../base/lang.ts'
import type { PlaygroundView } from '../../embed/frame-url.ts'
import { EMBEDDED_PLAYGROUNDS } from '../../story/guide/embedded-playgrounds.ts'
import { instantOf } from '../../model/playhead-time.ts'
import { posAtEndOfInstant } from '../../model/position.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../model/recording/default-recordings.ts'
import type { DemoId } from '../../model/steps/demos.ts'
import type { StepView } from '../../model/steps/step.ts'
import { DEFAULT_STORY_SIDE_VIEW, type StorySideViewSpec } from '../../story/page/side-view.ts'
import { RecordingPlayer } from '../../sim/cluster/player.ts'
import { createCatalogTranslator, getLanguagePack } from '../../i18n/translator.ts'
import type { PosterDrawing } from '../../renderer/poster/poster.ts'
import { buildStoryStillFrames } from '../../worker/story/stills.ts'
import { planDemo } from '../../worker/plan/demos/plan-demo.ts'
import { drawRunPoster } from '../../renderer/poster/step-poster.ts'

/** Draws the moment at which a view of `<etcd-scope playground>` starts. */
export function drawPlaygroundPoster(view: PlaygroundView, lang: Lang): PosterDrawing {
  const { recording, at, sideView } = EMBEDDED_PLAYGROUNDS[view]
  const [still] = buildStoryStillFrames({ runs: [{ recording }], steps: [{ run: 0, pos: at, sideView }] })
  return {
    ...drawRunPoster(defined(still, 'every step has a still frame'), lang),
    caption: createCatalogTranslator('guidePages', lang)('playground', { view }),
  }
}

/** Draws a demo's held frame on a fresh playground, with a caption that says what it shows. */
export function drawDemoPoster(id: DemoId, lang: Lang): PosterDrawing {
  const player = RecordingPlayer.start(DEFAULT_RECORDING)
  player.runTo(PLAYGROUND_START_POS)
  const plan = planDemo(player.sim, { kind: 'demo', id, isWhatIf: false, inside: null })
  if (!plan.ok) throw new Error(`the demo ${id} does not play on a fresh playground`)
  const { to, view } = defined(plan.value.steps.at(-1), 'a demo has steps')
  const recording = { ...DEFAULT_RECORDING, inputs: [...DEFAULT_RECORDING.inputs, ...plan.value.inputs] }
  const step = { run: 0, pos: posAtEndOfInstant(instantOf(to.at)), sideView: toSideView(view) }
  const [still] = buildStoryStillFrames({ runs: [{ recording }], steps: [step] })
  return {
    ...drawRunPoster(defined(still, 'every step has a still frame'), lang),
    caption: getLanguagePack(lang).gallery[`about-${id}`],
  }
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
