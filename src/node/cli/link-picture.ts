import { readFileSync } from 'node:fs'

import type { Lang } from '../../base/lang.ts'
import { ok, refuse, type Result } from '../../base/result.ts'
import { parseHash, sourceIn, type HashState } from '../../web/api/url-state.ts'
import { playStory } from '../../sim/story/play-story.ts'
import { terms as en } from '../../web/i18n/en/terms.ts'
import { loadTexts } from '../../web/i18n/texts.ts'
import { terms as zh } from '../../web/i18n/zh/terms.ts'
import { palettesOf } from '../prerender/palette.ts'
import { posedMoment, posedStop } from '../prerender/posed.ts'
import { START } from '../../model/position.ts'
import { findPage } from '../../model/story/guide.ts'
import { faultText } from '../../model/story/page.ts'
import { posterOf, type Posed, type Poster } from '../../web/ui/embed-dialog/poster.ts'
import { stillsOf } from '../../worker/guide/stills.ts'
import { readGuide } from './our-pages.ts'

/** The still picture of what an address opens, in the shape of a frame whose width is `ratio` times its height. */
export async function pictureOf(
  hash: string,
  ratio: number,
): Promise<Result<Poster & { readonly isWhole: boolean }>> {
  const { state } = parseHash(hash)
  const { embed, selection } = state
  const isWhole =
    embed !== null &&
    (embed.signs === 'all' ||
      embed.parts.some((part) => part !== 'narration') ||
      hash.includes('controls=full'))
  const posed = posedAt(state, isWhole)
  if (!posed.ok) return posed
  const { lang } = posed.value
  await loadTexts(lang)
  const palettes = palettesOf(readFileSync(new URL('../../web/app/tokens.css', import.meta.url), 'utf8'))
  const selected = selection?.kind === 'member' ? selection.member : null
  return ok({ ...posterOf(posed.value, { lang, palettes, ratio, selected }), isWhole })
}

function posedAt(state: HashState, isWhole: boolean): Result<Posed & { readonly lang: Lang }> {
  const source = sourceIn(state)
  if (source === null) {
    const runs = state.recording === null ? [] : [{ recording: state.recording }]
    const [still] = stillsOf({ runs, stops: [{ run: 0, pos: state.at ?? START }] })
    return still === undefined
      ? refuse('this link names no run')
      : ok({ ...posedMoment(still, isWhole), lang: state.lang ?? 'en' })
  }
  const page = findPage(readGuide(state.lang ?? 'en'), source)
  if (!page.ok) return page
  const played = playStory(page.value.text, { seed: 1 })
  if (!played.ok) return refuse(faultText(played.error))
  const { runs, stops, lang, task } = played.value
  const stop = stops[(state.step ?? 1) - 1]
  const [still] =
    stop === undefined ? [] : stillsOf({ runs, stops: [{ run: stop.run, pos: task?.begins ?? stop.pos }] })
  if (stop === undefined || still === undefined) return refuse(`step is a number from 1 to ${stops.length}`)
  return ok({ ...posedStop(stop, still, isWhole, { lang, terms: { en, zh }[lang] }), lang })
}
