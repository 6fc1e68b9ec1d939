import { useEffect, useRef } from 'react'

import { useApp } from '../../../web/session/session-context.tsx'
import styles from './InspectPanel.module.css'
import type { InspectSession } from './inspect-session.ts'
import { type InspectTranslator, inspectTexts } from '../i18n/inspect.ts'
import { type DataDirDryRun, getDryRunProgress, type DryRunProgress } from './dry-run.ts'
import { useT } from '../../../web/i18n/use-t.ts'

/**
 * Status of a simulated start, upgrade or recovery of the opened data dirs: its progress, its outcome and the next
 * step.
 */
export function DryRunStatus({
  inspector,
  hasCommands,
}: {
  readonly inspector: InspectSession
  /** Whether commands for the user's own machines are shown below. */
  readonly hasCommands: boolean
}) {
  const t = useT(inspectTexts)
  const dryRun = inspector.currentDryRun()
  const progress = useApp(({ moment }) =>
    moment === null || dryRun === null ? null : getDryRunProgress(moment, dryRun),
  )
  const ref = useRef<HTMLDivElement>(null)
  // Scroll the status into view, in case the user started the dry run from a button further down.
  useEffect(() => {
    if (dryRun !== null) ref.current?.scrollIntoView({ block: 'nearest' })
  }, [dryRun])
  return (
    <div role="status" ref={ref}>
      {progress !== null && dryRun !== null && (
        <p className={styles.rehearsed} data-stage={progress.stage}>
          {formatDryRunStatus(progress, dryRun, t)}{' '}
          {progress.stage === 'died' && <code>{progress.fatalError}</code>}
          {progress.stage === 'done' && (dryRun.to !== null || dryRun.recovers) && (
            <span>{t(hasCommands ? 'sameNext' : 'upgradeNext')}</span>
          )}
        </p>
      )}
    </div>
  )
}

function formatDryRunStatus(
  progress: DryRunProgress,
  { to, recovers }: DataDirDryRun,
  t: InspectTranslator,
): string {
  const { stage, name, members, running, done } = progress
  const release = progress.release ?? ''
  if (stage === 'died') return t('diedHere', { name, release })
  if (recovers) return stage === 'done' ? t('planDone', { n: running, leader: name }) : t('planRunning')
  if (to === null) return t('runsHere', { release })
  if (stage === 'done') return t('upgradeDone', { to, n: running, leader: name })
  return t(stage === 'running' ? 'upgradeRunning' : 'upgradeWaits', { to, done, of: members })
}
