import type { UiViewState } from './store/app-state.ts'
import { readBrowserStorage, writeBrowserStorage } from './store/browser-storage.ts'
import { isLang, langFromTag } from '../../base/lang.ts'
import { hasStartedCourse } from './store/progress.ts'

/**
 * Returns the theme, language and motion settings stored on an earlier visit, falling back to the browser's
 * preferences.
 */
export function loadViewPreferences(): Pick<UiViewState, 'theme' | 'lang' | 'motion'> {
  const theme = readBrowserStorage('theme')
  const lang = readBrowserStorage('lang')
  const motion = readBrowserStorage('motion')
  const reduced = matchMedia('(prefers-reduced-motion: reduce)').matches
  return {
    theme: theme === 'light' || theme === 'dark' ? theme : 'auto',
    lang: isLang(lang) ? lang : langFromTag(navigator.language),
    motion: motion === 'full' || motion === 'reduced' ? motion : reduced ? 'reduced' : 'full',
  }
}

/** Returns whether a URL hash starts the tour: it is empty, and the user has neither finished the tour, skipped it, nor begun the course. */
export function startsTour(hash: string): boolean {
  return hash.length < 2 && readBrowserStorage('shows') !== 'all' && !hasStartedCourse()
}

/** Records whether later visits skip the tour. */
export function setTourCompleted(isCompleted: boolean): void {
  writeBrowserStorage('shows', isCompleted ? 'all' : 'less')
}
