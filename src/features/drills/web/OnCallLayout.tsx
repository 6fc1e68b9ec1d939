import type { ReactNode } from 'react'

import { DrillStagePlaceholder } from './DrillStagePlaceholder.tsx'
import type { OnCallDrill } from './drill.ts'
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
  readonly drill: OnCallDrill | null
  readonly problem: string | null
  readonly children: ReactNode
}) {
  return (
    <div className={styles.call}>
      {children}
      {drill === null ? (
        <div className={styles.side}>
          <DrillStagePlaceholder isLoading problem={problem} />
        </div>
      ) : (
        <IncidentDashboard drill={drill} />
      )}
    </div>
  )
}
