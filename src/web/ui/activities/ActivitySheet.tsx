import { useEffect, useRef } from 'react'

import { useSession } from '../../session/session-context.tsx'
import { ActivityList } from './ActivityList.tsx'
import styles from './ActivityList.module.css'

/** The list as a sheet, which takes the keyboard's focus from the strip and gives it back. */
export function ActivitySheet() {
  const session = useSession()
  const sheet = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (document.activeElement?.matches('[data-strip]:focus-visible') === true)
      sheet.current?.querySelector<HTMLElement>('[data-row][tabindex="0"]')?.focus()
  }, [])
  const close = (): void => {
    document.querySelector<HTMLElement>('[data-strip]')?.focus()
    session.setView({ isListOpen: false })
  }
  return (
    <div ref={sheet} className={styles.sheet}>
      <ActivityList onClose={close} />
    </div>
  )
}
