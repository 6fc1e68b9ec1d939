/** The boot script of `index.html`. On a first visit, it shows a poster while the page script loads. */
import { parseHashParams } from '../../base/hash-params.ts'
import { LANGUAGES } from '../../base/lang.ts'
import { loadViewPreferences, startsTour } from '../session/preferences.ts'
import { PHONE_MEDIA_QUERY } from '../ui/kit/breakpoints.ts'
import { boot } from './boot.ts'
import { showFirstVisitPoster } from './first-visit-poster.ts'
import { getReaderLang } from './loading-notice.ts'
import { showStoryPoster, storyIdFromUrl } from './story-poster.ts'

const params = parseHashParams(location.hash)
const lang = getReaderLang()

boot(() => {
  const story = storyIdFromUrl(params)
  if (story !== null) {
    applyThemeAndLanguage()
    showStoryPoster(lang, story, Number(params.get('step') ?? 1), matchMedia(PHONE_MEDIA_QUERY).matches)
  } else if (startsTour(location.hash)) {
    applyThemeAndLanguage()
    showFirstVisitPoster()
  }
})

function applyThemeAndLanguage(): void {
  const theme =
    (['light', 'dark'] as const).find((one) => one === params.get('theme')) ?? loadViewPreferences().theme
  const isDark = matchMedia('(prefers-color-scheme: dark)').matches
  const followsSystem = theme === 'auto' || matchMedia('(forced-colors: active)').matches
  document.documentElement.dataset.theme = followsSystem ? (isDark ? 'dark' : 'light') : theme
  document.documentElement.lang = LANGUAGES[lang].tag
}
