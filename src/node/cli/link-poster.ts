import { readFileSync } from 'node:fs'

import { LANGS } from '../../base/lang.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { parseUrlHash, type UrlHashState } from '../../web/api/url-state.ts'
import { playStory } from '../../sim/story/play-story.ts'
import { buildHexPalettes } from '../prerender/palette.ts'
import { drawRunPoster, drawStepPoster } from '../../web/ui/embed-dialog/step-poster.ts'
import { START_POS } from '../../model/position.ts'
import { findStoryMarkdown } from '../../model/story/guide.ts'
import { formatStoryError } from '../../model/story/page.ts'
import { serializePoster, type PosterDrawing, type SvgPoster } from '../../web/ui/embed-dialog/poster.ts'
import { buildStoryStillFrames } from '../../worker/guide/stills.ts'
import { drawPlaygroundPoster } from '../prerender/figure-files.ts'
import { readGuide, readSession } from './read-guide.ts'
import { loadTranslations } from '../../web/i18n/texts.ts'
import { storyRefFromUrlHash } from '../../web/session/pages.ts'

/** Renders the poster for the moment that a URL hash opens. */
export async function renderLinkPoster(hash: string): Promise<Result<SvgPoster>> {
  await Promise.all(LANGS.map(loadTranslations))
  const drawing = drawLinkPoster(parseUrlHash(hash).state)
  if (!drawing.ok) return drawing
  const css = readFileSync(new URL('../../web/app/tokens.css', import.meta.url), 'utf8')
  return ok(serializePoster(drawing.value, buildHexPalettes(css)))
}

function drawLinkPoster(state: UrlHashState): Result<PosterDrawing> {
  const lang = state.lang ?? 'en'
  const view = state.embed?.playground
  if (view !== undefined) return ok(drawPlaygroundPoster(view, lang))
  const selected = state.selection?.kind === 'member' ? state.selection.member : null
  const source = storyRefFromUrlHash(state)
  if (source === null) {
    const runs = state.recording === null ? [] : [{ recording: state.recording }]
    const [still] = buildStoryStillFrames({ runs, steps: [{ run: 0, pos: state.at ?? START_POS }] })
    if (still === undefined) return err('this link names no run')
    const logs = state.view === 'logs' && { logs: { notation: state.notation } }
    return ok(drawRunPoster({ ...still, ...logs }, lang, selected))
  }
  const page = findStoryMarkdown(readGuide(lang), source)
  if (!page.ok) return page
  const played = playStory(page.value.text, { seed: 1, readSession })
  if (!played.ok) return err(formatStoryError(played.error))
  const { runs, steps, task } = played.value
  const step = steps[(state.step ?? 1) - 1]
  const [still] =
    step === undefined
      ? []
      : buildStoryStillFrames({ runs, steps: [{ ...step, pos: task?.begins ?? step.pos }] })
  if (step === undefined || still === undefined) return err(`step is a number from 1 to ${steps.length}`)
  return ok(drawStepPoster(played.value, step, still, selected))
}
