/** Boot script, run before the first paint. Starts the worker and shows a poster while the page script loads. */
import { parseHashParams } from '../../base/hash-params.ts'
import { loadViewPreferences } from '../session/preferences.ts'
import { PHONE_MEDIA_QUERY } from '../ui/kit/use-media.ts'
import { startsTour } from '../session/first-visit.ts'
import { holdEarlyMessages } from './early-messages.ts'
import { showFirstVisitPoster } from './first-visit-poster.ts'
import { showNoticeOnSlowLoad } from './loading-notice.ts'
import { spawnWorkerAndWait } from './spawn-worker.ts'
import { showStoryPoster, storyIdFromUrl } from './story-poster.ts'
import { LANGUAGES, LANGS, type Lang } from '../../base/lang.ts'

/** Defined by `tools/build/boot-script.ts`. The default language has no script of its own. */
declare const SCRIPT_URLS: Readonly<
  Record<'page' | 'renderer' | 'worker' | 'tour', string> & Partial<Record<Lang, string>>
>

globalThis.etcdscopeWorker = spawnWorkerAndWait(() => new Worker(SCRIPT_URLS.worker))

holdEarlyMessages()

const params = parseHashParams(location.hash)
const view = loadViewPreferences()
const lang = LANGS.find((one) => one === params.get('lang')) ?? view.lang
const story = storyIdFromUrl(params)

// Download the language alongside the page script, which would request it only once it runs.
const texts = SCRIPT_URLS[lang]
if (texts !== undefined) preload(texts)
showNoticeOnSlowLoad(lang, [SCRIPT_URLS.page, SCRIPT_URLS.renderer])
if (story !== null) {
  applyThemeAndLanguage()
  showStoryPoster(lang, story, Number(params.get('step') ?? 1), matchMedia(PHONE_MEDIA_QUERY).matches)
} else if (startsTour(location.hash)) {
  applyThemeAndLanguage()
  preload(SCRIPT_URLS.tour)
  showFirstVisitPoster(lang)
}

function applyThemeAndLanguage(): void {
  const theme = (['light', 'dark'] as const).find((one) => one === params.get('theme')) ?? view.theme
  const isDark = matchMedia('(prefers-color-scheme: dark)').matches
  const followsSystem = theme === 'auto' || matchMedia('(forced-colors: active)').matches
  document.documentElement.dataset.theme = followsSystem ? (isDark ? 'dark' : 'light') : theme
  document.documentElement.lang = LANGUAGES[lang].tag
}

function preload(href: string): void {
  document.head.append(Object.assign(document.createElement('link'), { rel: 'preload', as: 'script', href }))
}
