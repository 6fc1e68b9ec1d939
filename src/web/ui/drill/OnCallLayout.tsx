import type { ReactNode } from 'react'

import { StageCover } from './StageCover.tsx'
import type { Drill } from './drill.ts'
import { IncidentDashboard } from './IncidentDashboard.tsx'
import styles from './OnCallLayout.module.css'

/**
 * Layout of a drill while the cluster is hidden: a loading cover, then the incident dashboard. `children` are always
 * shown.
 */
export function OnCallLayout({
  drill,
  problem,
  children,
}: {
  /** The drill, or null while its setup is being simulated. */
  readonly drill: Drill | null
  readonly problem: string | null
  readonly children: ReactNode
}) {
  return (
    <div className={styles.call}>
      {children}
      {drill === null ? (
        <div className={styles.side}>
          <StageCover isLoading problem={problem} />
        </div>
      ) : (
        <IncidentDashboard drill={drill} />
      )}
    </div>
  )
}
