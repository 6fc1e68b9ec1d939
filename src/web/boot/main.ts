/**
 * Boot script, run before the first paint. Starts the worker and shows a poster while the page script loads, and
 * reports any file that fails to load.
 */
import { parseHashParams } from '../../base/hash-params.ts'
import { LANGUAGES, type Lang } from '../../base/lang.ts'
import { startsTour, loadViewPreferences } from '../session/preferences.ts'
import { PHONE_MEDIA_QUERY } from '../ui/kit/breakpoints.ts'
import { showFirstVisitPoster } from './first-visit-poster.ts'
import { canRunHere, waitForWorker, type BootHandoff } from './handoff.ts'
import {
  getReaderLang,
  showLoadFailureNotice,
  showNeedsServerNotice,
  showNoticeOnSlowLoad,
  watchLoadFailures,
} from './loading-notice.ts'
import { showStoryPoster, storyIdFromUrl } from './story-poster.ts'

/** Defined by `tools/build/standalone-scripts.ts`. */
declare const SCRIPT_URLS: Readonly<Record<'worker' | Lang, string>>

/** More than the API accepts as pending, so that a flood is still answered with errors. */
const MAX_HELD_MESSAGES = 1000

const params = parseHashParams(location.hash)
const lang = getReaderLang()

if (canRunHere()) boot()
else showNeedsServerNotice()

function boot(): void {
  const handoff: BootHandoff = {
    worker: waitForWorker(new Worker(SCRIPT_URLS.worker, { type: 'module' })),
    takeMessages: holdMessages(),
    reportLoadFailure: () => showLoadFailureNotice(() => handoff.retry()),
    // Browsers remember a failed `import()` until the page is reloaded.
    retry: () => location.reload(),
  }
  globalThis.etcdscopeBoot = handoff

  // Download the language alongside the page script, which would request it only once it runs.
  preload(SCRIPT_URLS[lang])
  const story = storyIdFromUrl(params)
  if (story !== null) {
    applyThemeAndLanguage()
    showStoryPoster(lang, story, Number(params.get('step') ?? 1), matchMedia(PHONE_MEDIA_QUERY).matches)
  } else if (startsTour(location.hash)) {
    applyThemeAndLanguage()
    showFirstVisitPoster()
  }
  showNoticeOnSlowLoad()
  watchLoadFailures(handoff.reportLoadFailure)
}

/** Keeps the messages that a host page posts before the page script has loaded, so that the API can still answer them. */
function holdMessages(): BootHandoff['takeMessages'] {
  const held: MessageEvent<unknown>[] = []
  const hold = (event: MessageEvent<unknown>): void => {
    if (held.length < MAX_HELD_MESSAGES) held.push(event)
  }
  addEventListener('message', hold)
  return () => {
    removeEventListener('message', hold)
    return held.splice(0)
  }
}

function applyThemeAndLanguage(): void {
  const theme =
    (['light', 'dark'] as const).find((one) => one === params.get('theme')) ?? loadViewPreferences().theme
  const isDark = matchMedia('(prefers-color-scheme: dark)').matches
  const followsSystem = theme === 'auto' || matchMedia('(forced-colors: active)').matches
  document.documentElement.dataset.theme = followsSystem ? (isDark ? 'dark' : 'light') : theme
  document.documentElement.lang = LANGUAGES[lang].tag
}

/** Starts to download a module. Its request must match that of the later `import()`, which uses CORS. */
function preload(href: string): void {
  const attributes = { rel: 'preload', as: 'script', crossOrigin: 'anonymous', href }
  document.head.append(Object.assign(document.createElement('link'), attributes))
}
