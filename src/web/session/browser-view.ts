import type { ViewState } from './store/app-state.ts'
import { remembered } from './store/stored.ts'

/** What the reader chose at an earlier visit, else what the browser says. */
export function browserView(): Pick<ViewState, 'theme' | 'lang' | 'motion'> {
  const theme = remembered('theme')
  const lang = remembered('lang')
  const motion = remembered('motion')
  const reduced = matchMedia('(prefers-reduced-motion: reduce)').matches
  return {
    theme: theme === 'paper' || theme === 'night' ? theme : 'auto',
    lang:
      lang === 'en' || lang === 'zh' ? lang : navigator.language.toLowerCase().startsWith('zh') ? 'zh' : 'en',
    motion: motion === 'full' || motion === 'reduced' ? motion : reduced ? 'reduced' : 'full',
  }
}
