import { defined } from '../../base/assert.ts'
import type { Lang } from '../../base/lang.ts'
import { storyPosterPath } from '../../embed/element/frame-url.ts'
import {
  PLAYGROUND_VIEWS,
  playgroundPosterName,
  type PlaygroundView,
} from '../../embed/element/playground.ts'
import { EMBEDDED_PLAYGROUNDS } from '../../model/recording/embedded-playgrounds.ts'
import { createCatalogTranslator } from '../../web/i18n/translator.ts'
import { serializePoster, type PosterDrawing } from '../../web/ui/embed-dialog/poster.ts'
import { buildStoryStillFrames } from '../../worker/guide/stills.ts'
import { captionsFile, type PrerenderedFile, type PrerenderOptions } from './guide-files.ts'
import { drawRunPoster } from './poster-drawing.ts'
import { guidePageTexts } from '../../web/i18n/guide-pages-texts.ts'

/** Draws the moment at which a view of `<etcd-scope playground>` starts. */
export function drawPlaygroundPoster(view: PlaygroundView, lang: Lang): PosterDrawing {
  const { recording, at, sideView } = EMBEDDED_PLAYGROUNDS[view]
  const [still] = buildStoryStillFrames({ runs: [{ recording }], steps: [{ run: 0, pos: at, sideView }] })
  return {
    ...drawRunPoster(defined(still, 'every step has a still frame'), lang),
    caption: createCatalogTranslator(guidePageTexts, lang)('playground', { view }),
  }
}

/** Returns the poster and caption of every playground view, named as for a story with one step. */
export function prerenderPlaygroundFiles({
  languages,
  palettes,
}: PrerenderOptions): readonly PrerenderedFile[] {
  return languages.flatMap(({ guide: { lang } }) =>
    PLAYGROUND_VIEWS.flatMap((view) => {
      const name = playgroundPosterName(view)
      const { svg, caption, alt } = serializePoster(drawPlaygroundPoster(view, lang), palettes)
      return [{ path: storyPosterPath(lang, name, 1), text: svg }, captionsFile(lang, name, [caption], [alt])]
    }),
  )
}
