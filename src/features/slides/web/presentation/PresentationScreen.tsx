import { useLayoutEffect, useState } from 'react'

import { useSession } from '../../../../web/session/session-context.tsx'
import { HelpDialog } from '../../../../web/layouts/regions/HelpDialog.tsx'
import { Notices } from '../../../../web/layouts/regions/Notices.tsx'
import { setPresentationMode } from '../../../../web/ui/shared/session-actions.ts'
import styles from './PresentationScreen.module.css'
import { StageBody } from '../../../../web/layouts/regions/StageBody.tsx'
import { useKeyboardShortcuts } from '../../../../web/layouts/use-keyboard-shortcuts.ts'
import { useViewport } from '../../../../web/ui/kit/use-media.ts'
import { PresentationView } from './PresentationView.tsx'

/** Full-window presentation mode, for projecting to a class. */
export function PresentationScreen() {
  const session = useSession()
  const [help, setHelp] = useState(false)
  useKeyboardShortcuts(() => setHelp(true))
  useLayoutEffect(() => {
    // Escape exits fullscreen without firing a key event, so listen for the exit itself.
    const onFullscreenChange = (): void => {
      if (document.fullscreenElement !== null) return
      // If a stage tool is active, Escape was meant to cancel the tool.
      if (document.querySelector('[data-presentation] [role=toolbar]') === null)
        return setPresentationMode(session, false)
      dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', cancelable: true }))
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
      {help && <HelpDialog onClose={() => setHelp(false)} />}
    </>
  )
}
