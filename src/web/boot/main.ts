/** Boot script, run before the first paint. Starts the worker and shows a poster while the page script loads. */
import { loadViewPreferences } from '../session/preferences.ts'
import { PHONE_QUERY } from '../ui/kit/use-media.ts'
import { shouldStartTour } from '../ui/tour/first-visit.ts'
import { showFirstVisitPoster } from './first-visit-poster.ts'
import { watchLoading } from './loading-notice.ts'
import { spawnWorkerAndWait } from './spawn-worker.ts'
import { showStoryPoster, storyIdFromUrl } from './story-poster.ts'

/** Defined by `tools/build/boot-script.ts`. */
declare const SCRIPT_URLS: Readonly<Record<'page' | 'worker' | 'tour' | 'chinese', string>>

globalThis.etcdscopeWorker = spawnWorkerAndWait(() => new Worker(SCRIPT_URLS.worker))

const params = new URLSearchParams(location.hash.slice(1))
const view = loadViewPreferences()
const lang = (['en', 'zh'] as const).find((one) => one === params.get('lang')) ?? view.lang
const story = storyIdFromUrl(params)

watchLoading(lang, SCRIPT_URLS.page)
if (story !== null) {
  applyThemeAndLanguage()
  showStoryPoster(lang, story, Number(params.get('step') ?? 1), matchMedia(PHONE_QUERY).matches)
} else if (shouldStartTour()) {
  applyThemeAndLanguage()
  preload(SCRIPT_URLS.tour)
  if (lang === 'zh') preload(SCRIPT_URLS.chinese)
  showFirstVisitPoster(lang)
}

function applyThemeAndLanguage(): void {
  const theme = (['light', 'dark'] as const).find((one) => one === params.get('theme')) ?? view.theme
  const isDark = matchMedia('(prefers-color-scheme: dark)').matches
  document.documentElement.dataset.theme = theme === 'auto' ? (isDark ? 'dark' : 'light') : theme
  document.documentElement.lang = lang === 'zh' ? 'zh-CN' : 'en'
}

function preload(href: string): void {
  document.head.append(Object.assign(document.createElement('link'), { rel: 'preload', as: 'script', href }))
}
