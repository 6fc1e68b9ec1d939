import { useT } from '../../i18n/use-t.ts'
import { useApp } from '../../session/session-context.tsx'
import { ON_CALL } from './drill-texts.ts'
import styles from './OnCall.module.css'

/** In the picture's place: names and places of those who were there from the start, and no state. */
export function Cover({
  staging = false,
  problem = null,
}: {
  readonly staging?: boolean
  /** Why the night cannot be played. */
  readonly problem?: string | null
}) {
  const t = useT(ON_CALL)
  const members = useApp(({ run }) => run.recording?.config.initialCluster)
  // More than three stand closer together.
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
        {problem ?? t(staging ? 'staging' : 'kept')}
      </p>
    </main>
  )
}
