import { useEffect, useRef } from 'react'

import { useSession } from '../../session/session-context.tsx'
import { ActivityList } from './ActivityList.tsx'
import styles from './ActivityList.module.css'

/** The list as a sheet, which takes the keyboard's focus from its button and gives it back. */
export function ActivitySheet() {
  const session = useSession()
  const sheet = useRef<HTMLDivElement>(null)
  const opener = useRef<HTMLElement>(null)
  useEffect(() => {
    // This runs again when a why-card stops covering the sheet.
    if (opener.current !== null) return
    if (document.activeElement instanceof HTMLElement) opener.current = document.activeElement
    if (document.activeElement?.matches(':focus-visible') === true)
      sheet.current?.querySelector<HTMLElement>('[data-row][tabindex="0"]')?.focus()
  }, [])
  const close = (): void => {
    opener.current?.focus()
    session.setView({ isListOpen: false })
  }
  return (
    <div ref={sheet} className={styles.sheet}>
      <ActivityList onClose={close} />
    </div>
  )
}
