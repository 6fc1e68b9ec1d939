import type { ReactNode } from 'react'
import { createRoot } from 'react-dom/client'

import { defined } from '../../base/assert.ts'
import type { ElementCalls } from '../../embed/protocol.ts'
import { loadFirstLanguage } from '../../i18n/translator.ts'
import { sleepWhileOffScreen } from '../session/presence.ts'
import { withSender } from '../session/commands/command-methods.ts'
import type { Session } from '../session/session.ts'
import { App } from './App.tsx'
import { keepFocus } from './keep-focus.ts'
import { markPendingPresses } from './pending-presses.ts'
import { createSessionFromUrl } from './open-page.ts'
import { keepPaintWorkerReady } from '../ui/stage/painter/remote-canvas.ts'
import './tokens.css'
import './page.css'
import { readCapabilities } from '../session/capabilities.ts'

/** Opens the session that the URL names, and renders `screen` in `#root` once its language and `needed` have loaded. */
export function startPage(
  screen: ReactNode,
  needed: Promise<unknown> | undefined,
  createElementCalls?: (session: Session) => ElementCalls,
): Session {
  // It loads, and fetches the fonts, once the engine has arrived and while the first picture is being prepared.
  void Promise.resolve(globalThis.etcdscopeBoot?.worker).then(keepPaintWorkerReady)
  const root = createRoot(defined(document.getElementById('root'), 'the page has a #root'))
  const session = withSender(createSessionFromUrl(needed, createElementCalls), 'reader')
  markPendingPresses(session)
  keepFocus()
  addEventListener('keydown', hideComposingKey, { capture: true })
  const render = (): void => root.render(<App session={session}>{screen}</App>)
  const { lang } = session.store.getState().view
  // Without any language there is nothing to render. The boot script reports the failure.
  Promise.all([loadFirstLanguage(lang), needed]).then(render, () => undefined)
  if (!readCapabilities(session).ownsWindow) sleepWhileOffScreen()
  return session
}

/** The `keyCode` of a key that an input method has handled. In Safari, nothing else marks the Enter that ends a composition. */
const IME_KEY_CODE = 229

/** Keeps an input method's keys, such as Enter to accept a word and Escape to discard it, from every handler of the page. */
function hideComposingKey(event: Event & { readonly isComposing: boolean; readonly keyCode: number }): void {
  if (event.isComposing || event.keyCode === IME_KEY_CODE) event.stopImmediatePropagation()
}
