import type { ReactNode } from 'react'

import { useCapabilities } from '../../../session/session-context.tsx'
import { HANDHELD_MEDIA_QUERY } from '../../kit/breakpoints.ts'
import { useMediaQuery } from '../../kit/use-media.ts'
import styles from '../Stage.module.css'

/** Holds a selection's card: under the stage, beside a wide one unless `staysBelow`, or as a sheet on a phone. */
export function CardDock({
  staysBelow = false,
  children,
}: {
  readonly staysBelow?: boolean
  readonly children: ReactNode
}) {
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY)
  const { ownsWindow } = useCapabilities()
  return (
    <div
      className={styles.dockedCard}
      data-sheet={(isHandheld && ownsWindow) || undefined}
      data-beside={!staysBelow || undefined}
    >
      {children}
    </div>
  )
}
