import type { Lang } from '../../base/lang.ts'
import { getLoadingTexts } from './loading-texts.ts'
import { removeLoadingPoster } from './story-poster.ts'

const SLOW_AFTER_MS = 8000

/**
 * Shows a notice while loading takes long, and an error if the page script fails to load or throws while it starts. The notice only informs: nothing is ever
 * canceled for being slow.
 * @param pageScripts The URLs of the scripts without which the page cannot start.
 */
export function showNoticeOnSlowLoad(lang: Lang, pageScripts: readonly string[]): void {
  const notice = Object.assign(document.createElement('p'), { id: 'loading-notice', lang })
  const show = (role: 'status' | 'alert', text: string): void => {
    notice.setAttribute('role', role)
    document.body.append(notice)
    notice.textContent = text
  }
  const timer = setTimeout(() => show('status', getLoadingTexts(lang).slow), SLOW_AFTER_MS)

  const html = document.documentElement
  const observer = new MutationObserver(() => {
    if (html.dataset.etcdscope === 'loading' && document.querySelector('#root [role=alert]') === null) return
    observer.disconnect()
    clearTimeout(timer)
    notice.remove()
  })
  observer.observe(html, { subtree: true, childList: true, attributeFilter: ['data-etcdscope'] })

  // Load errors do not bubble, so listen in the capture phase.
  addEventListener(
    'error',
    (event: Event) => {
      const url = event instanceof ErrorEvent ? event.filename : (event.target as { src?: string }).src
      const isPageScript = pageScripts.some((script) => url === new URL(script, location.href).href)
      if (!isPageScript || html.dataset.etcdscope !== 'loading') return
      clearTimeout(timer)
      removeLoadingPoster()
      show('alert', getLoadingTexts(lang).failed)
    },
    { capture: true },
  )
}
