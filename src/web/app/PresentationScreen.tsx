import { useEffect, useState } from 'react'

import { useApp, useSession } from '../session/session-context.tsx'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { PHONE_MEDIA_QUERY, useMediaQuery } from '../ui/kit/use-media.ts'
import { LazyHelpDialog } from './lazy-help-dialog.ts'
import { Notices } from './Notices.tsx'
import { setPresentationMode } from '../ui/kit/presentation-mode.ts'
import styles from './PresentationScreen.module.css'
import { StageBody } from './StageBody.tsx'
import { useKeyboardShortcuts } from './use-keyboard-shortcuts.ts'
import { useViewport } from './use-viewport.ts'

const PresentationView = lazyComponent(
  async () => (await import('../ui/presentation/PresentationView.tsx')).PresentationView,
)

/**
 * Returns whether presentation mode is active. Always false on phones and after the simulation has halted or failed.
 */
export function useIsPresenting(): boolean {
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const wanted = useApp(
    ({ view, status }) => view.present && status.kind !== 'halted' && status.kind !== 'failed',
  )
  return wanted && !phone
}

/** Full-window presentation mode, for projecting to a class. */
export function PresentationScreen() {
  const session = useSession()
  const [help, setHelp] = useState(false)
  useKeyboardShortcuts(() => setHelp(true))
  useEffect(() => {
    // Escape exits fullscreen without firing a key event, so listen for the exit itself.
    const onFullscreenChange = (): void => {
      if (document.fullscreenElement !== null) return
      // If a stage tool is active, Escape was meant to cancel the tool.
      if (document.querySelector('[data-presentation] [role=toolbar]') === null)
        return setPresentationMode(session, false)
      dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' }))
    }
    document.addEventListener('fullscreenchange', onFullscreenChange)
    return () => document.removeEventListener('fullscreenchange', onFullscreenChange)
  }, [session])
  return (
    <>
      <PresentationView {...useViewport()} onLeave={() => setPresentationMode(session, false)}>
        <StageBody />
      </PresentationView>
      <div className={styles.notices}>
        <Notices />
      </div>
      {help && <LazyHelpDialog onClose={() => setHelp(false)} />}
    </>
  )
}
