import { useEffect, useState } from 'react'

import { useApp, useSession } from '../session/session-context.tsx'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { PHONE, useMedia } from '../ui/kit/use-media.ts'
import { HelpDialog } from './help.ts'
import { Notices } from './Notices.tsx'
import { present } from '../ui/kit/present.ts'
import styles from './LectureHallShell.module.css'
import { StageBody } from './StageBody.tsx'
import { useKeys } from './use-keys.ts'
import { useViewport } from './use-viewport.ts'

const LectureHall = lazyComponent(
  async () => (await import('../ui/presentation/LectureHall.tsx')).LectureHall,
)

/** Whether the page is shown to a room. On a phone there is no more to gain, and a run that has ended is a matter for one reader. */
export function useIsPresented(): boolean {
  const phone = useMedia(PHONE)
  const wanted = useApp(
    ({ view, status }) => view.present && status.kind !== 'halted' && status.kind !== 'failed',
  )
  return wanted && !phone
}

/** The page in a lecture hall. */
export function LectureHallShell() {
  const session = useSession()
  const [help, setHelp] = useState(false)
  useKeys(() => setHelp(true))
  useEffect(() => {
    // Escape ends the browser's full screen, and no page hears of that key.
    const left = (): void => {
      if (document.fullscreenElement !== null) return
      // With a tool in the hand it was meant for the tool.
      if (document.querySelector('[data-room] [role=toolbar]') === null) return present(session, false)
      dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' }))
    }
    document.addEventListener('fullscreenchange', left)
    return () => document.removeEventListener('fullscreenchange', left)
  }, [session])
  return (
    <>
      <LectureHall {...useViewport()} onLeave={() => present(session, false)}>
        <StageBody />
      </LectureHall>
      <div className={styles.notices}>
        <Notices />
      </div>
      {help && <HelpDialog onClose={() => setHelp(false)} />}
    </>
  )
}
