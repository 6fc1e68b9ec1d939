import type { ReactNode } from 'react'

import { Cover } from './Cover.tsx'
import type { Drill } from './drill.ts'
import { Night } from './Night.tsx'
import styles from './OnCall.module.css'

/** The page of a drill while it is covered: an alert and the tools of a real night. `children`: what stands there all the time. */
export function OnCall({
  drill,
  problem,
  children,
}: {
  /** null while its first minutes are played. */
  readonly drill: Drill | null
  readonly problem: string | null
  readonly children: ReactNode
}) {
  return (
    <div className={styles.call}>
      {children}
      {drill === null ? (
        <div className={styles.side}>
          <Cover staging problem={problem} />
        </div>
      ) : (
        <Night drill={drill} />
      )}
    </div>
  )
}
