import { useT } from '../../../web/i18n/use-t.ts'
import { useApp } from '../../../web/session/session-context.tsx'
import styles from './OnCallLayout.module.css'
import { drillTexts } from '../i18n/drill-texts.ts'

/**
 * Placeholder for the stage during a drill. It shows the initial members' names and positions but none of their state.
 */
export function DrillStagePlaceholder({
  isLoading = false,
  problem = null,
}: {
  readonly isLoading?: boolean
  /** Error that prevents the drill from loading, or null. */
  readonly problem?: string | null
}) {
  const t = useT(drillTexts)
  const members = useApp(({ run }) => run.recording?.config.initialCluster)
  // Shrink the outlines for larger clusters.
  const scale = Math.min(1, 4 / (members?.length ?? 1))
  return (
    <main className={styles.cover} aria-label={t('covered')} data-covered>
      <svg viewBox="-172 -172 344 344" aria-hidden>
        {members?.map(({ name }, i) => {
          const turn = (i * 2 * Math.PI) / members.length
          return (
            <g
              key={name}
              transform={`translate(${(116 * Math.sin(turn)).toFixed(1)} ${(-104 * Math.cos(turn)).toFixed(1)}) scale(${scale})`}
            >
              <circle r="56" />
              <circle r="28" />
              <text y="6">{name}</text>
            </g>
          )
        })}
      </svg>
      <p role="status">
        <b>{t('covered')}</b>
        <br />
        {problem ?? t(isLoading ? 'staging' : 'kept')}
      </p>
    </main>
  )
}
