import { useState, type ReactNode } from 'react'

import { useCapabilities } from '../session/session-context.tsx'
import { usePlaybackHold } from '../ui/shared/session-hooks.ts'
import styles from './ContentPage.module.css'
import { Header, HelpDialog } from './deferred-app.ts'
import { Notices } from './regions/Notices.tsx'

/** Layout of a page without a cluster. The user's run is held until they return to it. */
export function ContentPage({
  width,
  children,
}: {
  /** `text` and `wide` are scrolling columns, and `full` has no margins. */
  readonly width: 'text' | 'wide' | 'full'
  readonly children: ReactNode
}) {
  const [help, setHelp] = useState(false)
  const { canNavigate } = useCapabilities()
  usePlaybackHold(true)
  return (
    <div className={styles.screen}>
      {canNavigate && <Header onHelp={() => setHelp(true)} skipTo={['main']} />}
      <main id="main" className={styles.page} data-width={width}>
        {children}
      </main>
      <div className={styles.notices}>
        <Notices />
      </div>
      {help && <HelpDialog onClose={() => setHelp(false)} />}
    </div>
  )
}
