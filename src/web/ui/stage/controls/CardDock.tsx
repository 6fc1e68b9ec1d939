import type { ReactNode } from 'react'

import { useApp } from '../../../session/session-context.tsx'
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
  const isEmbedded = useApp(({ view }) => view.embed !== null)
  return (
    <div
      className={styles.dockedCard}
      data-sheet={(isHandheld && !isEmbedded) || undefined}
      data-beside={!staysBelow || undefined}
    >
      {children}
    </div>
  )
}
