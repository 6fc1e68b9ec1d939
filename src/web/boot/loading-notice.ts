/**
 * The notices about loading the site. They are plain DOM in the boot script, because the page script, its styles or its
 * language may be the file that is missing.
 */
import { parseHashParams } from '../../base/hash-params.ts'
import { isLang, LANGUAGES, pickByLang, type Lang } from '../../base/lang.ts'
import { isBrowserSupported, OLDEST_BROWSERS } from '../../embed/browsers.ts'
import type { Catalog } from '../../i18n/catalog.ts'
import { loadViewPreferences } from '../session/preferences.ts'

type LoadingTexts = Catalog<'loading'>

const TEXTS = import.meta.glob<LoadingTexts>('../../i18n/*/standalone.ts', {
  eager: true,
  import: 'loading',
})
const NOTICE_ID = 'loading-notice'
const SLOW_AFTER_MS = 8000

/** Returns the language that the reader has chosen, whether or not the page has loaded it. */
export function getReaderLang(): Lang {
  const lang = parseHashParams(location.hash).get('lang')
  return isLang(lang) ? lang : loadViewPreferences().lang
}

/** Returns the texts that the boot script shows, in the reader's language. */
export function getLoadingTexts(): LoadingTexts {
  return pickByLang(TEXTS, getReaderLang())
}

/** Replaces the page with one sentence that says why it cannot run here. */
export function showCannotRunNotice(): void {
  const texts = getLoadingTexts()
  const text = isBrowserSupported() ? texts.needsServer : texts.oldBrowser({ browsers: OLDEST_BROWSERS })
  showAlert(text).style.bottom = '50%'
  addEventListener('DOMContentLoaded', () => {
    const root = document.getElementById('root')
    if (root !== null) root.textContent = ''
  })
}

/** Shows a notice while loading takes long. It only informs: nothing is ever canceled for being slow. */
export function showNoticeOnSlowLoad(): void {
  let notice: HTMLElement | undefined
  const timer = setTimeout(() => {
    if (document.getElementById(NOTICE_ID) === null) notice = showNotice('status', getLoadingTexts().slow)
  }, SLOW_AFTER_MS)
  const observer = new MutationObserver(() => {
    const isWaiting = isStarting() || document.getElementById('poster') !== null
    if (isWaiting && document.querySelector('[role=alert]') === null) return
    observer.disconnect()
    clearTimeout(timer)
    notice?.remove()
  })
  observer.observe(document, { subtree: true, childList: true, attributeFilter: ['data-etcdscope'] })
}

/**
 * Calls `onFailure` when the page's script or styles, or a chunk of either, fails to load, and when the script throws
 * while it starts. Fonts are not watched, because the page works without them.
 */
export function watchLoadFailures(onFailure: () => void): void {
  const assets = new URL('assets/', location.href).href
  // The style sheets block this script, so they have already loaded or failed.
  const links = [...document.querySelectorAll<HTMLLinkElement>('link[rel=stylesheet]')]
  if (links.some((link) => link.href.startsWith(assets) && !hasRules(link))) onFailure()
  // Vite fires this for every `import()` that fails, even if its caller handles the error.
  addEventListener('vite:preloadError', onFailure)
  const onError = (event: Event): void => {
    const url = event instanceof ErrorEvent ? event.filename : (event.target as { src?: string }).src
    if (isStarting() && url?.startsWith(assets) === true) onFailure()
  }
  // Load errors do not bubble.
  addEventListener('error', onError, { capture: true })
}

/** Shows that a file failed to load, with buttons to retry and to dismiss the notice. */
export function showLoadFailureNotice(retry: () => void): void {
  const texts = getLoadingTexts()
  const notice = showAlert(texts.failed)
  const button = (textContent: string, onclick: () => void): HTMLElement =>
    Object.assign(document.createElement('button'), { textContent, onclick })
  notice.append(
    button(texts.retry, retry),
    button(texts.dismiss, () => notice.remove()),
  )
}

/** Depending on the browser, a style sheet that failed to load is missing, empty or unreadable. */
function hasRules({ sheet }: HTMLLinkElement): boolean {
  try {
    return sheet !== null && sheet.cssRules.length > 0
  } catch {
    return false
  }
}

function isStarting(): boolean {
  return document.documentElement.dataset.etcdscope === 'loading'
}

function showAlert(text: string): HTMLElement {
  document.getElementById('poster')?.remove()
  // `<etcd-scope>` hides its frame until it is ready, or reports an error.
  if (parent !== window) parent.postMessage({ etcdscope: 1, id: null, error: text }, '*')
  return showNotice('alert', text)
}

/** Replaces the current notice. It comes first in the page, so that it is in view even without the style sheet. */
function showNotice(role: 'status' | 'alert', text: string): HTMLElement {
  document.getElementById(NOTICE_ID)?.remove()
  const notice = Object.assign(document.createElement('p'), {
    id: NOTICE_ID,
    lang: LANGUAGES[getReaderLang()].tag,
  })
  notice.setAttribute('role', role)
  document.body.prepend(notice)
  notice.textContent = text
  return notice
}
