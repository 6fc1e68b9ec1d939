import { readFileSync } from 'node:fs'

import type { Lang } from '../../base/lang.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { parseUrlHash, storyRefFromUrlHash, type UrlHashState } from '../../web/api/url-state.ts'
import { playStory } from '../../sim/story/play-story.ts'
import { loadTranslations, getLanguagePack } from '../../web/i18n/translator.ts'
import { buildHexPalettes } from '../prerender/palette.ts'
import { uncaptionedPosterContent, storyStepPosterContent } from '../prerender/poster-scene.ts'
import { START_POS } from '../../model/position.ts'
import { findStoryMarkdown } from '../../model/story/guide.ts'
import { formatStoryError } from '../../model/story/page.ts'
import { renderPoster, type PosterContent, type SvgPoster } from '../../web/ui/embed-dialog/poster.ts'
import { buildStoryStillFrames } from '../../worker/guide/stills.ts'
import { readGuide } from './read-guide.ts'

/** Renders the poster for the moment that a URL hash opens, sized for a frame with the given width-to-height ratio. */
export async function renderLinkPoster(
  hash: string,
  ratio: number,
): Promise<Result<SvgPoster & { readonly isFullDetail: boolean }>> {
  const { state } = parseUrlHash(hash)
  const { embed, selection } = state
  const isFullDetail =
    embed !== null && (embed.parts.some((part) => part !== 'narration') || hash.includes('controls=full'))
  const scene = posterSceneFromHash(state, isFullDetail)
  if (!scene.ok) return scene
  const { lang } = scene.value
  await loadTranslations(lang)
  const palettes = buildHexPalettes(
    readFileSync(new URL('../../web/app/tokens.css', import.meta.url), 'utf8'),
  )
  const selected = selection?.kind === 'member' ? selection.member : null
  return ok({ ...renderPoster(scene.value, { lang, palettes, ratio, selected }), isFullDetail })
}

function posterSceneFromHash(
  state: UrlHashState,
  isFullDetail: boolean,
): Result<PosterContent & { readonly lang: Lang }> {
  const source = storyRefFromUrlHash(state)
  if (source === null) {
    const runs = state.recording === null ? [] : [{ recording: state.recording }]
    const [still] = buildStoryStillFrames({ runs, steps: [{ run: 0, pos: state.at ?? START_POS }] })
    return still === undefined
      ? err('this link names no run')
      : ok({ ...uncaptionedPosterContent(still, isFullDetail), lang: state.lang ?? 'en' })
  }
  const page = findStoryMarkdown(readGuide(state.lang ?? 'en'), source)
  if (!page.ok) return page
  const played = playStory(page.value.text, { seed: 1 })
  if (!played.ok) return err(formatStoryError(played.error))
  const { runs, steps, lang, task } = played.value
  const step = steps[(state.step ?? 1) - 1]
  const [still] =
    step === undefined
      ? []
      : buildStoryStillFrames({ runs, steps: [{ ...step, pos: task?.begins ?? step.pos }] })
  if (step === undefined || still === undefined) return err(`step is a number from 1 to ${steps.length}`)
  return ok({
    ...storyStepPosterContent(step, still, isFullDetail, { lang, terms: getLanguagePack(lang).glossary }),
    lang,
  })
}
