/** The page's first script. It runs before the first paint: it starts the worker, and shows a poster while the page script loads. */
import { browserView } from '../session/browser-view.ts'
import { PHONE } from '../ui/kit/use-media.ts'
import { beginsWithOpening } from '../ui/tour/first-visit.ts'
import { showFirstVisitPoster } from './first-visit-poster.ts'
import { watchLoading } from './loading-notice.ts'
import { readyWorker } from './ready-worker.ts'
import { showPoster, storyOfAddress } from './story-poster.ts'

/** Defined by `tools/build/boot-script.ts`. */
declare const SCRIPT_URLS: Readonly<Record<'page' | 'worker' | 'tour' | 'chinese', string>>

globalThis.etcdscopeWorker = readyWorker(() => new Worker(SCRIPT_URLS.worker))

const address = new URLSearchParams(location.hash.slice(1))
const view = browserView()
const lang = (['en', 'zh'] as const).find((one) => one === address.get('lang')) ?? view.lang
const story = storyOfAddress(address)

watchLoading(lang, SCRIPT_URLS.page)
if (story !== null) {
  applyThemeAndLanguage()
  showPoster(lang, story, Number(address.get('step') ?? 1), matchMedia(PHONE).matches)
} else if (beginsWithOpening()) {
  applyThemeAndLanguage()
  preload(SCRIPT_URLS.tour)
  if (lang === 'zh') preload(SCRIPT_URLS.chinese)
  showFirstVisitPoster(lang)
}

function applyThemeAndLanguage(): void {
  const theme = (['paper', 'night'] as const).find((one) => one === address.get('theme')) ?? view.theme
  const isDark = matchMedia('(prefers-color-scheme: dark)').matches
  document.documentElement.dataset.theme = theme === 'auto' ? (isDark ? 'night' : 'paper') : theme
  document.documentElement.lang = lang === 'zh' ? 'zh-CN' : 'en'
}

function preload(href: string): void {
  document.head.append(Object.assign(document.createElement('link'), { rel: 'preload', as: 'script', href }))
}
