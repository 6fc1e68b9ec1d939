import type { Lang } from '../../base/lang.ts'
import type { WorkerConnection } from '../session/run/worker-connection.ts'
import { canRunHere, waitForWorker, type BootHandoff } from './handoff.ts'
import {
  getReaderLang,
  showCannotRunNotice,
  showLoadFailureNotice,
  showNoticeOnSlowLoad,
  watchLoadFailures,
} from './loading-notice.ts'
import { supportPageTranslation } from './page-translation.ts'

/** The URLs of the built files, which `tools/build/classic-scripts.ts` defines. */
declare const WORKER_URL: string
declare const PRELOAD_URLS: Readonly<Record<'controls' | Lang, readonly string[]>>

/** More than the API accepts as pending, so that a flood is still answered with errors. */
const MAX_HELD_MESSAGES = 1000

/**
 * Starts the worker while the page script loads, and reports any file that fails to load. Runs before the first paint.
 * @param startWorker Starts the simulation worker that has this URL, or connects to it.
 * @param prepare Called unless the page cannot run here.
 */
export function boot(startWorker: (url: string) => WorkerConnection, prepare: () => void): void {
  if (!canRunHere()) return showCannotRunNotice()
  const handoff: BootHandoff = {
    worker: waitForWorker(startWorker(WORKER_URL)),
    startWorker: () => startWorker(WORKER_URL),
    takeMessages: holdMessages(),
    reportLoadFailure: () => showLoadFailureNotice(() => handoff.retry()),
    // Browsers remember a failed `import()` until the page is reloaded.
    retry: () => location.reload(),
  }
  globalThis.etcdscopeBoot = handoff

  // Download the language alongside the page script, which would request it only once it runs.
  preload(getReaderLang())
  prepare()
  // The first use of `Intl` loads the browser's locale data, which is best done while the page script downloads.
  setTimeout(() => new Intl.ListFormat())
  supportPageTranslation()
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

/** Starts to download the files of a later `import()`. The requests must match that call's, which use CORS. */
export function preload(name: keyof typeof PRELOAD_URLS): void {
  for (const href of PRELOAD_URLS[name]) {
    const attributes = {
      rel: 'preload',
      as: href.endsWith('.css') ? 'style' : 'script',
      crossOrigin: 'anonymous',
      href,
    }
    document.head.append(Object.assign(document.createElement('link'), attributes))
  }
}
