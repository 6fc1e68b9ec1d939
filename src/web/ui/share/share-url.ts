import { parseHashParams, withHashParams } from '../../../base/hash-params.ts'
import { type EmbedAttribute, INSTALL_PATH } from '../../../embed/snippet.ts'
import { formatPos, posAtEndOfInstant, type SimMicros } from '../../../model/position.ts'
import { createPlaygroundRecording } from '../../../model/recording/default-recordings.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { UiViewState } from '../../session/store/app-state.ts'
import { formatUrlHash, runToUrlFields } from '../../session/url/format-url.ts'
import { hasTrait, VIEW_NAMES } from '../../../model/view.ts'
import { EMPTY_URL_HASH_PARAMS } from '../../session/url/url-keys.ts'

/** Converts an embed's link into a link to the same moment in the full app, keeping the theme and language. */
export function toFullPageUrl(link: string, { lang, theme }: Pick<UiViewState, 'lang' | 'theme'>): string {
  const embedKeys = { embed: null, controls: null, lock: null, until: null, playground: null, allow: null }
  return withHashParams(link, { ...embedKeys, play: null, lang, theme })
}

/**
 * Prepares a link for sharing: drops any selection that would open a menu, and uses the short form for a run with no
 * user actions.
 */
export function toShareUrl(link: string, recording: Recording): string {
  const params = parseHashParams(link)
  // In the views of storage, `select` names the opened member, and opens no menu. In the sequence view it opens a card.
  const view = VIEW_NAMES.find((kind) => kind === params.get('view')) ?? 'cluster'
  const opensMenu =
    (params.has('member') || (!hasTrait(view, 'hasMember') && !hasTrait(view, 'hasComponent'))) &&
    /^(member|link|msg|client)\b/.test(params.get('select') ?? '')
  const shared = opensMenu ? withHashParams(link, { select: null }) : link
  const run = runToUrlFields(recording)
  const isAttempt = ['exercise', 'story'].some((key) => params.has(key))
  if (run.recording != null || isAttempt || !params.has('r')) return shared
  const shortForm = parseHashParams(formatUrlHash({ ...EMPTY_URL_HASH_PARAMS, ...run }))
  return withHashParams(shared, { r: null, inputs: null, ...Object.fromEntries(shortForm) })
}

/** About a second of idle playback. */
const LEAD_IN_MICROS: SimMicros = 100_000

/** Moves a link to just before the first action of its run. A link to a story, or without actions, stays as it is. */
export function rewindToFirstAction(link: string, { seed, config, inputs }: Recording): string {
  const params = parseHashParams(link)
  const history = createPlaygroundRecording(seed, config).inputs
  const first = inputs.find(({ pos }, i) => pos.at !== history[i]?.pos.at)
  if (first === undefined || [...STORY_KEYS, 'story'].some((key) => params.has(key))) return link
  const t = formatPos(posAtEndOfInstant(Math.max(0, first.pos.at - LEAD_IN_MICROS)))
  // The fingerprint describes the moment that was shared.
  return withHashParams(link, { t, engine: null, expect: null })
}

/** Returns where an embed loads its files: from this site if it is public, or else from the author's own. */
export function findEmbedSite(link: string): string {
  const { protocol, hostname, href } = new URL('./', link)
  const isLocal = /^[^.]*$|^[\d.]+$|\.(localhost|local|internal)$/.test(hostname)
  return protocol === 'https:' && !isLocal ? href : INSTALL_PATH
}

/** The URL keys of a built-in story that are also attributes of `<etcd-scope>`. */
const STORY_KEYS = ['scene', 'lesson', 'exercise', 'demo', 'step']

/**
 * Returns the attributes of an `<etcd-scope>` that shows what a shared link opens. A built-in story is named, so that
 * the figure has its still and lasts across versions. The figure follows its page's language and theme.
 */
export function toEmbedAttributes(link: string): readonly EmbedAttribute[] {
  const params = parseHashParams(link)
  // A figure plays the whole of a demo.
  if (params.has('demo')) params.delete('step')
  const story = [...params].filter(([key]) => STORY_KEYS.includes(key))
  if (story.some(([key]) => key !== 'step') && !['r', 'option', 'version'].some((key) => params.has(key)))
    return story
  const pageKeys = {
    page: null,
    playlist: null,
    panel: null,
    played: null,
    present: null,
    play: null,
    lang: null,
    theme: null,
  }
  return [['href', withHashParams(link, pageKeys).replace(/^[^#]*/, '')]]
}
